import { wordNotice } from '../../../../reports/answer/notices.ts';
import { formatCell } from '../../../../reports/compare/decision/cell-text.ts';
import {
  comparisonNotices,
  expectedViolationNotices,
  missedObjectiveNotices,
} from '../../../../reports/compare/decision/notices.ts';
import { listMalfunctions } from '../../../../reports/compare/decision/verdict.ts';
import { cellOf, type ScorecardRow, scorecard } from '../../../../reports/compare/statistics/scorecard.ts';
import { closedLoopWarning, switchedOffNotices } from '../../../../reports/compare/topics/explanations.ts';
import { summariseStandInData } from '../../../../reports/compare/topics/long-run/lead.ts';
import { summariseProvisos } from '../../../../reports/compare/topics/proviso-lead.ts';
import { type Comparison, RECORD_VERSION, type RunRecord } from '../../../record/schema.ts';
import { formatMs } from '../../../units.ts';
import type { AddedFault } from './config.ts';
import { durationForMoves } from './repair.ts';

/** The metadata service takes about this long to declare a node down. */
const FAILURE_DETECTION_MS = 5_000;

/** The figures of the displayed runs, with the warnings that a report would give. One seed names no winner. */
export function summarizeRuns(records: readonly RunRecord[], added: readonly AddedFault[]) {
  const comparison = comparisonOf(records);
  const card = scorecard(comparison, records);
  const rows = card.rows.filter(isRowShown).map((row, headline) => ({ ...row, headline }));
  // Caveats are produced only for figures that the scenario asks for, so all displayed figures count as asked for.
  const fitness = { ...card.fitness, asked: rows.map(({ figure }) => figure) };
  const compared = { comparison, records, card: { ...card, rows, fitness } };
  const warmupMs = Math.max(...records.map(({ scenario }) => scenario.warmupMs));
  const early = `A fault begins in the warm-up: the figures of requests leave out the first ${formatMs(warmupMs)}`;
  const endMs = Math.min(...records.map(({ scenario }) => scenario.durationMs));
  const late = `A fault begins in the last ${formatMs(FAILURE_DETECTION_MS)} of the traffic: move it earlier to see its effect`;
  const neededMs = durationForMoves(records);
  return {
    warnings: [
      neededMs === undefined
        ? []
        : `Data still moves after the picture ends: set Duration to ${neededMs / 1_000} s to see it`,
      added.some(({ at }) => at < warmupMs) ? early : [],
      [summariseStandInData(compared) ?? [], summariseProvisos(compared)].flat().flatMap(({ sentences }) => sentences),
      added.some(({ at }) => at > endMs - FAILURE_DETECTION_MS) ? late : [],
      listMalfunctions(card).map(({ sentence }) => sentence),
      closedLoopWarning(records) ?? [],
      [
        expectedViolationNotices(card),
        switchedOffNotices(records),
        comparisonNotices(card),
        missedObjectiveNotices(card),
      ]
        .flat()
        .map(wordNotice),
    ].flat(),
    rows: rows.map((row) => ({
      label: row.label,
      cells: comparison.variants.map((variant) => formatCell(cellOf(row, variant), row)),
    })),
  };
}

/** The table shows the figures that the scenario asks for, and those that an added fault may change. */
function isRowShown({ headline, figure, cells }: ScorecardRow): boolean {
  if (headline !== null || figure === 'availability') return true;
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
