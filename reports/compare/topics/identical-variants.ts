import type { ComparisonFacts, WhyIdentical } from '../../../sim/notices/comparison.ts';
import { type Notice, notice } from '../../../sim/notices/notice.ts';
import type { RunRecord } from '../../../sim/record/schema.ts';
import { defineFindings } from '../../answer/findings.ts';
import { markVariant } from '../../answer/lines.ts';
import { describeWhyIdentical } from '../../answer/messages/comparison.ts';
import { viewOf } from '../../run/view.ts';
import { rankableHeadlineRows } from '../decision/deciding-figure.ts';
import { tieMargin } from '../statistics/margins.ts';
import { differingSettings } from '../statistics/reference-variants.ts';
import { cellOf, type Scorecard, type ScorecardRow } from '../statistics/scorecard.ts';
import type { DecidedComparison, TopicFindings } from './topic.ts';

/** Means that differ by less than this share count as equal. */
const MAX_DIFFERENCE = 0.01;

const finding = defineFindings({
  identical: {
    label: 'cause',
    section: 'happened',
    format: ({ reasons = [] }: ComparisonFacts['identical']) =>
      reasons
        .slice(0, 1)
        .map((reason) => {
          const shared = reason.kind === 'rebalancer' ? 'no rebalancer made a move: ' : '';
          return `${shared}with ${markVariant(reason.variant)}, ${describeWhyIdentical(reason)}`;
        })
        .join(),
  },
});

/** Reports which variants ran identically, and why. If all did, the reason gets a line in the answer. */
export function summariseIdenticalVariants({
  records,
  scorecard,
  seed,
  shortlist,
}: DecidedComparison): TopicFindings | undefined {
  const runs = records.filter((record) => record.seed === seed);
  const noticeOf = (group: readonly string[], onSeed?: number): Notice<'identical'> => {
    const variants = group.toSorted((a, b) => Number(b === scorecard.baseline) - Number(a === scorecard.baseline));
    const [first, ...duplicates] = variants.flatMap((name) => runs.filter(({ variant }) => variant.name === name));
    const reasons = first === undefined ? [] : duplicates.map((duplicate) => explainIdentical(duplicate, first));
    const severity = group.some((variant) => shortlist.includes(variant)) ? 'decisive' : 'detail';
    return notice('identical', severity, { variants, reasons, ...(onSeed !== undefined && { onSeed }) });
  };
  const notices = [
    ...scorecard.alike.map((group) => noticeOf(group)),
    ...findIdenticalForClients(runs, scorecard).map((variant) => noticeOf([scorecard.baseline, variant], seed)),
  ];
  if (notices.length === 0) return undefined;
  const areAll = scorecard.alike[0]?.length === scorecard.variants.length;
  return {
    kind: 'identical',
    findings: areAll ? notices.map(({ facts }) => finding('identical', facts)) : [],
    notices,
  };
}

/** The variants whose events differ from the baseline's, but whose client requests and headline figures do not. */
function findIdenticalForClients(runs: readonly RunRecord[], scorecard: Scorecard): string[] {
  const baseline = runs.find(({ variant }) => variant.name === scorecard.baseline);
  const exact = scorecard.alike.find((group) => group.includes(scorecard.baseline)) ?? [scorecard.baseline];
  const hasEqualMean = (row: ScorecardRow, variant: string) => {
    const ours = cellOf(row, variant)?.mean ?? null;
    const theirs = cellOf(row, scorecard.baseline)?.mean ?? null;
    if (ours === null || theirs === null) return ours === theirs;
    return Math.abs(ours - theirs) <= Math.min(MAX_DIFFERENCE * Math.abs(theirs), tieMargin(row.unit, theirs));
  };
  return runs
    .filter(({ variant: { name } }) => !exact.includes(name))
    .filter(({ variant: { name } }) => rankableHeadlineRows(scorecard).every((row) => hasEqualMean(row, name)))
    .filter(
      (run) => viewOf(run).measured.isWhole && JSON.stringify(run.operations) === JSON.stringify(baseline?.operations),
    )
    .map(({ variant }) => variant.name);
}

/** Explains why the settings in which two identical runs differ had no effect. */
function explainIdentical(duplicate: RunRecord, first: RunRecord): WhyIdentical {
  // That the rebalancer `none` moves nothing explains nothing. The question is why the other one did not.
  const run = duplicate.variant.settings['cluster.rebalancer'] === 'none' ? first : duplicate;
  const variant = run.variant.name;
  const settings = differingSettings(duplicate, first);
  const areAllOf = (prefix: string) => settings.length > 0 && settings.every((path) => path.startsWith(prefix));
  if (settings.some((path) => path.startsWith('cluster.rebalancer'))) {
    const decisions = run.decisions.entries.filter(
      ({ by, atMs }) => by === 'rebalance' && atMs < run.scenario.durationMs,
    );
    // A paused plan is the reason even if the rebalancer had nothing to move before and after it.
    const telling = decisions.find(({ subject }) => subject === 'plan') ?? decisions.at(-1);
    if (telling !== undefined && decisions.every(({ move }) => move === undefined)) {
      const { atMs, chose, why } = telling;
      return { variant, kind: 'rebalancer', atMs, ...(viewOf(run).clock === 'run' && { isLongRun: true }), chose, why };
    }
  }
  if (areAllOf('cluster.settings.metadata.transfers') && run.ledger.entries.length === 0)
    return { variant, kind: 'no-transfers' };
  if (areAllOf('cluster.balancer')) return { variant, kind: 'same-picks' };
  return { variant, kind: 'no-effect', settings };
}
