import { readFile } from 'node:fs/promises';
import { writeAtomically } from '../../base/files.ts';
import type { Mutant } from '../../mutants/mutant.ts';
import type { Hunt, HuntLimits } from './hunt.ts';
import { formatTrialSize } from './hunt.ts';

const BEGIN = '<!-- written by npm run generate -- mutants -->';
const END = '<!-- end -->';

export interface MutantResult {
  readonly mutant: Mutant;
  readonly hunt: Hunt;
}

/** The results as a table of Markdown. */
export function formatResultTable(rows: readonly MutantResult[], { firstSeed, trials }: HuntLimits): string {
  const found = rows.filter(({ hunt }) => hunt.violated.length > 0).length;
  const lines = rows.map(({ mutant, hunt }) => {
    const by = hunt.violated.map(({ check }) => check).join(', ');
    const cells = [
      mutant.id,
      mutant.description,
      mutant.focus ?? '',
      by || 'nothing',
      by ? hunt.trials : `> ${hunt.trials}`,
    ];
    return `| ${cells.join(' | ')} |`;
  });
  const shrunk = rows.flatMap(({ mutant: { id }, hunt }) => {
    if (hunt.shrunk === undefined) return [];
    const { before, after, runs } = hunt.shrunk;
    return [
      `| ${id} | ${hunt.violated[0]?.check} | ${formatTrialSize(before)} | ${formatTrialSize(after)} | ${runs} |`,
    ];
  });
  const proof = [
    '',
    '| shrunk | still violates | before | after | runs |',
    '| --- | --- | --- | --- | --- |',
    ...shrunk,
  ];
  return [
    `${found} of ${rows.length} found, within ${trials} trials each from seed ${firstSeed} on.`,
    '',
    '| mutant | does wrong | focus | found by | at trial |',
    '| --- | --- | --- | --- | --- |',
    ...lines,
    ...(shrunk.length > 0 ? proof : []),
  ].join('\n');
}

/**
 * Replaces the table that stands in a file between the marker `begin` and the next end marker.
 *
 * @throws Error if the file lacks the markers.
 */
export async function writeTable(path: string, table: string, begin = BEGIN): Promise<void> {
  const text = await readFile(path, 'utf8');
  const from = text.indexOf(begin);
  const to = text.indexOf(END, from);
  if (from < 0 || to < 0) throw new Error(`${path}: found no place for the results, accepted: ${begin} … ${END}`);
  await writeAtomically(path, `${text.slice(0, from)}${begin}\n\n${table}\n\n${text.slice(to)}`);
}
