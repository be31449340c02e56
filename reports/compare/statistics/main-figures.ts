import type { RunRecord } from '../../../sim/record/schema.ts';
import { isMeasuredAlike } from './evenness.ts';
import { movesInSeveralSteps } from './rebalancing.ts';

/**
 * What a storage engineer asks first, in this order: tail latency, failures, balance, cost of moving, redundancy,
 * throughput.
 */
function figurePatternsByPriority(records: readonly RunRecord[]): readonly RegExp[] {
  const costAndRedundancy = [/moved|churn|move/i, /redundan|under|repair/i];
  // A repair is judged by its result first: the slowest one copies the least.
  return [
    /p99\b|p99(?!\d)/i,
    /fail|error|unknown|availab/i,
    /peak|imbalance|hotspot/i,
    ...(areAllMovesRepairs(records) ? costAndRedundancy.toReversed() : costAndRedundancy),
    /goodput|throughput/i,
  ];
}

/**
 * The figures in which a variant must finish to have done its job: those that the scenario names. If it names none and
 * compares how data is moved, the job is to balance or to repair; otherwise the variant that moves least would win by
 * its latency.
 */
export function goalFigures(records: readonly RunRecord[]): readonly string[] {
  const named = records[0]?.scenario.answeredBy;
  if (named !== undefined) return named;
  if (comparesFamily(records, 'placement')) return EVENNESS_AND_COST;
  if (records.some(({ longRun }) => longRun !== undefined)) return goalFiguresOfLongRuns(records);
  if (!comparesMoves(records)) return [];
  if (areAllMovesRepairs(records) && records.some(hasPacedRepair)) return ['timeToFullRedundancyMs'];
  if (records.some(({ figures }) => figures['bytesMovedOverLeast']?.value != null))
    return [...(comparesFamily(records, 'rebalancer') ? EVENNESS_AND_COST : ['ownedPeakToMean']), 'timeToBalanceMs'];
  return evensOutData(records) ? EVENNESS_AND_COST : [];
}

const EVENNESS_AND_COST = ['ownedPeakToMean', 'bytesMoved'];

function goalFiguresOfLongRuns(records: readonly RunRecord[]): readonly string[] {
  const hasFaults = records.some(({ longRun }) => longRun?.events.length);
  const isRepair = records.some((record) => figureIn(record, 'timeToFullRedundancyMs') > 0);
  const time = hasFaults ? [isRepair ? 'timeToFullRedundancyMs' : 'timeToBalanceMs'] : [];
  return comparesFamily(records, 'rebalancer') ? [...EVENNESS_AND_COST, ...time] : time;
}

/** Whether the variants differ in this kind of algorithm, or in its options. */
function comparesFamily(records: readonly RunRecord[], family: 'placement' | 'rebalancer'): boolean {
  const choices = records.map(({ variant }) =>
    String(Object.entries(variant.settings).filter(([path]) => path.startsWith(`cluster.${family}`))),
  );
  return new Set(choices).size > 1;
}

/** Whether the variants differ in what is moved, when, or how fast. */
function comparesMoves(records: readonly RunRecord[]): boolean {
  const paths = records.flatMap(({ variant }) => Object.keys(variant.settings));
  return paths.some((path) => /rebalancer|metadata\.(transfers|settleMs)/.test(path));
}

function areAllMovesRepairs(records: readonly RunRecord[]): boolean {
  return records.every(({ ledger }) => Object.keys(ledger.movedBytes).every((cause) => cause === 'repair'));
}

/** Whether repairs at a pace that the variant sets brought redundancy back. */
function hasPacedRepair({ variant, ledger, figures }: RunRecord): boolean {
  const setsPace = Object.keys(variant.settings).some((path) => path.includes('metadata.transfers'));
  return setsPace && ledger.movedBytes['repair'] !== undefined && figures['timeToFullRedundancyMs']?.atLeast !== true;
}

/** False if data moved for another goal, such as cooling a hot node or relieving a disk that other data fills. */
function evensOutData(records: readonly RunRecord[]): boolean {
  const [mostEven] = records.toSorted((a, b) => figureIn(a, 'ownedPeakToMean') - figureIn(b, 'ownedPeakToMean'));
  return mostEven?.ledger.movedBytes['load'] !== undefined && records.every(({ ledger }) => !ledger.movedBytes['heat']);
}

/** Requests of very different cost can be even by count while one node does most of the work. */
function hidesUnevenWork(record: RunRecord): boolean {
  return record.faults.length === 0 && figureIn(record, 'busyPeakToMean') > 1.25 * figureIn(record, 'peakToMean');
}

/** Busy time is measured alike under all variants, but older records lack it. */
function substituteEvennessFigure(records: readonly RunRecord[], figure: string): string {
  return records.every(({ figures }) => figures['busyPeakToMean']) ? 'busyPeakToMean' : figure;
}

function figureIn({ figures }: RunRecord, name: string): number {
  return figures[name]?.value ?? 0;
}

/**
 * The figures that the verdict speaks of: those that the scenario says answer its question, or else those with an
 * objective or an expectation and then the first of each kind that a reader asks for.
 *
 * @returns at most `limit` keys of `record.figures`, most important first; none whose direction is "neither"
 */
export function headlineFigures(records: readonly RunRecord[], limit = 4): string[] {
  const [first] = records;
  if (first === undefined) return [];
  const { answeredBy } = first.scenario;
  if (answeredBy !== undefined) {
    const named = answeredBy.flatMap((figure) =>
      isMeasuredAlike(records, figure) ? figure : substituteEvennessFigure(records, figure),
    );
    return [...new Set(named)].filter((figure) => records.some((record) => record.figures[figure]));
  }
  const directed = Object.entries(first.figures).filter(
    ([key, figure]) => figure.better !== 'neither' && isMeasuredAlike(records, key),
  );
  // Between several variants, a figure that none of them moved (no failures anywhere) says nothing about a difference.
  const values = (key: string): Set<number | null> =>
    new Set(records.map((record) => record.figures[key]?.value ?? null));
  const isAlone = records.every(({ variant }) => variant.name === first.variant.name);
  const informative = new Set(
    directed.map(([key]) => key).filter((key) => values(key).size > 1 || (isAlone && !values(key).has(null))),
  );
  const asked = goalFigures(records);
  const expected = records.flatMap(({ variant }) => variant.expected?.figures ?? []);
  // Placements and rebalancers are not ranked by latency. Its objectives still decide which of them may win.
  if (expected.length === 0 && asked.includes('bytesMoved') && first.figures['ownedPeakToMean'])
    return asked.filter((key, i) => i === 0 || informative.has(key) || first.figures[key]?.atLeast).slice(0, limit);
  const chosen = new Set(
    [...first.scenario.slo, ...expected].map(({ figure }) => figure).filter((key) => informative.has(key)),
  );
  // Equal lower bounds say that no variant finished.
  for (const key of asked) if (informative.has(key) || first.figures[key]?.atLeast) chosen.add(key);
  for (const pattern of figurePatternsByPriority(records)) {
    const match = directed.find(([key]) => informative.has(key) && pattern.test(key));
    if (match?.[0] === 'peakToMean' && records.some(hidesUnevenWork)) chosen.add('busyPeakToMean');
    if (match) chosen.add(match[0]);
  }
  for (const [key] of directed)
    if (chosen.size < 2 && (informative.has(key) || informative.size === 0)) chosen.add(key);
  return [...chosen].slice(0, limit);
}

/** Adds the figures without which one of these could be misread. */
export function withCompanionFigures(figures: readonly string[], records: readonly RunRecord[]): string[] {
  const all = new Set(figures);
  const hasOutage = (record: RunRecord) => (record.figures['worstAvailability']?.value ?? 1) < 1;
  if (all.has('timeToBalanceMs') && records.some(movesInSeveralSteps)) all.add('balanceLongestStepMs');
  if (all.has('availability') && records.some(hasOutage)) all.add('worstAvailability');
  return [...all];
}
