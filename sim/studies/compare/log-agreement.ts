import { propertiesOf } from '../../base/collections.ts';
import { isUserError } from '../../base/errors.ts';
import { withScratchFolder } from '../../base/files.ts';
import type { BatchPlan } from '../../experiment/runner/batch-plan.ts';
import { runBatch } from '../../experiment/runner/run-batch.ts';
import { isAtOrBelow, type Override, overrides } from '../../experiment/scenario/file/override.ts';
import { valueAt } from '../../experiment/scenario/file/set-path.ts';
import { loadScenario, resolveVariant } from '../../experiment/scenario/load.ts';
import { trafficOf } from '../../experiment/trial.ts';
import { readComparisonWithRecords } from '../../record/comparison-file.ts';
import type { LogLatencyComparison, RunRecord } from '../../record/schema.ts';
import type { TraceSpec } from '../../traffic/schema.ts';
import { fitHardware } from './hardware-fit.ts';
import { compareLoggedLatencies, hasLatencyMismatch, MAX_LATENCY_RATIO, MIN_SAMPLES } from './log-agreement-times.ts';

/** The log is replayed for long enough to answer this many gets, but between MIN_REPLAY_MS and MAX_REPLAY_MS. */
const WANTED_GETS = 5 * MIN_SAMPLES;
const MAX_REPLAY_MS = 600_000;
/** A shorter replay would end before queues have formed. */
const MIN_REPLAY_MS = 3_000;
const WARMUP_MS = 1_000;

/** Data nodes count as overloaded above this utilisation. */
const OVERLOAD_UTILISATION = 0.9;

/** The variant to compare with the log, and the options for running its trials. */
interface Subject extends Pick<BatchPlan, 'root' | 'reference' | 'loaded' | 'jobs' | 'cache' | 'callLimitMs'> {
  readonly variant: string;
}

/**
 * Compares the latencies in a recorded log with simulated ones. The scenario itself may play the log faster and with
 * faults, so the variant runs once more at the log's own pace and without faults. If the latencies are too far apart,
 * other hardware settings are tried.
 *
 * @param onNote - Receives a progress note, and the reason if the comparison fails.
 * @returns undefined if the traffic is not a log with latencies, or the log has too few of them
 */
export async function validateAgainstLog(
  subject: Subject,
  onNote: (text: string) => void,
  interrupt: AbortSignal,
): Promise<LogLatencyComparison | undefined> {
  try {
    return await compareWithLog(subject, onNote, interrupt);
  } catch (error) {
    if (!isUserError(error)) throw error;
    onNote(`the times in the log can't be compared with simulated ones: ${error.message}`);
    return undefined;
  }
}

async function compareWithLog(
  subject: Subject,
  onNote: (text: string) => void,
  interrupt: AbortSignal,
): Promise<LogLatencyComparison | undefined> {
  const { root, loaded, variant } = subject;
  const resolved = resolveVariant(loaded, variant);
  const { traffic, cluster } = resolved.scenario;
  if (!('trace' in traffic)) return undefined;
  const plan = await trafficOf(root, resolved, 1);
  const { replay } = plan;
  const gets = plan.logged(0)?.answers.find(({ op }) => op === 'get')?.tookMs.length ?? 0;
  if (replay === undefined || gets < MIN_SAMPLES) return undefined;
  onNote('comparing simulated latencies with those in the log');
  const enoughMs = Math.min(MAX_REPLAY_MS, Math.max(MIN_REPLAY_MS, (WANTED_GETS * replay.lengthMs) / gets));
  const duration = Math.floor(Math.min(enoughMs, replay.lengthMs));
  const warmup = Math.min(WARMUP_MS, Math.floor(duration / 10));
  const sets = settingsForLoggedPace(loaded, { ...traffic, from: replay.fromMs, duration }, warmup);
  const compare = ({ scenario, operations }: RunRecord) => compareLoggedLatencies(scenario.logged, operations);
  const record = await runOnce(subject, sets, interrupt);
  const { logged } = record.scenario;
  const times = compare(record);
  if (logged === undefined || times.length === 0) return undefined;
  const attempt = async (set: Override) => compare(await runOnce(subject, [...sets, set], interrupt));
  const requests = record.operations[0]?.requests ?? 0;
  return {
    variant,
    command: record.command,
    playedMs: duration,
    covers: logged.covers,
    perSecond: Number(((1_000 * requests) / (duration - warmup)).toPrecision(3)),
    factor: MAX_LATENCY_RATIO,
    times,
    remedies: hasLatencyMismatch(times) && !isOverloaded(record) ? await fitHardware(cluster, times, attempt) : [],
  };
}

/** If the cluster has too few nodes for the log's load, no disk or network setting can match the logged latencies. */
function isOverloaded({ nodes }: RunRecord): boolean {
  const busy = nodes.filter(({ role }) => role === 'data').flatMap(({ series }) => series.utilisation);
  return busy.reduce((sum, share) => sum + share, 0) > OVERLOAD_UTILISATION * busy.length;
}

/** Settings that replay the same part of the log at its recorded pace, without faults. */
function settingsForLoggedPace(
  { overrides: sets, raw }: Subject['loaded'],
  { rate, until, timeScale, loops, ...traffic }: TraceSpec,
  warmup: number,
): readonly Override[] {
  const slowed = { traffic, faults: [], duration: traffic.duration, warmup };
  // Variants' overrides of faults are dropped, since the faults that they refer to are removed.
  const variants = Object.keys(propertiesOf(valueAt(raw, 'variants'))).flatMap((name): Override[] => {
    const path = `variants.${name}.set`;
    const own = Object.entries(propertiesOf(valueAt(raw, path)));
    const kept = own.filter(([path]) => !isAtOrBelow({ path }, 'faults'));
    return kept.length < own.length ? [{ path, value: Object.fromEntries(kept), origin: 'study' }] : [];
  });
  return [
    ...sets.filter((set) => !isAtOrBelow(set, ...Object.keys(slowed))),
    ...variants,
    ...overrides('study', slowed),
  ];
}

async function runOnce(
  { variant, ...subject }: Subject,
  sets: readonly Override[],
  interrupt: AbortSignal,
): Promise<RunRecord> {
  const loaded = await loadScenario(subject.root, subject.reference, sets);
  return withScratchFolder('log', async (outDir) => {
    const plan = { ...subject, loaded, variants: [variant], seeds: [1], outDir, inspectPort: undefined };
    const { folder } = await runBatch(plan, { onStart: () => {}, onTrial: () => {} }, interrupt);
    const [record] = (await readComparisonWithRecords(folder)).records;
    if (record === undefined) throw new Error(`${variant}: its trial left no record`);
    return record;
  });
}
