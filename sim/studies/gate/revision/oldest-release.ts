import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { UserError } from '../../../base/errors.ts';

/**
 * The oldest release of evenkeel whose code can run today's scenarios and benchmarks. Raise it to the last release
 * when a file that is copied into another revision needs something newer.
 */
const OLDEST_RELEASE = '0.10.0';

/** @throws UserError if this checkout of evenkeel is too old to compare with */
export async function refuseOldRelease(checkout: string, commit: string): Promise<void> {
  const manifest = await readFile(join(checkout, 'package.json'), 'utf8').catch(() => '{}');
  const version = String(JSON.parse(manifest).version ?? '0.0.0');
  if (version.localeCompare(OLDEST_RELEASE, 'en', { numeric: true }) >= 0) return;
  throw new UserError(
    `revision ${commit} is evenkeel ${version}, whose code cannot run today's scenarios; ` +
      `accepted: a revision of ${OLDEST_RELEASE} or later`,
  );
}
