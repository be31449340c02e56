import { styleText } from 'node:util';
import { sumOf } from '../../../sim/base/collections.ts';
import { countWithNoun, formatShortList, labelInSentence } from '../../answer/format.ts';
import type { GateReport, JudgedTrait } from '../result.ts';
import {
  describeDivergence,
  describeFigure,
  describeGrownCount,
  describeTask,
  describeUndecided,
  describeViolation,
  describeWallClock,
  type FigureTableRow,
  failingFigures,
  gateHeadline,
  summariseFigures,
} from '../words.ts';
import { describeTrait, describeTraitChange, summariseTraits, traitsWithJudgement } from './trait-words.ts';

/** A failed gate prints this many rows, or more if it fails in many different ways. */
const MAX_ROWS = 10;

/** How much a reader of a failed gate needs a part of the output, from most to least. */
const NEEDS = ['always', 'failure', 'next-step', 'note', 'cause', 'verbose'] as const;

/** Rows that are printed or left out together. */
interface Part {
  readonly rows: readonly string[];
  readonly need: (typeof NEEDS)[number];
}

/**
 * The gate's result for a terminal: what has changed, the figures that are beyond their allowance, and finally the
 * verdict. A gate that passes prints all, since its notes say what was not judged.
 */
export function formatForTerminal(result: GateReport, isVerbose = false): string {
  const hasFailed = result.verdict !== 'passed';
  const all = partsOf(result, isVerbose || hasFailed);
  const shown = isVerbose || !hasFailed || countRows(all) < MAX_ROWS ? all : mostNeeded(all);
  const hidden = countRows(all) - countRows(shown);
  const last = [
    gateHeadline(result),
    describeUndecided(result),
    hidden > 0 && `--verbose prints ${countWithNoun(hidden, 'more row')}`,
  ];
  return [...shown.flatMap(({ rows }) => rows), last.filter(Boolean).join('; '), ''].join('\n');
}

/** @param hasEveryTrait - Otherwise the worst trait of each group stands for the others. */
function partsOf(result: GateReport, hasEveryTrait: boolean): Part[] {
  const { changed = [], grownWork = [], violated, divergences, notes, reports } = result;
  const { accepted, judged, unjudged } = summariseFigures(result);
  const traits = summariseTraits(result, hasEveryTrait);
  const worstTrait = traits.shown.find(isRegressed);
  return [
    ...each('always', 'changed ', changed.length === 0 ? [] : [formatShortList(changed)]),
    ...withFirstAlways(each('failure', `${styleText('red', 'violated')} `, violated.map(describeViolation))),
    ...withFirstAlways(each('failure', '', judged.filter(isRegressed).map(figureRow))),
    ...withFirstAlways(each('failure', `${styleText('red', '?')} `, unjudged)),
    ...each('note', '', judged.filter((row) => !isRegressed(row)).map(figureRow)),
    ...each('verbose', 'accepted ', accepted),
    ...each(result.wallClock.some(isRegressed) ? 'always' : 'verbose', '', describeWallClock(result)),
    ...traits.shown.flatMap((row) =>
      row === worstTrait ? withFirstAlways(each('cause', '', traitRows(row))) : each('verbose', '', traitRows(row)),
    ),
    ...each('verbose', 'traits  ', traits.sentences),
    ...each(worstTrait ? 'next-step' : 'verbose', 'traits  ', traits.advice),
    ...divergences
      .map(describeDivergence)
      .map(({ heading, rows }): Part => ({ rows: [`why     ${heading}`, ...rows], need: 'cause' })),
    ...each('cause', 'work    ', grownWork.map(describeGrownCount)),
    ...each('note', 'note    ', notes),
    ...withFirstAlways(each('next-step', 'report  ', reports)),
  ];
}

function each(need: Part['need'], label: string, texts: readonly string[]): Part[] {
  return texts.map((text) => ({ rows: [label + text], need }));
}

/** The first row stands for its kind. */
function withFirstAlways(parts: readonly Part[]): Part[] {
  return parts.map((part, i) => (i === 0 ? { ...part, need: 'always' } : part));
}

function isRegressed({ judgement }: { readonly judgement: string }): boolean {
  return judgement === 'regressed';
}

/** Takes the parts by need for as long as they fit above the verdict, and keeps their order. */
function mostNeeded(parts: readonly Part[]): Part[] {
  const byNeed = parts.toSorted((a, b) => NEEDS.indexOf(a.need) - NEEDS.indexOf(b.need));
  const fitting = byNeed.filter(
    ({ need }, i) => need === 'always' || (need !== 'verbose' && countRows(byNeed.slice(0, i + 1)) < MAX_ROWS),
  );
  return parts.filter((part) => fitting.includes(part));
}

function countRows(parts: readonly Part[]): number {
  return sumOf(parts, ({ rows }) => rows.length);
}

function figureRow({ judgement, where, figure, isCount, before, now, change, allowed, note }: FigureTableRow): string {
  const values = `${isCount ? `${labelInSentence(figure)}:` : figure} ${before} → ${now}${change && `, ${change}`}`;
  const limit = judgement === 'improved' || change === '' || allowed === '' ? '' : `allowed: ${allowed}`;
  return `${colourJudgement(judgement)} ${where}: ${[values, limit, note].filter(Boolean).join('; ')}`;
}

function traitRows(row: JudgedTrait): string[] {
  const { judgement, example } = row;
  const label = judgement === 'noted' ? 'note    worse:' : colourJudgement(judgement);
  const isBad = judgement === 'noted' || judgement === 'regressed';
  return [`${label} ${describeTraitChange(row)}`, ...(isBad && example !== '' ? [`  ${example}`] : [])];
}

function colourJudgement(judgement: FigureTableRow['judgement'] | JudgedTrait['judgement']): string {
  if (judgement === 'regressed') return styleText('red', judgement);
  return judgement === 'improved' ? styleText('green', judgement) : judgement;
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
