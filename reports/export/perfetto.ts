import type { RunRecord } from '../../sim/record/schema.ts';
import { nodeStateSpans } from '../charts/data/node-states.ts';
import { viewOf } from '../run/view.ts';

/** An event of the Trace Event Format, which Perfetto and Chrome's tracing open. Times are µs. */
interface TraceEvent {
  readonly ph: 'M' | 'C' | 'b' | 'e' | 'i';
  readonly pid: number;
  readonly name: string;
  readonly ts?: number;
  readonly cat?: string;
  readonly id?: number;
  readonly s?: 'p';
  readonly args?: Readonly<Record<string, unknown>>;
}

/** The process id of the track for the whole cluster. The nodes get the following ids. */
const CLUSTER_PID = 1;

/**
 * Converts one run to a Perfetto trace. Each node gets a track with its load counters, its states and the moves that it
 * receives. Sampled requests, hotspots, faults and reduced redundancy become spans. A long run's trace is on the
 * run's clock, with the window at its place.
 *
 * @see https://docs.google.com/document/d/1CvAClvFfyA5R-PhYUmn5OOQtYMH4h6I0nSsKchNAySU (Trace Event Format)
 */
export function perfettoTrace(record: RunRecord): { traceEvents: TraceEvent[]; displayTimeUnit: 'ms' } {
  const pids = new Map(record.nodes.map(({ id }, i) => [id, CLUSTER_PID + 1 + i]));
  const endMs = record.scenario.durationMs;
  const { measured, script } = viewOf(record);
  const zeroMs = measured.atMs;
  const events: TraceEvent[] = [];
  const timeOf = (bucket: number) => zeroMs + bucket * record.buckets.widthMs;
  let spans = 0;
  const track = (pid: number, name: string): void => {
    events.push({ ph: 'M', pid, name: 'process_name', args: { name } });
    events.push({ ph: 'M', pid, name: 'process_sort_index', args: { sort_index: pid } });
  };
  /** Adds a time span as a pair of asynchronous events, because spans of one category may overlap. */
  const span = (pid: number, cat: string, name: string, fromMs: number, toMs: number | null, args: object): void => {
    const id = ++spans;
    events.push({ ph: 'b', pid, cat, id, name, ts: toMicroseconds(zeroMs + fromMs), args: { ...args } });
    events.push({ ph: 'e', pid, cat, id, name, ts: toMicroseconds(zeroMs + Math.max(fromMs, toMs ?? endMs)) });
  };
  const moment = (name: string, atMs: number, args: object): void => {
    events.push({ ph: 'i', pid: CLUSTER_PID, name, ts: toMicroseconds(atMs), s: 'p', args: { ...args } });
  };

  track(CLUSTER_PID, `${record.scenario.name}, ${record.variant.name}, seed ${record.seed}`);
  if (!measured.isWhole) span(CLUSTER_PID, 'window', 'measured window', 0, endMs, {});
  for (const { startMs, line } of measured.isWhole ? [] : script) moment(line, startMs, {});
  for (const { line, startMs, endMs: toMs, effects } of record.faults)
    span(CLUSTER_PID, 'fault', line, startMs, toMs, { effects });
  for (const { level, startMs, endMs: toMs, peakPartitions } of record.durability.spans)
    span(CLUSTER_PID, 'redundancy', level, startMs, toMs, { peakPartitions });
  for (const { atMs, epoch, why } of record.epochs) moment(`epoch ${epoch}`, atMs, { why });
  for (const { atMs, by, subject, chose, why, rejected } of record.decisions.entries)
    moment(`${by}: ${chose}`, atMs, { subject, why, rejected });
  for (const { op, series } of record.operations)
    for (const quantile of ['p50Ms', 'p99Ms'] as const)
      events.push(...counterEvents(CLUSTER_PID, `${op} ${quantile}`, series[quantile], timeOf));

  for (const node of record.nodes) {
    const pid = pids.get(node.id) ?? CLUSTER_PID;
    track(pid, `${node.id} (${node.zone})`);
    for (const metric of ['utilisation', 'queueMean', 'requests', 'storedBytes'] as const)
      events.push(...counterEvents(pid, metric, node.series[metric], timeOf));
    for (const { state, from, to } of nodeStateSpans([node], { count: record.buckets.count, merged: 1 }))
      span(pid, 'state', state, from * record.buckets.widthMs, to * record.buckets.widthMs, {});
  }
  for (const { subject, id, startMs, endMs: toMs, peakFactor, keys } of record.hotspots)
    span(pids.get(id) ?? CLUSTER_PID, 'hotspot', `hot ${subject} ${id}`, startMs, toMs, { peakFactor, keys });
  for (const { from, to, cause, partition, startMs, endMs: toMs, ...rest } of record.ledger.entries)
    span(pids.get(to) ?? CLUSTER_PID, 'move', `${cause}: partition ${partition} from ${from}`, startMs, toMs, rest);
  for (const { op, key, atMs, latencyMs, status, spans: steps } of record.requests?.entries ?? []) {
    const request = `${op} ${key}`;
    span(CLUSTER_PID, 'request', request, atMs, atMs + latencyMs, { status });
    for (const { node, what, fromMs, toMs, outcome } of steps)
      span(pids.get(node) ?? CLUSTER_PID, 'request', what, atMs + fromMs, atMs + (toMs ?? latencyMs), {
        request,
        outcome,
      });
  }
  return { traceEvents: events, displayTimeUnit: 'ms' };
}

function toMicroseconds(ms: number): number {
  return Math.round(ms * 1000);
}

/**
 * A counter event wherever a series changes. A bucket without a sample has no event, since counters cannot show gaps.
 */
function counterEvents(
  pid: number,
  name: string,
  series: readonly (number | null)[],
  timeOf: (bucket: number) => number,
): TraceEvent[] {
  return series.flatMap((value, i) =>
    value === null || value === series[i - 1]
      ? []
      : [{ ph: 'C', pid, name, ts: toMicroseconds(timeOf(i)), args: { value } }],
  );
}
