import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { median } from 'simple-statistics';
import { Bench } from 'tinybench';
import { seededStream } from '../../algorithms/balancers/shared/seeded-stream.ts';
import { PluginCallGuard } from '../../experiment/custom/call-guard.ts';
import type { Family } from '../../experiment/schema/scenario-schema.ts';
import type { Cost, Work } from './costs.ts';
import type { Choice } from './measure.ts';

/**
 * Calls are timed in batches of this length: long enough for the timer, and short enough that most are not interrupted.
 */
const BATCH_MS = 0.2;
const SAMPLE_MS = 3;
const WARM_UP_MS = 30;
/** V8 compiles a pick of many small functions only after thousands of calls. Until then it is five times slower. */
const WARM_UP_CALLS = 10_000;
const MAX_WARM_UPS = 3;
/** A longer call spends its time in loops, which are compiled sooner. */
const SHORT_CALL_MS = 0.03;
const MAX_MEMORY_SAMPLES = 5;
const AGREEMENT_BYTES = 2_000;

function processorMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1_000;
}

/**
 * Calls are timed by processor time, since on a busy machine the wall clock can make a short call twenty times longer.
 * The process's other threads are idle meanwhile. Windows counts processor time too coarsely, so it uses the wall
 * clock.
 */
const CLOCK = process.platform === 'win32' ? {} : { now: processorMs };

const CALLS = { balancer: 'pick', placement: 'replicas', rebalancer: 'plan' } as const;

/** Returns a function that takes one sample of a cost: the time of a call in ms, or the algorithm's memory in bytes. */
export function costSampler(family: Family, name: string, choice: Choice, cost: Cost): () => number {
  const clock = { nowMs: 0 };
  const guard = new PluginCallGuard(family, name, { random: seededStream(1), nowMs: () => clock.nowMs });
  const watched = <Result>(work: () => Result) => guard.run(CALLS[family], work);
  const prepare = () => watched(() => cost.prepare(choice, clock));
  const { steps } = cost;
  if (steps === undefined) return callTimer(prepare(), watched);
  const weigh = () =>
    heldBytes(() => {
      const { step, held } = prepare();
      for (let i = 0; i < steps; i++) watched(() => step(i));
      return held;
    });
  return () => {
    const samples = [weigh(), weigh()];
    // Garbage collection may also free compiler data, or miss some garbage, so a sample counts only once another
    // agrees.
    while (samples.length < MAX_MEMORY_SAMPLES && confirmedSample(samples) === undefined) samples.push(weigh());
    return confirmedSample(samples) ?? median(samples);
  };
}

/** The last memory sample, if an earlier sample is close to it. */
function confirmedSample(samples: readonly number[]): number | undefined {
  const [last = 0, ...earlier] = samples.toReversed();
  return earlier.some((bytes) => Math.abs(bytes - last) <= AGREEMENT_BYTES + 0.02 * last) ? last : undefined;
}

function callTimer({ step }: Work, watched: (work: () => void) => void): () => number {
  let position = 0;
  let batch = 1;
  const runBatch = () => {
    for (let i = 0; i < batch; i++) step(position++);
  };
  const time = (ms: number) => {
    const bench = new Bench({ time: ms, iterations: 1, warmup: false, throws: true, ...CLOCK });
    const result = bench.add('batch', () => watched(runBatch), { async: false }).runSync()[0]?.result;
    if (result?.state !== 'completed') throw new Error('a benchmark did not complete');
    const callMs = result.latency.p50 / batch;
    batch = Math.ceil(BATCH_MS / Math.max(callMs, 1e-5));
    return callMs;
  };
  let isCold = time(SAMPLE_MS) < WARM_UP_MS;
  for (let round = 0; isCold && round < MAX_WARM_UPS; round++)
    isCold = time(WARM_UP_MS) < SHORT_CALL_MS && position < WARM_UP_CALLS;
  return () => time(SAMPLE_MS);
}

let collectGarbage: ((options?: { type: 'minor' }) => void) | undefined;

function usedBytes(): number {
  if (collectGarbage === undefined) setFlagsFromString('--expose-gc');
  collectGarbage ??= runInNewContext('gc');
  collectGarbage?.();
  // The memory of typed arrays is freed one collection late. A minor one does that, at a fraction of the time.
  collectGarbage?.({ type: 'minor' });
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return heapUsed + arrayBuffers;
}

/**
 * Measures the memory that is freed when the result of `build` is dropped. Unlike heap growth, this leaves out compiled
 * code.
 */
function heldBytes(build: () => unknown): number {
  const holder: unknown[] = [];
  // Building in a separate function leaves no reference to the result in this stack frame.
  const fill = () => holder.push(build());
  fill();
  const bytes = usedBytes();
  holder.length = 0;
  return Math.max(0, bytes - usedBytes());
}
