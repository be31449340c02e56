import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { messageOf, UserError } from '../../base/errors.ts';
import {
  type FileKind,
  isReplaceable,
  makeFolder,
  moveGeneratedFile,
  removeEmptyFolders,
  removeGeneratedFile,
  requireReplaceable,
  ScratchFolder,
  withFolderLock,
  writeAtomically,
} from '../../base/files.ts';
import { COMPARISON_FILE, writeComparison } from '../../record/comparison-file.ts';
import type { Comparison } from '../../record/schema.ts';

/** The comparison's temporary file name while its records are being added or removed. Readers ignore this file. */
const IN_TRANSIT = '.comparison-in-transit.json';

const PAGES = ['report.html', 'gate.html', 'playground.html'];

/** The tables that `export` writes into its subfolder. Files with other names belong to the user and are kept. */
const EXPORTED_TABLES = `trials figures operations latencies nodes imbalance durability phases faults hotspots
  moves flows requests decisions epochs checks course fills clocks`.split(/\s+/);

/** A page, or a file that a page needs, which is published with the records that it shows. */
export interface ReportPageFile {
  readonly name: string;
  readonly kind: FileKind;
  readonly text: string;
}

/** A temporary folder that collects a batch's records. They replace an earlier result only when the batch has ended. */
export class StagedFolder {
  readonly #scratch: ScratchFolder;
  readonly #final: string;
  /** The outermost parent folder that had to be created. */
  readonly #firstMade: string | undefined;

  private constructor(scratch: ScratchFolder, final: string, firstMade: string | undefined) {
    this.#scratch = scratch;
    this.#final = final;
    this.#firstMade = firstMade;
  }

  /**
   * Creates an empty staging folder in `outDir`, beside the final folder `name`.
   *
   * @param records - The names of the records that are planned.
   * @throws UserError or WriteError if the folder can't be written, or a file of the user's is in the way
   */
  static async claim(outDir: string, name: string, records: readonly string[] = []): Promise<StagedFolder> {
    const final = join(outDir, name);
    let staged: StagedFolder;
    try {
      const firstMade = await makeFolder(outDir);
      if (existsSync(final)) new ScratchFolder('probe', final).remove();
      staged = new StagedFolder(new ScratchFolder('staging', outDir), final, firstMade);
    } catch (error) {
      throw new UserError(
        `--out: '${outDir}' can't be written (${messageOf(error)}); accepted: a folder that can be written, in ${dirname(outDir)}`,
      );
    }
    try {
      requireReplaceableFiles(final, records);
    } catch (error) {
      staged.drop();
      throw error;
    }
    return staged;
  }

  get path(): string {
    return this.#scratch.path;
  }

  /** Deletes the staging folder, and the parent folders created for it if they are still empty. */
  drop(): void {
    this.#scratch.remove();
    if (this.#firstMade !== undefined) removeEmptyFolders(dirname(this.path), this.#firstMade);
  }

  /**
   * Moves the comparison, its records and its pages into place, and returns their folder. Other files there are kept.
   * After each step a comparison file lists all records in the folder, so the next command can clean up after a kill.
   * Neither a signal handler nor another command runs between the steps.
   */
  async publish(comparison: Comparison, pages: readonly ReportPageFile[] = []): Promise<string> {
    await writeComparison(this.path, comparison);
    for (const { name, text } of pages) await writeAtomically(join(this.path, name), text);
    const final = this.#final;
    const records = comparison.trials.map(({ file }) => file);
    await makeFolder(final);
    await withFolderLock(final, () => {
      requireReplaceableFiles(final, records);
      removeResult(final);
      moveGeneratedFile(join(this.path, COMPARISON_FILE), join(final, IN_TRANSIT), 'comparison');
      for (const file of records) moveGeneratedFile(join(this.path, file), join(final, file), 'record');
      moveGeneratedFile(join(final, IN_TRANSIT), join(final, COMPARISON_FILE), 'comparison');
      for (const { name, kind } of pages) moveGeneratedFile(join(this.path, name), join(final, name), kind);
    });
    this.#scratch.remove();
    return final;
  }
}

function requireReplaceableFiles(folder: string, records: readonly string[]): void {
  requireReplaceable(join(folder, COMPARISON_FILE), 'comparison');
  for (const page of PAGES) requireReplaceable(join(folder, page), 'page');
  for (const record of records) requireReplaceable(join(folder, record), 'record');
}

/** Removes an earlier result. Pages and exports go first, so that none of them outlives the records that it shows. */
function removeResult(folder: string): void {
  const remove = (within: string, name: RegExp, kind: FileKind) => {
    for (const file of namesIn(within).filter((each) => name.test(each))) removeGeneratedFile(join(within, file), kind);
  };
  for (const page of PAGES) removeGeneratedFile(join(folder, page), 'page');
  remove(folder, /^playground-part-\d+\.mjs$/, 'part of a playground');
  remove(join(folder, 'export'), new RegExp(`^(${EXPORTED_TABLES.join('|')})\\.(csv|json)$`), 'table');
  removeEmptyFolders(join(folder, 'export'));
  const transit = join(folder, IN_TRANSIT);
  const removeListed = () => {
    for (const file of recordsListedIn(transit)) removeGeneratedFile(join(folder, file), 'record');
    removeGeneratedFile(transit, 'comparison');
  };
  removeListed();
  if (!existsSync(join(folder, COMPARISON_FILE))) return;
  moveGeneratedFile(join(folder, COMPARISON_FILE), transit, 'comparison');
  removeListed();
}

/**
 * The record files that a comparison lists. It searches the raw text, so that a truncated file still works, and ignores
 * names with a slash.
 */
function recordsListedIn(comparison: string): readonly string[] {
  if (!existsSync(comparison) || !isReplaceable(comparison, 'comparison')) return [];
  return readFileSync(comparison, 'utf8').match(/(?<="file": ")[^"/\\]*-seed-\d+\.json(?=")/g) ?? [];
}

function namesIn(folder: string): readonly string[] {
  try {
    return readdirSync(folder);
  } catch {
    return [];
  }
}
