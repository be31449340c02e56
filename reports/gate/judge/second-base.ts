import type { Measurement } from '../measurement.ts';
import {
  failsGate,
  INCOMPARABLE,
  isOfOlderModel,
  isOfSameFigure,
  isOfSameVariant,
  type JudgedFigure,
  type Judgement,
  needsSecondLook,
} from '../result.ts';

/** Joins the judgements of one run against two bases: its baselines, and the code of a revision. */

const WITHIN: readonly Judgement[] = ['same', 'different', 'improved'];

/**
 * Accepts what fails or may fail against a revision, if it keeps a baseline that was renewed since.
 *
 * @param ofRenewed - The same run, judged against those baselines.
 * @param reasons - Why each was renewed, by scenario.
 */
export function withAccepted(
  ofRevision: readonly JudgedFigure[],
  ofRenewed: readonly JudgedFigure[],
  reasons: ReadonlyMap<string, string>,
): JudgedFigure[] {
  return ofRevision.map((row) => {
    const reason = reasons.get(row.scenario);
    if (reason === undefined || !(failsGate(row) || needsSecondLook(row))) return row;
    const own = ofRenewed.filter((each) => isOfSameVariant(each, row));
    const same = own.find(({ figure }) => figure === row.figure);
    // A check has a row only if it has lost its verdict.
    const isKept = same ? WITHIN.includes(same.judgement) : row.isCheck && isCompared(own);
    return isKept ? { ...row, judgement: 'accepted', reason } : row;
  });
}

/** Whether the rows of a variant compare it with its baseline. */
function isCompared(rows: readonly JudgedFigure[]): boolean {
  return rows.some(({ policy }) => policy !== null) && rows.every(({ note }) => note !== INCOMPARABLE.settings);
}

/** Replaces what a baseline of an older model cannot judge with the judgement against its code on today's model. */
export function withReplayed(ofBaselines: readonly JudgedFigure[], ofReplay: readonly JudgedFigure[]): JudgedFigure[] {
  const figures = ofBaselines.map(
    (row) => (isOfOlderModel(row) && ofReplay.find((each) => isOfSameFigure(each, row))) || row,
  );
  // Only two runs on one model show that a check has lost its verdict.
  const lostChecks = ofReplay.filter(
    (row) => row.isCheck && !ofBaselines.some((each) => each.isCheck && isOfSameVariant(each, row)),
  );
  return [...figures, ...lostChecks];
}

/** Marks the figures that were compared with themselves, because the revision lacks them. A budget needs no base. */
export function withNewMarked(
  figures: readonly JudgedFigure[],
  ofRevision: ReadonlyMap<string, Measurement | undefined>,
): JudgedFigure[] {
  return figures.map((row) => {
    if (!ofRevision.has(row.scenario) || row.policy === 'budget' || failsGate(row)) return row;
    const before = ofRevision.get(row.scenario)?.variants[row.variant]?.figures[row.figure];
    return before === undefined ? { ...row, isNew: true } : row;
  });
}
