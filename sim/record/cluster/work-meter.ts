import { itemAt } from '../../collections.ts';
import { exactOrAbsent } from '../figure-value.ts';
import { type Figure, type RunRecord, WORK_COUNTS } from '../schema.ts';
import type { GaugeSource } from './gauges.ts';
import type { NodeInfo } from './node-table.ts';

/** Counts the work of each role from the end of warm-up to the end of the traffic, and the operations that end then. */
export class WorkMeter {
  readonly #nodes: readonly NodeInfo[];
  readonly #gauges: GaugeSource;
  readonly #readingTimesMs: readonly number[];
  /** For each of those times that has passed, the totals in the order of {@link WORK_COUNTS}. */
  readonly #readings: (readonly number[])[] = [];
  #operations = 0;

  constructor({ warmupMs, durationMs }: RunRecord['scenario'], nodes: readonly NodeInfo[], gauges: GaugeSource) {
    this.#nodes = nodes;
    this.#gauges = gauges;
    this.#readingTimesMs = gauges.work === undefined ? [] : [warmupMs, durationMs];
  }

  get nextReadingMs(): number {
    return this.#readingTimesMs[this.#readings.length] ?? Number.POSITIVE_INFINITY;
  }

  read(): void {
    const nodes = this.#nodes.map(({ id, role }) => ({ role, work: this.#gauges.work?.(id) }));
    this.#readings.push(
      WORK_COUNTS.map(({ role, counter }) =>
        nodes.filter((node) => node.role === role).reduce((sum, { work }) => sum + (work?.[counter] ?? 0), 0),
      ),
    );
  }

  countOperation(): void {
    if (this.#readings.length === 1) this.#operations++;
  }

  figures(): Record<string, Figure> {
    const [first, last] = this.#readings;
    if (first === undefined || last === undefined) return {};
    return Object.fromEntries(
      WORK_COUNTS.map(({ name, about }, i) => {
        const total = itemAt(last, i) - itemAt(first, i);
        const value = this.#operations === 0 ? null : total / this.#operations;
        return [name, { ...about, ...exactOrAbsent(value, 'no operation ended during the traffic') }];
      }),
    );
  }
}
