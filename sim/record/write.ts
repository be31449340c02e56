import { join } from 'node:path';
import { writeWhole } from '../files.ts';
import { checkRecord } from './read.ts';
import type { RunRecord } from './schema.ts';

/** File name of a trial's record: `<variant>-seed-<seed>.json`, with unsafe characters replaced by `-`. */
export function recordFileName(variant: string, seed: number): string {
  return `${variant.replace(/[^\p{L}\p{N}._-]+/gu, '-')}-seed-${seed}.json`;
}

/**
 * Checks a record and writes it into `folder` (created if absent), atomically. The fields are in the
 * schema's order, so equal records are equal bytes.
 *
 * @returns the file's name within the folder.
 * @throws RecordError when the record breaks its own schema; WriteError where it can't be written.
 */
export async function writeRecord(folder: string, record: RunRecord): Promise<string> {
  const name = recordFileName(record.variant.name, record.seed);
  const checked = checkRecord(record, name);
  // No fsync, which would delay each trial: a record lost to a power failure can be run again.
  await writeWhole(join(folder, name), `${JSON.stringify(checked)}\n`, { sync: false });
  return name;
}
