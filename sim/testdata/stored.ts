import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { HOME } from '../installation.ts';
import { folderForTest } from './folders.ts';

/** Finds what earlier releases stored. The README of that folder has the layout. */

const STORED = join(HOME, '.ci/stored');

export interface Sample {
  /** The format with its version, such as `result-1`. */
  readonly format: string;
  readonly name: string;
  readonly folder: string;
}

export const SAMPLES: readonly Sample[] = readdirSync(STORED)
  .filter((format) => format !== 'README.md')
  .flatMap((format) =>
    readdirSync(join(STORED, format)).map((name) => ({ format, name, folder: join(STORED, format, name) })),
  );

/** A copy for the running test to write to, with the archive of a data folder unpacked. */
export function copyOf({ name, folder }: Sample): string {
  const copy = join(folderForTest(), name);
  cpSync(folder, copy, { recursive: true });
  if (existsSync(join(copy, 'data.tar.gz'))) execFileSync('tar', ['xzf', 'data.tar.gz'], { cwd: copy });
  return copy;
}

export function jsonAt(...path: string[]) {
  return JSON.parse(readFileSync(join(...path), 'utf8'));
}

/** An empty object if there is no such file. */
export function optionalJsonAt(...path: string[]) {
  return existsSync(join(...path)) ? jsonAt(...path) : {};
}
