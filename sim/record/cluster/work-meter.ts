import { itemAt } from '../../base/collections.ts';
import { exactOrAbsent, toStoredFigure } from '../figure-value.ts';
import { FIGURES, type Figure, IO_PER_OP_FIGURES, type RunRecord } from '../schema.ts';
import type { GaugeSource } from './gauges.ts';
import type { NodeInfo } from './node-table.ts';

/** Gateways exchange bodies only with data nodes in their own calls, since clients call them. */
const BETWEEN_ZONES = {
  name: 'bytesBetweenZonesPerOp',
  role: 'gateway',
  counter: 'bodyBytesBetweenZones',
  about: FIGURES.bytesBetweenZonesPerOp,
} as const;

/**
 * Measures each role's network and disk work per client operation, from the end of warm-up to the end of the traffic.
 */
export class IoPerOperationMeter {
  readonly #nodes: readonly NodeInfo[];
  readonly #gauges: GaugeSource;
  readonly #snapshotTimesMs: readonly number[];
  readonly #counted: readonly ((typeof IO_PER_OP_FIGURES)[number] | typeof BETWEEN_ZONES)[];
  /** The counter totals at each snapshot time that has passed, in the order of `#counted`. */
  readonly #snapshots: (readonly number[])[] = [];
  #operations = 0;

  constructor(
    { warmupMs, durationMs }: RunRecord['scenario'],
    nodes: readonly NodeInfo[],
    gauges: GaugeSource,
    measuresZones = false,
  ) {
    this.#counted = [...(measuresZones ? [BETWEEN_ZONES] : []), ...IO_PER_OP_FIGURES];
    this.#nodes = nodes;
    this.#gauges = gauges;
    this.#snapshotTimesMs = gauges.work === undefined ? [] : [warmupMs, durationMs];
  }

  get nextSnapshotMs(): number {
    return this.#snapshotTimesMs[this.#snapshots.length] ?? Number.POSITIVE_INFINITY;
  }

  read(): void {
    const nodes = this.#nodes.map(({ id, role }) => ({ role, work: this.#gauges.work?.(id) }));
    this.#snapshots.push(
      this.#counted.map(({ role, counter }) =>
        nodes.filter((node) => node.role === role).reduce((sum, { work }) => sum + (work?.[counter] ?? 0), 0),
      ),
    );
  }

  countOperation(): void {
    if (this.#snapshots.length === 1) this.#operations++;
  }

  figures(): Record<string, Figure> {
    const [first, last] = this.#snapshots;
    if (first === undefined || last === undefined) return {};
    return Object.fromEntries(
      this.#counted.map(({ name, about }, i) => {
        const total = itemAt(last, i) - itemAt(first, i);
        const value = this.#operations === 0 ? null : total / this.#operations;
        return [name, toStoredFigure(about, exactOrAbsent(value, 'no operation ended during the traffic'))];
      }),
    );
  }
}
