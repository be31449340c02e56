import type { Hotspot, Overload, RunRecord } from '../../sim/record/schema.ts';

const BUCKET_MS = 100;

/** A record whose data nodes are idle, but for these episodes. The nodes that they name are added. */
export function withHeat(record: RunRecord, parts: Partial<RunRecord>): RunRecord {
  const { hotspots = [], uneven = [], overloads = [], scenario = record.scenario } = parts;
  const episodes = [...hotspots, ...uneven].filter(({ subject }) => subject === 'node');
  const count = Math.ceil(scenario.durationMs / BUCKET_MS);
  const [model] = record.nodes.filter(({ role }) => role === 'data');
  const busyAt = (id: string, ms: number) => {
    const covers = ({ startMs, endMs }: Hotspot | Overload) => startMs <= ms && ms < (endMs ?? Infinity);
    const own = episodes.find((each) => each.id === id && covers(each));
    return own ? (own.busy?.share ?? 1) : (overloads.find(covers)?.busyShare ?? 0.1);
  };
  const ids = new Set([...episodes.map(({ id }) => id), ...Array.from({ length: 9 }, (_, i) => `data-${i + 1}`)]);
  const all = (value: number) => Array<number>(count).fill(value);
  const nodes = [...ids].flatMap((id) => {
    const utilisation = Array.from({ length: count }, (_, i) => busyAt(id, i * BUCKET_MS));
    return model ? { ...model, id, series: { ...model.series, utilisation, queueMean: all(1), state: all(1) } } : [];
  });
  return { ...record, hotspots, ...parts, buckets: { widthMs: BUCKET_MS, count }, nodes };
}
