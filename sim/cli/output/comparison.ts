import pc from 'picocolors';
import { counted, formatMs } from '../../../reports/answer/format.ts';
import { wordNotice } from '../../../reports/answer/notices.ts';
import { earlyWarnings } from '../../../reports/answer/warnings.ts';
import {
  describeBrokenVariants,
  describeHeadlineFigures,
  describeMissedObjectives,
  listMalfunctions,
} from '../../../reports/compare/decision/verdict.ts';
import { describeUndecided } from '../../../reports/compare/race.ts';
import { shortAnswer } from '../../../reports/compare/short-answer.ts';
import { judgeComparison, stateDecision } from '../../../reports/compare/statement.ts';
import type { Scorecard } from '../../../reports/compare/statistics/scorecard.ts';
import { comparesRebalancers, lastIdleDecision } from '../../../reports/compare/topics/explanations.ts';
import { findRefusedMoves, refusalCommand, refusalNotice } from '../../../reports/compare/topics/refusals.ts';
import { describeResemblance } from '../../../reports/compare/topics/resemblance.ts';
import { bullet, fittedTable, wrapped } from '../../../reports/export/terminal.ts';
import { placeOf } from '../../experiment/scenario-file/find.ts';
import { OPERATOR } from '../../record/schema.ts';
import type { SessionResult, SessionTrials } from '../../studies/compare/run.ts';
import { answerText } from './answer.ts';
import { nodeLoads } from './node-loads.ts';
import { variantTable, withLegend } from './variant-table.ts';

export interface TextOptions {
  readonly verbose?: boolean;
  /** Whether the trials have just run, so that the early warnings stand above. */
  readonly hasWarned?: boolean;
  readonly withTable?: boolean;
}

/**
 * The answer, why, one table, what went wrong, at most three notes, and the report's path. `verbose` adds every note
 * and row, the leader of each figure, the load of each node, and why nothing more moved.
 */
export function comparisonText(root: string, session: SessionResult, options: TextOptions = {}): string {
  const { verbose = false, hasWarned = false, withTable = true } = options;
  const judged = judgeComparison(session);
  const { card, leads, records, comparison } = judged;
  const result = { ...session, records };
  const warned = hasWarned ? earlyWarnings(comparison.warnings).map(({ notice }) => notice?.facts) : [];
  const answer = shortAnswer(judged, ({ facts }) => warned.includes(facts));
  const table = leads.find((lead) => lead.table !== undefined)?.table;
  const featured = verbose ? undefined : [...stateDecision(card, leads).answer.best, ...comparison.own];
  const ofAuthor = findRefusedMoves(records).filter(({ record }) => comparison.own.includes(record.variant.name));
  const evidence = {
    table:
      table === undefined
        ? variantTable(card, featured)
        : card.isSweep
          ? withLegend(table, card)
          : fittedTable(table.head, table.rows),
    always: [
      card.load === null ? '' : pc.dim(wrapped(`This holds ${card.load.holds} (${card.load.replayed})`)),
      card.parting === null ? '' : bullet(card.parting),
      ...(hasWarned ? [] : describeBrokenVariants(card)).map((sentence) => bullet(sentence, pc.red('!'))),
      // A witness holds a command, which must stay on one line to be copied.
      ...listMalfunctions(card).flatMap(({ sentence, witness }) => [
        bullet(sentence, pc.red('!')),
        witness && `  ${witness}`,
      ]),
      ...ofAuthor.flatMap((found) => [
        bullet(wordNotice(refusalNotice(found, 'decisive'))),
        `  ${refusalCommand(found)}`,
      ]),
      ...answersIn(result).map(describeAnswer),
    ],
    more: verbose ? details(result, card, answer.more) : [],
    paths: [
      result.playground === undefined ? '' : `try it  ${placeOf(root, result.playground)}`,
      `report  ${placeOf(root, result.report)}`,
      verbose ? `records ${placeOf(root, result.folder)}` : '',
    ],
  };
  return answerText(answer, withTable ? evidence : { ...evidence, table: '' }, verbose);
}

function details(result: SessionResult, card: Scorecard, more: readonly string[]): string[] {
  const isLongRun = result.records.some(({ longRun }) => longRun !== undefined);
  const sentences = [
    ...more,
    ...describeResemblance(result.comparison),
    ...describeMissedObjectives(card),
    ...(card.seeds.length > 1 ? describeHeadlineFigures(card) : []),
  ];
  return [
    ...sentences.map((sentence) => bullet(sentence)),
    isLongRun ? '' : nodeLoads(result.records).trimEnd(),
    ...standstillsIn(result).map((sentence) => bullet(sentence)),
  ];
}

function describeAnswer({
  variant,
  seed,
  atMs,
  subject,
  chose,
  why,
  rejected,
}: ReturnType<typeof answersIn>[number]): string {
  const others = rejected.map((other) => `; rejected "${other.option}": ${other.why}`).join('');
  return wrapped(`${variant}, seed ${seed}, ${formatMs(atMs)}: ${pc.bold(subject)} ${chose} (${why}${others})`);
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
  const judged = judgeComparison(result);
  const { card, leads } = judged;
  const { headline, why, notices } = shortAnswer(judged);
  return {
    headline,
    why,
    notices,
    answer: stateDecision(card, leads).answer,
    leads,
    undecided: describeUndecided(card)[0] ?? null,
    comparison: result.comparison,
    complete: result.complete,
    folder: placeOf(root, result.folder),
    report: placeOf(root, result.report),
    ...(result.playground !== undefined && { playground: placeOf(root, result.playground) }),
    scorecard: card,
    answers: answersIn(result),
  };
}

/** The answers to operators who asked for the status, the plan or a key's trace, on the first seed of each variant. */
function answersIn(result: SessionResult) {
  return firstSeed(result).flatMap(({ variant, seed, decisions }) =>
    decisions.entries
      .filter(({ by }) => by === OPERATOR)
      .map(({ by, ...answer }) => ({ variant: variant.name, seed, ...answer })),
  );
}

/** Why each of the compared rebalancers moved nothing more on the first seed, unless an operator has asked. */
function standstillsIn(result: SessionResult): string[] {
  if (!comparesRebalancers(result.records)) return [];
  return firstSeed(result).flatMap((record) => {
    const rest = lastIdleDecision(record);
    const asked = record.decisions.entries.some(({ by, subject }) => by === OPERATOR && subject === 'plan');
    if (rest === null || asked) return [];
    const when = `${record.variant.name}, seed ${record.seed}, ${formatMs(rest.atMs)}`;
    return [`${when}: the rebalancer chose to ${rest.chose} (${rest.why})`];
  });
}

function firstSeed({ records }: SessionResult) {
  return records.filter(({ seed }) => seed === records[0]?.seed);
}
