import { judgeWallClock } from '../../../reports/gate/judge/wall-clock.ts';
import { medianWithInterval } from '../../../reports/statistics/median.ts';
import { COSTS, type Cost, MAX_CALL_MS, unitOf } from '../../studies/traits/costs.ts';
import type { Examiner } from '../../studies/traits/examiner.ts';
import type { Source } from '../../studies/traits/worker.ts';
import { timeInTurns } from './race.ts';

/** One version of an algorithm, on a thread of its own. */
export interface Side {
  readonly examiner: Pick<Examiner, 'sample' | 'stop'>;
  readonly source: Source;
}

export interface JudgedCost {
  readonly trait: string;
  readonly unit: 'ms' | 'bytes';
  readonly judgement: 'same' | 'improved' | 'regressed';
  readonly base: number;
  /** Null if the algorithm failed. */
  readonly head: number | null;
  readonly example: string;
}

/** Two threads compile the same code differently, which alone can make one a third slower. */
const MIN_EFFECT = 0.5;
/** Less than this matters to no gateway. */
const MIN_EXTRA = { ms: 1e-4, bytes: 32_000 };
const WEIGHINGS = 3;

/** The algorithm failed while a cost was measured. */
class SampleFailure extends Error {
  readonly side: Side;

  constructor(side: Side, message: string) {
    super(message);
    this.side = side;
  }
}

async function sample(side: Side, cost: string): Promise<number> {
  const reply = await side.examiner.sample(side.source, cost);
  if ('failure' in reply) throw new SampleFailure(side, reply.failure);
  return reply.answer;
}

/** Compares time and memory of two versions. `skipped` names the costs at which the base fails, or is too slow. */
export async function raceCosts(base: Side, head: Side) {
  const costs = COSTS[head.source.family];
  const rows = new Map<Cost, JudgedCost | undefined>();
  for (const cost of costs) rows.set(cost, await compare(base, head, cost));
  // An alarm of time must survive a second race, on new threads.
  const alarms = costs.filter((cost) => unitOf(cost) === 'ms' && rows.get(cost)?.judgement === 'regressed');
  if (alarms.length > 0) await Promise.all([base.examiner.stop(), head.examiner.stop()]);
  for (const cost of alarms) rows.set(cost, await compare(base, head, cost));
  return {
    rows: [...rows.values()].filter((row) => row !== undefined),
    skipped: costs.filter((cost) => rows.get(cost) === undefined).map(({ name }) => name),
  };
}

async function compare(base: Side, head: Side, cost: Cost): Promise<JudgedCost | undefined> {
  const { name: trait } = cost;
  const unit = unitOf(cost);
  let before = 0;
  try {
    before = await sample(base, trait);
    if (unit === 'bytes') return await compareMemory(base, head, trait, before);
    return before > MAX_CALL_MS ? undefined : await compareTime(base, head, trait);
  } catch (error) {
    if (!(error instanceof SampleFailure)) throw error;
    if (error.side === base) return undefined;
    return { trait, unit, judgement: 'regressed', base: before, head: null, example: error.message };
  }
}

async function compareTime(base: Side, head: Side, trait: string): Promise<JudgedCost> {
  const timing = await timeInTurns(base, head, (side) => sample(side, trait), trait, 'one call');
  const times = { base: median(timing.base), head: median(timing.head) };
  const found = judgeWallClock([timing], MIN_EFFECT)[0]?.judgement;
  const matters = Math.abs(times.head - times.base) > MIN_EXTRA.ms;
  const judgement = matters && (found === 'regressed' || found === 'improved') ? found : 'same';
  return { trait, unit: 'ms', judgement, ...times, example: '' };
}

/** A collection may free something else, or miss something, so a difference must show in every weighing. */
async function compareMemory(base: Side, head: Side, trait: string, first: number): Promise<JudgedCost> {
  const before = [first];
  const now = [await sample(head, trait)];
  const exceeds = (high: number[], low: number[]) =>
    Math.min(...high) > (1 + MIN_EFFECT) * Math.max(...low) + MIN_EXTRA.bytes;
  while (now.length < WEIGHINGS && (exceeds(now, before) || exceeds(before, now))) {
    before.push(await sample(base, trait));
    now.push(await sample(head, trait));
  }
  const judgement = exceeds(now, before) ? 'regressed' : exceeds(before, now) ? 'improved' : 'same';
  return { trait, unit: 'bytes', judgement, base: median(before), head: median(now), example: '' };
}

function median(values: readonly number[]): number {
  return medianWithInterval(values).value;
}
