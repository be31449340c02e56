import pc from 'picocolors';
import { labelInSentence } from '../../answer/format.ts';
import type { GateReport, JudgedTrait } from '../result.ts';
import {
  describeDivergence,
  describeFigure,
  describeGrownCount,
  describeTask,
  describeViolation,
  describeWallClock,
  type FigureTableRow,
  failingFigures,
  gateHeadline,
  summariseFigures,
} from '../words.ts';
import { describeTrait, describeTraitChange, summariseTraits, traitsWithJudgement } from './trait-words.ts';

/**
 * The gate's result for a terminal: each figure that changed by more than its allowance, each figure that cannot be
 * judged, and finally the verdict.
 */
export function formatForTerminal(result: GateReport): string {
  const { accepted, judged, unjudged } = summariseFigures(result);
  const traits = summariseTraits(result);
  return [
    ...accepted.map((sentence) => `accepted ${sentence}`),
    ...(result.grownWork ?? []).map((row) => `work    ${describeGrownCount(row)}`),
    ...judged.flatMap(figureLines),
    ...unjudged.map((why) => `${pc.red('?')} ${why}`),
    ...describeWallClock(result),
    ...traits.shown.flatMap(traitLines),
    ...traits.sentences.map((sentence) => `traits  ${sentence}`),
    ...result.divergences.map(describeDivergence).flatMap(({ heading, rows }) => [`why     ${heading}`, ...rows]),
    ...result.violated.map((violation) => `${pc.red('violated')} ${describeViolation(violation)}`),
    ...result.notes.map((note) => `note    ${note}`),
    ...result.reports.map((path) => `report  ${path}`),
    gateHeadline(result),
    '',
  ].join('\n');
}

function figureLines({
  judgement,
  where,
  figure,
  isCount,
  before,
  now,
  change,
  allowed,
  note,
}: FigureTableRow): string[] {
  const limit = judgement === 'improved' || change === '' ? '' : `allowed: ${allowed}`;
  return [
    `${colourJudgement(judgement)} ${where}: ${isCount ? `${labelInSentence(figure)}:` : figure} ${before} → ${now}`,
    `  ${[change, limit, note].filter(Boolean).join('; ')}`,
  ];
}

function traitLines(row: JudgedTrait): string[] {
  const { judgement, example } = row;
  const label = judgement === 'noted' ? 'note    worse:' : colourJudgement(judgement);
  const isBad = judgement === 'noted' || judgement === 'regressed';
  return [`${label} ${describeTraitChange(row)}`, ...(isBad && example !== '' ? [`  ${example}`] : [])];
}

function colourJudgement(judgement: FigureTableRow['judgement'] | JudgedTrait['judgement']): string {
  if (judgement === 'regressed') return pc.red(judgement);
  return judgement === 'improved' ? pc.green(judgement) : judgement;
}

/** GitHub shows this many errors for a step, and silently drops the rest. */
const MAX_ANNOTATIONS = 10;

/** GitHub workflow commands that show each failure beside a pull request. Empty if the gate passed. */
export function githubAnnotations(result: GateReport): readonly string[] {
  const slower = result.wallClock.filter(({ judgement }) => judgement === 'regressed');
  const all = [
    ...result.violated.map(describeViolation),
    ...failingFigures(result).map(describeFigure),
    ...slower.map(describeTask),
    ...traitsWithJudgement(result, 'regressed').map(describeTrait),
  ].map((message) => `${message}; against ${result.against}`);
  const shown =
    all.length > MAX_ANNOTATIONS
      ? [...all.slice(0, MAX_ANNOTATIONS - 1), `${all.length - MAX_ANNOTATIONS + 1} more; see the job's summary`]
      : all;
  return shown.map((message) => `::error title=evenkeel gate::${escapeWorkflowData(message)}`);
}

/** Escapes the message of a workflow command in the same way as GitHub's own toolkit. */
function escapeWorkflowData(message: string): string {
  return message.replaceAll('%', '%25').replaceAll('\r', '%0D').replaceAll('\n', '%0A');
}
