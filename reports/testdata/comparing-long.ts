import { mapValues } from '../../sim/base/collections.ts';
import { definitionOf, type Hardware, type MoveCause, type RunRecord } from '../../sim/record/schema.ts';
import { comparing, type Values } from './comparing.ts';
import { MODELLED_DAY } from './modelled-day.ts';

/** A comparison of long runs with these figures alone. Its variants differ in one setting, and move for one cause. */
export function comparingLong(setting: string, cause: MoveCause, measured: Record<string, Values>, own: string[] = []) {
  const { comparison, records } = comparing(measured, { own });
  const move = { cause, partition: 0, from: 'data-2', to: 'data-1', bytes: 1, startMs: 0, endMs: 1, isDone: true };
  const longRun = { ...MODELLED_DAY, load: undefined, moves: { entries: [move], omitted: 0 } };
  return {
    comparison,
    records: records.map((record) => ({
      ...record,
      longRun,
      variant: { ...record.variant, settings: { [`cluster.${setting}`]: record.variant.name } },
      figures: mapValues(record.figures, ({ value }, name) => {
        const { label = name, unit = 'ms', better = 'lower' } = definitionOf(name);
        return { label, unit, better, value };
      }),
    })),
  };
}

const HARDWARE = {
  dataNodes: 6,
  gateways: 1,
  metadataMembers: 1,
  diskBytes: 4e12,
  diskBytesPerS: 255e6,
  diskAccessesPerS: 87,
  cacheBytes: 0,
  clientCacheBytes: 0,
  cores: 2,
  gatewayCores: 4,
  gatewayCpuSpeed: 1,
  metadataCores: 8,
  metadataCpuSpeed: 1,
  metadataDiskBytesPerS: 1e9,
  metadataSyncsPerS: 5_000,
  linkBytesPerS: 1.25e9,
};

/** By variant: how it differs from six nodes with three copies. */
export type Outlays = Readonly<
  Record<string, Partial<typeof HARDWARE> & Partial<Record<'copies' | 'zones' | 'largestDisk', number>>>
>;

/** The same comparison on the given hardware, and under these objectives. */
export function withOutlays(
  { comparison, records }: ReturnType<typeof comparing>,
  outlays: Outlays,
  slo: RunRecord['scenario']['slo'] = [],
) {
  const change = (record: RunRecord): RunRecord => {
    const { copies = 3, zones = 3, largestDisk, ...own } = outlays[record.variant.name] ?? {};
    const amounts = { ...HARDWARE, ...own };
    const each = (amount: number): [number, number][] => [[amount, amounts.dataNodes]];
    const hardware: Hardware = {
      ...amounts,
      diskBytes: largestDisk
        ? [
            [largestDisk, 1],
            [amounts.diskBytes, amounts.dataNodes - 1],
          ]
        : each(amounts.diskBytes),
      diskBytesPerS: each(amounts.diskBytesPerS),
      diskAccessesPerS: each(amounts.diskAccessesPerS),
      diskSyncsPerS: each(500),
      cacheBytes: each(amounts.cacheBytes),
      cores: each(amounts.cores),
      cpuSpeed: each(1),
    };
    const setup = { dataNodes: hardware.dataNodes, requestsPerS: 50, users: 0, disks: [], defaults: {}, hardware };
    const [node] = record.nodes.filter(({ role }) => role === 'data');
    const nodes = node
      ? Array.from({ length: zones }, (_, i) => ({ ...node, id: `data-${i + 1}`, zone: `z${i}` }))
      : [];
    return { ...record, nodes, scenario: { ...record.scenario, replication: copies, setup, slo } };
  };
  return { comparison, records: records.map(change) };
}
