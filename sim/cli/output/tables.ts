import pc from 'picocolors';
import { describeEvenness } from '../../../reports/compare/evenness.ts';
import {
  closedLoopWarning,
  comparesRebalancers,
  grayNodes,
  standstill,
  switchedOff,
} from '../../../reports/compare/explanations.ts';
import { counted, formatMs } from '../../../reports/compare/format.ts';
import { leadsOf, statementOf } from '../../../reports/compare/lead.ts';
import { describeUndecided } from '../../../reports/compare/race.ts';
import { resemblance } from '../../../reports/compare/resemblance.ts';
import { describeStates } from '../../../reports/compare/run-states.ts';
import {
  cellOf,
  type Scorecard,
  type ScorecardCell,
  type ScorecardRow,
  scorecard,
} from '../../../reports/compare/scorecard.ts';
import { type Standings, standings } from '../../../reports/compare/standings.ts';
import { failuresWithWitness, formatCell, formatDifference, verdict } from '../../../reports/compare/verdict.ts';
import { compactTable, ruledTable, wrapWords } from '../../../reports/export/terminal.ts';
import { placeOf } from '../../experiment/scenario-file/find.ts';
import { OPERATOR } from '../../record/schema.ts';
import type { SessionResult, SessionTrials } from '../../studies/compare/run.ts';
import { nodeLoads } from './node-loads.ts';

/** The answer, and the figures of each variant: means over the seeds that ran. */
export function printFigures(root: string, result: SessionResult): void {
  const card = scorecard(result.comparison, result.records);
  process.stdout.write(`${pc.bold(wrapped(statementOf(card, leadsOf({ ...result, card })).sentences.join('. ')))}\n`);
  for (const sentence of describeEvenness(card)) process.stdout.write(`${wrapped(`- ${sentence}`)}\n`);
  print(root, result, card, formatCell);
}

/** Columns of a terminal that most people have. */
const WIDTH = 100;

/** The answer, what else the comparison shows, then each figure with its difference to the baseline variant and the interval over seeds. */
export function printScorecard(root: string, result: SessionResult): void {
  const card = scorecard(result.comparison, result.records);
  const answer = statementOf(card, leadsOf({ ...result, card })).sentences.join('. ');
  process.stdout.write(`${pc.bold(wrapped(answer))}\n`);
  for (const sentence of [
    ...verdict(card),
    ...describeUndecided(card),
    ...(card.parting === null ? [] : [card.parting]),
  ])
    if (!answer.includes(sentence)) process.stdout.write(`${wrapped(`- ${sentence}`)}\n`);
  print(root, result, card, (cell, row) => `${formatCell(cell, row)}${difference(cell, row)}`);
}

/** A shard has no verdict, which needs all shards. */
export function printShard(root: string, { folder, comparison: { scenario, shard, trials } }: SessionTrials): void {
  const part = shard === undefined ? '' : `, shard ${shard.number}/${shard.of}`;
  process.stdout.write(
    `${scenario}${part}: ${counted(trials.length, 'trial')} in ${placeOf(root, folder)}, to be merged\n`,
  );
}

/** Everything as JSON: the comparison, the scorecard, the answers to operators, and where the files are. */
export function printJson(root: string, results: readonly SessionResult[]): void {
  const plain = results.map((result) => plainResult(root, result));
  process.stdout.write(`${JSON.stringify(plain.length === 1 ? plain[0] : plain, null, 2)}\n`);
}

/** What `--json` prints of one scenario, and what programs get. */
export function plainResult(root: string, result: SessionResult) {
  const card = scorecard(result.comparison, result.records);
  const { answer, leads } = statementOf(card, leadsOf({ ...result, card }));
  return {
    answer,
    leads,
    undecided: describeUndecided(card)[0] ?? null,
    comparison: result.comparison,
    complete: result.complete,
    folder: placeOf(root, result.folder),
    report: placeOf(root, result.report),
    scorecard: card,
    answers: answersIn(result),
  };
}

/** Lines of at most {@link WIDTH} columns, broken between words. */
export function wrapped(text: string): string {
  return wrapWords(text.split(' '), WIDTH, text.startsWith('- ') ? '  ' : '');
}

/** The text of a cell, on one line or two. */
type Show = (cell: ScorecardCell, row: ScorecardRow) => string;

function print(root: string, result: SessionResult, card: Scorecard, show: Show): void {
  if (card.load !== null) process.stdout.write(`This holds ${card.load.holds} (${card.load.replayed})\n`);
  for (const sentence of resemblance(result.comparison)) process.stdout.write(`${sentence}\n`);
  const ranks = standings(card);
  const own = leadsOf({ ...result, card }).find((lead) => lead.table)?.table;
  const table = own
    ? compactTable(own.head, own.rows)
    : ranks === null
      ? sideBySide(card, show)
      : rankingTable(card, ranks, show);
  process.stdout.write(`${table}\n${table.includes('~') ? `${pc.dim(legend(ranks === null))}\n` : ''}`);
  const warning = closedLoopWarning(result.records);
  if (warning !== undefined) process.stdout.write(`${wrapped(warning)}\n`);
  for (const sentence of switchedOff(result.records)) process.stdout.write(`${sentence}\n`);
  process.stdout.write(nodeLoads(result.records));
  for (const sentence of grayNodes(firstSeed(result))) process.stdout.write(`${wrapped(sentence)}\n`);
  for (const { sentence, witness } of failuresWithWitness(card)) {
    process.stdout.write(`${pc.red('!')} ${sentence}\n`);
    if (witness !== '') process.stdout.write(`  ${witness}\n`);
  }
  for (const { variant, seed, atMs, subject, chose, why, rejected } of answersIn(result)) {
    const others = rejected.map((other) => `; rejected "${other.option}": ${other.why}`).join('');
    process.stdout.write(
      `${variant}, seed ${seed}, ${formatMs(atMs)}: ${pc.bold(subject)} ${chose} (${why}${others})\n`,
    );
  }
  for (const line of standstillsIn(result)) process.stdout.write(`${line}\n`);
  process.stdout.write(`report  ${placeOf(root, result.report)}\nrecords ${placeOf(root, result.folder)}\n`);
}

function sideBySide(card: Scorecard, show: Show): string {
  const rows = card.rows.filter((row) => row.headline !== null);
  const head = [card.scenario, ...(card.states.length > 0 ? ['Run state after the faults'] : [])];
  const lines = card.variants.map((variant) => [
    variant === card.baseline ? `${variant} (baseline)` : variant,
    ...card.states.filter((outcome) => outcome.variant === variant).map(describeStates),
    ...rows.map((row) => {
      const cell = cellOf(row, variant);
      const text = cell === undefined ? '' : show(cell, row);
      return row.best === variant ? pc.green(text) : text;
    }),
  ]);
  return ruledTable([...head, ...rows.map(({ label }) => label)], lines);
}

/** Many variants, the best first, a line each; the intervals are on the page. */
function rankingTable({ scenario, baseline, dropped }: Scorecard, { figures, order }: Standings, show: Show): string {
  const colours = { better: pc.green, worse: pc.red, different: pc.yellow, unsure: pc.reset };
  const lines = order.map((variant) => {
    const cells = figures.flatMap((row) =>
      row.cells
        .filter((cell) => cell.variant === variant)
        .map((cell) => colours[cell.judgement](show(cell, row).replace('\n', '  ').replace(/ \[.*/, ''))),
    );
    const name = variant === baseline ? `${variant} (baseline)` : variant;
    const seeds = dropped.length > 0 && figures[0] ? [`${cellOf(figures[0], variant)?.trials}`] : [];
    return [name, ...seeds, ...cells].map((text) => (variant === baseline ? pc.inverse(text) : text));
  });
  return compactTable(
    [scenario, ...(dropped.length > 0 ? ['Seeds'] : []), ...figures.map(({ label }) => label)],
    lines,
  );
}

/** The answers to operators who asked for the status, the plan or a key's trace, on the first seed of each variant. */
function answersIn(result: SessionResult) {
  return firstSeed(result).flatMap(({ variant, seed, decisions }) =>
    decisions.entries
      .filter(({ by }) => by === OPERATOR)
      .map(({ by, ...answer }) => ({ variant: variant.name, seed, ...answer })),
  );
}

/** Why the rebalancer of each variant moved nothing more, on the first seed, where rebalancers are compared and no operator has asked. */
function standstillsIn(result: SessionResult): string[] {
  if (!comparesRebalancers(result.records)) return [];
  return firstSeed(result).flatMap((record) => {
    const rest = standstill(record);
    const asked = record.decisions.entries.some(({ by, subject }) => by === OPERATOR && subject === 'plan');
    if (rest === null || asked) return [];
    return [
      `${record.variant.name}, seed ${record.seed}, ${formatMs(rest.atMs)}: ${rest.chose === 'move nothing' ? 'nothing to move' : 'no move starts'} (${rest.why})`,
    ];
  });
}

function legend(hasIntervals: boolean): string {
  return `~ may be chance, given the number of comparisons${hasIntervals ? '; [ ] is the 95 % interval of one comparison alone' : ''}.`;
}

function difference(cell: ScorecardCell, row: ScorecardRow): string {
  const text = formatDifference(cell, row);
  const mayBeChance = cell.judgement === 'unsure' && cell.difference?.equal !== cell.difference?.pairs;
  return text === '' ? '' : `\n${mayBeChance ? '~' : ''}${text}`;
}

function firstSeed({ records }: SessionResult) {
  return records.filter(({ seed }) => seed === records[0]?.seed);
}
