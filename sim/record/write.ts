import { createHash } from 'node:crypto';
import { basename } from 'node:path';
import { writeAtomically } from '../base/files.ts';
import { checkRecord } from './read.ts';
import type { RunRecord } from './schema.ts';

/** File names are limited to 255 bytes, and the seed and a temporary suffix need room after the stem. */
const MAX_STEM_BYTES = 210;

/**
 * File name of a trial's record: `<variant>-seed-<seed>.json`, with unsafe characters replaced by `-`. A digest of the
 * variant's name is added where any file system could confuse it with that of another of the comparison's `variants`.
 */
export function recordFileName(variant: string, seed: number, variants: readonly string[]): string {
  const stem = stemOf(variant);
  const isAmbiguous = variants.some(
    (other) => other !== variant && foldCaseAndAccents(stemOf(other)) === foldCaseAndAccents(stem),
  );
  if (!isAmbiguous && Buffer.byteLength(stem) <= MAX_STEM_BYTES) return `${stem}-seed-${seed}.json`;
  const digest = createHash('sha256').update(variant, 'utf16le').digest('hex').slice(0, 12);
  // A stem never contains `~`, so this name cannot collide with the plain file name of another variant.
  return `${[...stem].slice(0, 40).join('')}~${digest}-seed-${seed}.json`;
}

function stemOf(variant: string): string {
  return variant.replace(/[^\p{L}\p{N}._-]+/gu, '-');
}

/**
 * Normalises a name as file systems may: those of macOS and Windows ignore case, and some ignore Unicode composition.
 */
function foldCaseAndAccents(stem: string): string {
  return stem.toLowerCase().toUpperCase().normalize('NFD');
}

/**
 * Checks a record and writes it, atomically. The fields are in the schema's order, so equal records are equal bytes.
 *
 * @throws RecordError when the record breaks its own schema; WriteError where it can't be written.
 */
export async function writeRecord(file: string, record: RunRecord): Promise<void> {
  await writePrecheckedRecord(file, checkRecord(record, basename(file)));
}

/** Like {@link writeRecord}, for a record that was read from a file or returned by `checkRecord`. */
export async function writePrecheckedRecord(file: string, checked: RunRecord): Promise<void> {
  // No fsync, which would delay each trial: a record lost to a power failure can be run again.
  await writeAtomically(file, `${JSON.stringify(checked)}\n`, { sync: false });
}
