import { completed, parseOptions } from '../../algorithms/algorithm.ts';
import type { ClusterMap } from '../../algorithms/cluster-map.ts';
import { ViolationTally, type Witness } from '../../check/check.ts';
import type { NodeId } from '../../host.ts';
import { roundNullable } from '../../record/round.ts';
import type { CheckResult, Figure, RunRecord } from '../../record/schema.ts';
import type { StoreEvent } from '../../store/events.ts';
import type { CustomCheck, CustomFigure, TrialContext } from '../schema/custom-parts.ts';
import type { TrialScenario } from '../schema/scenario-schema.ts';
import { formatReturnedValue, PluginCallGuard } from './call-guard.ts';
import { type DeterministicGlobals, globalsSeededBy } from './deterministic-globals.ts';

interface Measure<Result> {
  readonly name: string;
  onEvent(event: StoreEvent, node: NodeId, nowMs: number): void;
  finish(record: RunRecord): Result;
}

/**
 * Runs the custom figures and checks of one trial. They get frozen copies, so they can't change the trial or its
 * record.
 */
export class CustomFiguresAndChecks {
  readonly #context: TrialContext;
  readonly #figures: readonly Measure<Figure>[];
  readonly #checks: readonly Measure<CheckResult>[];
  #map: ClusterMap;
  /** The time of the latest event. */
  #nowMs = 0;

  constructor({ figures = [], checks: { custom = [] }, warmup, duration }: TrialScenario, map: ClusterMap) {
    this.#map = map;
    this.#context = Object.freeze({ warmupMs: warmup, durationMs: duration, map: () => frozenMap(this.#map) });
    const globals = () =>
      globalsSeededBy(
        () => 'measure',
        () => this.#nowMs,
      );
    this.#figures = figures.map(({ name, options }) =>
      startFigure(definitionOf(name), options, this.#context, globals()),
    );
    this.#checks = custom.map(({ name, options }) => startCheck(definitionOf(name), options, this.#context, globals()));
  }

  onEvent(node: NodeId, event: StoreEvent, nowMs: number): void {
    this.#nowMs = nowMs;
    if (event.kind === 'epoch') this.#map = event.map;
    const copy = frozenCopy(event);
    for (const check of this.#checks) check.onEvent(copy, node, nowMs);
    // An operation counts by its start time, as in the recorder. Otherwise the slowest operations would be left out.
    const atMs = event.kind === 'operation' ? nowMs - event.latencyMs : nowMs;
    if (atMs < this.#context.warmupMs || atMs >= this.#context.durationMs) return;
    for (const figure of this.#figures) figure.onEvent(copy, node, nowMs);
  }

  /** Adds the custom figures and the custom checks' verdicts to a record. */
  addTo(record: RunRecord): RunRecord {
    const copy = frozenCopy(record);
    const custom = Object.fromEntries(this.#figures.map((figure) => [figure.name, figure.finish(copy)]));
    // Custom figures come first, and replace built-in ones of the same name.
    const figures = { ...custom, ...record.figures, ...custom };
    const measured = Object.freeze({ ...copy, figures: frozenCopy(figures) });
    return { ...record, figures, checks: [...record.checks, ...this.#checks.map((check) => check.finish(measured))] };
  }
}

function definitionOf<Definition>(choice: string | Definition): Definition {
  if (typeof choice === 'string') throw new Error(`${choice} was not loaded with its scenario`);
  return choice;
}

function startFigure(
  definition: CustomFigure,
  written: unknown,
  context: TrialContext,
  globals: DeterministicGlobals,
): Measure<Figure> {
  const { name, label, unit, better } = definition;
  const guard = new PluginCallGuard('figure', name, globals);
  const options = parseOptions('figure', completed(definition), written);
  const inner = guard.create(() => definition.create(context, options), ['value']);
  return {
    name,
    onEvent: (event, node, nowMs) => guard.run('onEvent', () => inner.onEvent?.(event, node, nowMs)),
    finish(record) {
      const value = guard.run('value', () => inner.value(record));
      if (value === null || Number.isFinite(value))
        return { label, unit, better, value: roundNullable(value), isCustom: true };
      throw guard.failure(
        'value',
        `returned ${formatReturnedValue(value)}; accepted: a finite number, or null without a sample`,
      );
    },
  };
}

const AT_THE_END: Witness = { timeMs: null, event: 'run' };

function startCheck(
  definition: CustomCheck,
  written: unknown,
  context: TrialContext,
  globals: DeterministicGlobals,
): Measure<CheckResult> {
  const { name, statement, kind = 'correctness' } = definition;
  const guard = new PluginCallGuard('check', name, globals);
  const tally = new ViolationTally({ id: name, statement, kind });
  let witness = AT_THE_END;
  const pass = () => tally.pass();
  const fail = (message: string) => tally.fail(String(message), witness);
  const options = parseOptions('check', completed(definition), written);
  const inner = guard.createAny(() => definition.create({ ...context, pass, fail }, options), ['onEvent', 'finish']);
  return {
    name,
    onEvent(event, node, timeMs) {
      witness = { timeMs, node, key: 'key' in event ? event.key : undefined, event: event.kind };
      guard.run('onEvent', () => inner.onEvent?.(event, node, timeMs));
    },
    finish(record) {
      witness = AT_THE_END;
      guard.run('finish', () => inner.finish?.(record));
      return tally.result('', 'it called neither pass nor fail');
    },
  };
}

/** Caches frozen copies of cluster maps, which are large, never change, and are reported by every node. */
const frozenMaps = new WeakMap<ClusterMap, ClusterMap>();

function frozenMap(map: ClusterMap): ClusterMap {
  const copy = frozenMaps.get(map) ?? frozenCopy(map);
  frozenMaps.set(map, copy);
  return copy;
}

function frozenCopy<Value>(value: Value): Value;
function frozenCopy(value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return Object.freeze(value.map(frozenCopy));
  const copy: Record<string, unknown> = { ...value };
  for (const [key, part] of Object.entries(value))
    if (typeof part === 'object') copy[key] = key === 'map' ? frozenMap(part) : frozenCopy(part);
  return Object.freeze(copy);
}
