import type { z } from 'zod';
import type { ClusterMap } from '../../algorithms/cluster-map.ts';
import type { NodeId } from '../../host.ts';
import type { CheckResult, Figure, RunRecord } from '../../record/schema.ts';
import type { StoreEvent } from '../../store/events.ts';
import type { LayerContext, Middleware } from '../../store/gateway/middleware.ts';
import type { TraceRecord } from '../../traffic/readers/format.ts';

/** The contracts of custom figures, checks, gateway layers and log formats. `custom/` loads and enforces them. */

/**
 * The fields that custom figures, checks and layers share.
 *
 * @example `const part: CustomPart<unknown, TrialContext, EventObserver> = { name: 'mine', create: () => ({}) }`
 */
export interface CustomPart<Options, Context, Instance> {
  /** The part's name: letters, digits and hyphens. */
  readonly name: string;
  /**
   * Validates the options that a scenario passes as `{ name: './file.ts', options: { … } }`. Without it, none are
   * accepted.
   */
  readonly options?: z.ZodType<Options>;
  /** Builds an instance. Keep all state inside this function, since trials share the module. */
  create(context: Context, options: Options): Instance;
}

/**
 * The trial as a figure or check sees it.
 *
 * @example `const measuredMs = (trial: TrialContext) => trial.durationMs - trial.warmupMs`
 */
export interface TrialContext {
  readonly warmupMs: number;
  readonly durationMs: number;
  /** The newest cluster map. */
  map(): ClusterMap;
}

/**
 * Receives the store's events during a trial.
 *
 * @example `const collect = (kinds: Set<string>): EventObserver => ({ onEvent: (event) => kinds.add(event.kind) })`
 */
export interface EventObserver {
  /** Gets events in order, read-only. `node` reported the event; `nowMs` is the scenario's time. */
  onEvent?(event: StoreEvent, node: NodeId, nowMs: number): void;
}

/**
 * A custom figure during one trial.
 *
 * @example `const episodes: FigureObserver = { value: (record) => record.hotspots.length }`
 */
export interface FigureObserver extends EventObserver {
  /** Called once, with the finished record. Null if the trial gave no sample. */
  value(record: RunRecord): number | null;
}

/**
 * A number for each trial, listed in a scenario's `figures`. It sees the events between warm-up and end; an operation
 * counts if it was called in that time.
 *
 * @example
 * ```ts
 * export default {
 *   name: 'hotspotEpisodes',
 *   label: 'Hotspot episodes',
 *   unit: 'count',
 *   better: 'lower',
 *   create: () => ({ value: (record) => record.hotspots.length }),
 * } satisfies CustomFigure;
 * ```
 */
export interface CustomFigure<Options = unknown>
  extends CustomPart<Options, TrialContext, FigureObserver>,
    Pick<Figure, 'label' | 'unit' | 'better'> {}

/**
 * The trial as a custom check sees it. A check that calls neither `pass` nor `fail` is reported as not judged.
 *
 * @example `const judge = (ms: number, { pass, fail }: CheckContext) => (ms < 500 ? pass() : fail('too slow'))`
 */
export interface CheckContext extends TrialContext {
  pass(): void;
  /** Reports a violation. The time, node and key of the current event are added to the message. */
  fail(message: string): void;
}

/**
 * A custom check during one trial.
 *
 * @example `const create = ({ pass }: CheckContext): CheckObserver => ({ finish: () => pass() })`
 */
export interface CheckObserver extends EventObserver {
  /** Called once, with the finished record and its custom figures. */
  finish?(record: RunRecord): void;
}

/**
 * An invariant, listed in a scenario's `checks.custom`. It sees the events from time 0 until the cluster has settled
 * after the end.
 *
 * @example
 * ```ts
 * export default {
 *   name: 'no-hotspot',
 *   statement: 'No hotspot forms.',
 *   create: ({ pass, fail }) => ({
 *     finish: ({ hotspots }) => (hotspots.length === 0 ? pass() : fail(`${hotspots.length} hotspots`)),
 *   }),
 * } satisfies CustomCheck;
 * ```
 */
export interface CustomCheck<Options = unknown> extends CustomPart<Options, CheckContext, CheckObserver> {
  /** The invariant, in one sentence. */
  readonly statement: string;
  /** `correctness` (wrong answers, the default) or `liveness` (right answers that come too late). */
  readonly kind?: CheckResult['kind'];
}

/**
 * A layer of the gateways, listed in `cluster.settings.gateway.middleware`. It is created at each start of a gateway,
 * and has at least one method of {@link Middleware}.
 *
 * @example
 * ```ts
 * export default {
 *   name: 'local-reads',
 *   create: ({ zone }) => ({ director: (_context, replicas) => replicas.filter((replica) => replica.zone === zone) }),
 * } satisfies CustomLayer;
 * ```
 */
export type CustomLayer<Options = unknown> = CustomPart<Options, LayerContext, Partial<Omit<Middleware, 'name'>>>;

/**
 * The format of a text log, named by its path in `traffic.format` or `--format`.
 *
 * @example
 * ```ts
 * export default {
 *   name: 'time-and-key',
 *   create: () => ({
 *     parse(line) {
 *       const [time, key = ''] = line.split(' ');
 *       return [{ timeMs: Number(time), op: 'get', key }];
 *     },
 *   }),
 * } satisfies CustomLogFormat;
 * ```
 */
export interface CustomLogFormat {
  readonly name: string;
  /** Resolution of the times, 1000 for whole seconds: requests of one time are spread over it. 0 by default. */
  readonly gridMs?: number;
  /** Whether times count from 1970, so that `--from` takes times of day. False by default. */
  readonly hasEpoch?: boolean;
  /** Size of objects without a logged size; 64 KiB by default. */
  readonly unknownSizeBytes?: number;
  /** Builds a parser. It is called once for each pass over a file. */
  create(): {
    /** The requests of a line; none for a header or a comment. Throws if the line is malformed. */
    parse(line: string): readonly TraceRecord[];
  };
}
