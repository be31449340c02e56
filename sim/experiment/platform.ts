import nodePath from 'node:path';
import { UserError } from '../base/errors.ts';

/** This module holds the code that depends on the operating system or on the version of Node. */

const LAST_MEASURED_NODE = 26;

/**
 * Returns the flags only on versions of Node where they were measured, because V8 refuses a flag that it has dropped.
 */
export function v8FlagsIfSupported(flags: readonly string[], node = process.versions.node): readonly string[] {
  return Number.parseInt(node, 10) <= LAST_MEASURED_NODE ? flags : [];
}

/** Refuses a feature that does not work on Windows. @throws UserError */
export function refuseWindows(feature: string, reason: string, platform = process.platform): void {
  if (platform !== 'win32') return;
  throw new UserError(
    `${feature} does not work on Windows, because ${reason}; run it in WSL, on its Linux file system`,
  );
}

/** Whether a path is the folder or lies in it. On Windows, the relative path to another drive is an absolute one. */
export function isInFolder(folder: string, path: string, paths = nodePath): boolean {
  const relative = paths.relative(folder, path);
  return !paths.isAbsolute(relative) && relative.split(paths.sep)[0] !== '..';
}
