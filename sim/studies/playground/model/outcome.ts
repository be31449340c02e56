import { formatShortList } from '../../../../reports/answer/format.ts';
import { answerComparison, formatMeanWithSeedCount } from '../../../../reports/compare/answer.ts';
import { cellOf, type ScorecardRow } from '../../../../reports/compare/statistics/scorecard.ts';
import { formatMs } from '../../../base/units.ts';
import { type Notice, noticeKey } from '../../../notices/notice.ts';
import { type Comparison, RECORD_VERSION, type RunRecord } from '../../../record/schema.ts';
import type { AddedFault } from './config.ts';
import { durationForMoves } from './repair.ts';
import { linesWithoutOptions, withoutOptions } from './without-options.ts';

/** The metadata service takes about this long to declare a node down. */
const FAILURE_DETECTION_MS = 5_000;

interface SummaryOptions {
  /** The figure that decided the comparison. */
  readonly figure?: string;
  readonly unreached?: readonly string[];
}

/** The figures of the displayed runs, with the answer and the warnings that a report would give. */
export function summarizeRuns(
  records: readonly RunRecord[],
  added: readonly AddedFault[],
  { figure: deciding, unreached = [] }: SummaryOptions = {},
) {
  const comparison = comparisonOf(records);
  const { headline, lines, scorecard, notices, notes, details } = answerComparison({ comparison, records });
  const inLines = notices.filter((each) => !notes.includes(each) && !details.includes(each)).map(noticeKey);
  // Other sides have other main figures, but these rows stay whatever is compared.
  const kept = [deciding, 'availability', ...scorecard.slos.map(({ figure }) => figure)];
  const rows = scorecard.rows.filter((row) => kept.includes(row.figure) || isRowShown(row));
  // Caveats are produced only for figures that the scenario asks for, so all displayed figures count as asked for.
  const answeredBy = rows.map(({ figure }) => figure);
  const asked = records.map((record) => ({ ...record, scenario: { ...record.scenario, answeredBy } }));
  const doubts = answerComparison({ comparison, records: asked }).notices.filter(
    (each) => !inLines.includes(noticeKey(each)),
  );
  const warmupMs = Math.max(...records.map(({ scenario }) => scenario.warmupMs));
  const early = `A fault begins in the warm-up: the figures of requests leave out the first ${formatMs(warmupMs)}`;
  const endMs = Math.min(...records.map(({ scenario }) => scenario.durationMs));
  const late = `A fault begins in the last ${formatMs(FAILURE_DETECTION_MS)} of the traffic: move it earlier to see its effect`;
  const neededMs = durationForMoves(records);
  return {
    headline: withoutOptions(headline, comparison.variants),
    lines: linesWithoutOptions(lines, comparison.variants),
    warnings: [
      unreached.length === 0 ? [] : `The run ends before ${formatShortList(unreached)}: raise Duration`,
      neededMs === undefined
        ? []
        : `Data still moves after the picture ends: set Duration to ${neededMs / 1_000} s to see it`,
      added.some(({ at }) => at < warmupMs) ? early : [],
      doubts.filter(isWarning).flatMap(({ text }) => withoutOptions(text, comparison.variants) || []),
      added.some(({ at }) => at > endMs - FAILURE_DETECTION_MS) ? late : [],
    ].flat(),
    rows: rows.map((row) => ({
      label: row.label,
      cells: comparison.variants.map((variant) => formatMeanWithSeedCount(cellOf(row, variant), row)),
    })),
  };
}

/** This table marks no missed objective, and the page has no details. */
function isWarning({ kind, severity }: Notice): boolean {
  return ['objective-missed', 'proviso', 'closed-loop'].includes(kind) || severity !== 'detail';
}

/** The table shows the figures that the scenario asks for, and those that an added fault may change. */
function isRowShown({ headline, figure, cells }: ScorecardRow): boolean {
  if (headline !== null) return true;
  return (
    ['timeToFullRedundancyMs', 'bytesMoved'].includes(figure) && cells.some(({ mean, atLeast }) => mean || atLeast)
  );
}

function comparisonOf(records: readonly RunRecord[]): Comparison {
  const variants = records.map(({ variant }) => variant.name);
  return {
    version: RECORD_VERSION,
    scenario: records[0]?.scenario.name ?? '',
    digest: '',
    command: '',
    variants,
    baseline: variants[0] ?? '',
    own: [],
    seeds: [...new Set(records.map(({ seed }) => seed))],
    trials: records.map(({ variant, seed, fingerprint }) => ({ variant: variant.name, seed, fingerprint, file: '' })),
    failures: [],
    warnings: [],
    environment: { evenkeel: '', node: '', revision: null },
  };
}
