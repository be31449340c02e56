import { join, resolve } from 'node:path';
import { Command, Option } from 'commander';
import { perfettoTrace } from '../../../reports/export/perfetto.ts';
import { EXPORT_FORMATS, type ExportFormat, writeTables } from '../../../reports/export/tables.ts';
import { UserError } from '../../base/errors.ts';
import { writeAtomically } from '../../base/files.ts';
import { displayPath } from '../../experiment/scenario/file/find.ts';
import type { RunRecord } from '../../record/schema.ts';
import { readStoredResult } from '../../studies/compare/stored-result.ts';

interface ExportOptions {
  readonly format: ExportFormat;
  readonly out?: string;
  readonly perfetto?: string;
  readonly variant?: string;
  readonly seed?: string;
}

export function exportCommand(): Command {
  return new Command('export')
    .description('write every table of a finished comparison as CSV or JSON, or one run as a trace for Perfetto')
    .argument('<folder>', 'a folder with a comparison.json, such as reports/out/demo')
    .addOption(new Option('--format <format>', 'file format of the tables').choices(EXPORT_FORMATS).default('csv'))
    .option('--out <folder>', 'where the tables go (default: "export" in that folder)')
    .option('--perfetto <file>', 'write one run as a trace for ui.perfetto.dev, instead of the tables')
    .option('--variant <name>', 'only this variant; with --perfetto the default is the baseline')
    .option('--seed <seed>', 'only this seed; with --perfetto the default is the first')
    .action(async (folder: string, options: ExportOptions) => {
      const root = process.cwd();
      const { comparison, records, foreignFiles } = await readStoredResult(resolve(root, folder));
      for (const file of foreignFiles)
        process.stderr.write(`warning: ${file} is of another run than the one that comparison.json names\n`);
      const ofVariant = filterRecords(records, '--variant', options.variant, ({ variant }) => variant.name);
      const chosen = filterRecords(ofVariant, '--seed', options.seed, ({ seed }) => String(seed));
      if (options.perfetto !== undefined) {
        const run = chosen.find(({ variant }) => variant.name === comparison.baseline) ?? chosen[0];
        if (run === undefined) throw new UserError(`${folder}: holds no records`);
        const file = resolve(root, options.perfetto);
        await writeAtomically(file, JSON.stringify(perfettoTrace(run)));
        process.stdout.write(`${displayPath(root, file)}  ${run.variant.name}, seed ${run.seed}\n`);
        return;
      }
      const out = options.out === undefined ? join(resolve(root, folder), 'export') : resolve(root, options.out);
      for (const { file, row, rows, omitted } of await writeTables(chosen, out, options.format)) {
        const more = omitted > 0 ? `; the records leave out ${omitted} more` : '';
        process.stdout.write(`${displayPath(root, file)}  ${rows} rows, each ${row}${more}\n`);
      }
    });
}

/** @throws UserError if no record has the wanted name */
function filterRecords(
  records: RunRecord[],
  option: string,
  wanted: string | undefined,
  nameOf: (of: RunRecord) => string,
) {
  const chosen = records.filter((record) => wanted === undefined || nameOf(record) === wanted);
  if (chosen.length > 0) return chosen;
  throw new UserError(`${option}: found ${wanted}; accepted: ${[...new Set(records.map(nameOf))].join(', ')}`);
}
