import { setUnlessZero, type TimeBuckets } from '../buckets.ts';
import type { ResourceRecord } from '../schema.ts';
import type { GaugeSource, LinkGauge } from './gauges.ts';
import type { NodeSeries } from './node-series.ts';
import type { NodeInfo } from './node-table.ts';

/** A resource that never reaches this utilisation is left out of the record, to keep the record small. */
const MIN_RECORDED_BUSY = 0.01;

type Series = Omit<ResourceRecord, 'owners'>;

interface WatchedLink {
  readonly series: Series;
  readonly gauge: LinkGauge;
  lastBusyMs: number;
}

/** The utilisation of every processor, disk, link and uplink. A link that nodes share is recorded once. */
export class ResourceSeries {
  readonly #nodes: readonly NodeSeries[];
  readonly #links: WatchedLink[] = [];
  #lastMs = 0;

  constructor(nodes: readonly NodeSeries[], gauges: GaugeSource, buckets: TimeBuckets) {
    this.#nodes = nodes;
    const infos = nodes.map(({ info }) => info);
    for (const resource of ['link', 'uplink'] as const)
      for (const direction of ['out', 'in'] as const)
        for (const [gauge, [first, ...others]] of Map.groupBy(infos, ({ id }) =>
          gauges.link?.(id, resource, direction),
        )) {
          if (gauge === undefined || first === undefined) continue;
          const series = { ...ownedBy(resource, first, others), direction, utilisation: buckets.zeros() };
          this.#links.push({ series, gauge, lastBusyMs: gauge.busyMs });
        }
  }

  closeBucket(index: number, nowMs: number): void {
    for (const link of this.#links) {
      const { busyMs } = link.gauge;
      const share = Math.min(1, Math.max(0, busyMs - link.lastBusyMs) / (nowMs - this.#lastMs));
      setUnlessZero(link.series.utilisation, index, share);
      link.lastBusyMs = busyMs;
    }
    this.#lastMs = nowMs;
  }

  toRecords(): ResourceRecord[] {
    const own = (['cpu', 'disk'] as const).flatMap((resource) =>
      this.#nodes.map(
        ({ info, busy, isMostlySyncing }): Series => ({
          ...ownedBy(resource, info),
          ...(resource === 'disk' && isMostlySyncing && { isMostlySyncing }),
          utilisation: busy[resource],
        }),
      ),
    );
    const all = [...own, ...this.#links.map(({ series }) => series)];
    const pools = Map.groupBy(all, ({ resource, role, direction }) => `${resource} ${role} ${direction}`);
    return [...pools.values()].flatMap((pool) =>
      pool
        .filter(({ utilisation }) => utilisation.some((share) => share >= MIN_RECORDED_BUSY))
        .map((series) => ({
          ...series,
          owners: pool.length,
          utilisation: series.utilisation.map((share) => Math.round(1_000 * share) / 1_000),
        })),
    );
  }
}

function ownedBy(resource: Series['resource'], first: NodeInfo, others: readonly NodeInfo[] = []) {
  const { id, name = id, host = name, zone, rack, role } = first;
  const isOfOneRole = resource !== 'uplink' && others.every((other) => other.role === role);
  return {
    resource,
    owner: { cpu: name, disk: name, link: host, uplink: `${zone}/${rack}` }[resource],
    role: isOfOneRole ? role : null,
    nodes: [id, ...others.map((other) => other.id)],
  };
}
