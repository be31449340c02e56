import pc from 'picocolors';
import type { GateResult, JudgedTrait } from '../result.ts';
import {
  describeDivergence,
  describeFigure,
  describeTask,
  describeViolation,
  describeWallClock,
  failingFigures,
  gateHeadline,
  type Row,
  tableRowsOf,
} from '../words.ts';
import { describeTrait, describeTraitChange, summariseTraits, traitsWithJudgement } from './trait-words.ts';

/** Each figure that moved by more than its allowance, what can't be judged and why, and the verdict last. */
export function formatForTerminal(result: GateResult): string {
  const { judged, unjudged } = tableRowsOf(result);
  const traits = summariseTraits(result);
  return [
    ...judged.filter(({ judgement }) => judgement !== 'different').flatMap(figureLines),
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

function figureLines({ judgement, where, figure, before, now, change, allowed, note }: Row): string[] {
  const limit = judgement === 'improved' || change === '' ? '' : `allowed: ${allowed}`;
  return [
    `${colourJudgement(judgement)} ${where}: ${figure} ${before} → ${now}`,
    `  ${[change, limit, note].filter(Boolean).join('; ')}`,
  ];
}

function traitLines(row: JudgedTrait): string[] {
  const { judgement, example } = row;
  const label = judgement === 'noted' ? 'note    worse:' : colourJudgement(judgement);
  const isBad = judgement === 'noted' || judgement === 'regressed';
  return [`${label} ${describeTraitChange(row)}`, ...(isBad && example !== '' ? [`  ${example}`] : [])];
}

function colourJudgement(judgement: Row['judgement'] | JudgedTrait['judgement']): string {
  if (judgement === 'regressed') return pc.red(judgement);
  return judgement === 'improved' ? pc.green(judgement) : judgement;
}

/** GitHub shows this many errors for a step, and silently drops the rest. */
const MAX_ANNOTATIONS = 10;

/** Workflow commands that show the failures beside a pull request on GitHub, one a line; none where all is well. */
export function githubAnnotations(result: GateResult): readonly string[] {
  const slower = result.wallClock.filter(({ judgement }) => judgement === 'regressed');
  const all = [
    ...result.violated.map(describeViolation),
    ...failingFigures(result).map(describeFigure),
    ...slower.map(describeTask),
    ...traitsWithJudgement(result, 'regressed').map(describeTrait),
  ];
  const shown =
    all.length > MAX_ANNOTATIONS
      ? [...all.slice(0, MAX_ANNOTATIONS - 1), `${all.length - MAX_ANNOTATIONS + 1} more; see the job's summary`]
      : all;
  return shown.map((message) => `::error title=evenkeel gate::${escapeWorkflowData(message)}`);
}

/** As GitHub's own toolkit escapes the data of a command. */
function escapeWorkflowData(message: string): string {
  return message.replaceAll('%', '%25').replaceAll('\r', '%0D').replaceAll('\n', '%0A');
}
