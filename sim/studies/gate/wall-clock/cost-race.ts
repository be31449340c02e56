import { median } from 'simple-statistics';
import { judgeWallClock } from '../../../../reports/gate/judge/wall-clock.ts';
import { COSTS, type Cost, MAX_CALL_MS, unitOf } from '../../traits/costs.ts';
import type { Examiner } from '../../traits/examiner.ts';
import type { Source } from '../../traits/worker.ts';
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
  /** The cost of the new version; null if that version failed. */
  readonly head: number | null;
  readonly example: string;
}

/**
 * The smallest relative change of cost that counts. The JIT compiler alone can make one thread a third slower than
 * another.
 */
const MIN_EFFECT = 0.5;
/** The smallest absolute change of cost that counts; less would not matter to any gateway. */
const MIN_EXTRA = { ms: 1e-4, bytes: 32_000 };
/** The same for building and updating, which happen only when the members change. */
const MIN_EXTRA_OF_RARE_CALL_MS = 1;
const MAX_MEMORY_SAMPLES = 3;

/** The algorithm failed while a cost was measured. */
class SampleFailure extends Error {
  readonly side: Side;

  constructor(side: Side, message: string) {
    super(message);
    this.side = side;
  }
}

async function sampleCost(side: Side, cost: string): Promise<number> {
  const reply = await side.examiner.sample(side.source, cost);
  if ('failure' in reply) throw new SampleFailure(side, reply.failure);
  return reply.answer;
}

/**
 * Compares time and memory of two versions, the largest change first. `skipped` names the costs at which the base
 * fails, or is too slow.
 */
export async function raceCosts(base: Side, head: Side) {
  const costs = COSTS[head.source.family];
  const rows = new Map<Cost, JudgedCost | undefined>();
  for (const cost of costs) rows.set(cost, await compareCost(base, head, cost));
  // A slowdown counts only if a second measurement on new threads confirms it.
  const alarms = costs.filter((cost) => unitOf(cost) === 'ms' && rows.get(cost)?.judgement === 'regressed');
  if (alarms.length > 0) await Promise.all([base.examiner.stop(), head.examiner.stop()]);
  for (const cost of alarms) rows.set(cost, await compareCost(base, head, cost));
  return {
    rows: [...rows.values()].filter((row) => row !== undefined).sort((a, b) => sizeOfChange(b) - sizeOfChange(a)),
    skipped: costs.filter((cost) => rows.get(cost) === undefined).map(({ name }) => name),
  };
}

function sizeOfChange({ base, head }: JudgedCost): number {
  return head === null ? Number.MAX_VALUE : Math.max(base, head) / Math.max(Number.EPSILON, Math.min(base, head));
}

async function compareCost(base: Side, head: Side, cost: Cost): Promise<JudgedCost | undefined> {
  const { name: trait } = cost;
  const unit = unitOf(cost);
  let before = 0;
  try {
    before = await sampleCost(base, trait);
    if (unit === 'bytes') return await compareMemory(base, head, trait, before);
    return before > MAX_CALL_MS ? undefined : await compareTime(base, head, cost);
  } catch (error) {
    if (!(error instanceof SampleFailure)) throw error;
    if (error.side === base) return undefined;
    return { trait, unit, judgement: 'regressed', base: before, head: null, example: error.message };
  }
}

async function compareTime(base: Side, head: Side, { name: trait, isRare }: Cost): Promise<JudgedCost> {
  const timing = await timeInTurns(base, head, (side) => sampleCost(side, trait), trait, 'one call');
  const times = { base: median([...timing.base]), head: median([...timing.head]) };
  const found = judgeWallClock([timing], MIN_EFFECT)[0]?.judgement;
  const matters = Math.abs(times.head - times.base) > (isRare ? MIN_EXTRA_OF_RARE_CALL_MS : MIN_EXTRA.ms);
  const judgement = matters && (found === 'regressed' || found === 'improved') ? found : 'same';
  return { trait, unit: 'ms', judgement, ...times, example: '' };
}

/**
 * Compares memory use. Garbage collection makes single samples unreliable, so a difference must show in every sample.
 */
async function compareMemory(base: Side, head: Side, trait: string, first: number): Promise<JudgedCost> {
  const before = [first];
  const now = [await sampleCost(head, trait)];
  const exceeds = (high: number[], low: number[]) =>
    Math.min(...high) > (1 + MIN_EFFECT) * Math.max(...low) + MIN_EXTRA.bytes;
  while (now.length < MAX_MEMORY_SAMPLES && (exceeds(now, before) || exceeds(before, now))) {
    before.push(await sampleCost(base, trait));
    now.push(await sampleCost(head, trait));
  }
  const judgement = exceeds(now, before) ? 'regressed' : exceeds(before, now) ? 'improved' : 'same';
  return { trait, unit: 'bytes', judgement, base: median(before), head: median(now), example: '' };
}
