import { z } from 'zod';
import { formatExactMs } from '../../base/units.ts';
import type { NodeId, RandomStream } from '../../host.ts';
import { readableIssues } from '../../input/readable-issues.ts';
import type { EventHandler } from '../kernel/kernel.ts';
import type { SimulatedNode } from '../node.ts';
import type { World } from '../world.ts';
import type { ActiveFault, BoundFault, FaultSpec } from './fault.ts';
import type { FaultRegistry } from './registry.ts';
import { type DynamicTargets, TargetResolver, type TargetSelector, targetText } from './targets.ts';

/** A fault's time and effect, for the record. */
export interface InjectedFaultSummary {
  readonly kind: string;
  /** The fault's description, such as "crash data-3 at 60 s for 20 s". */
  readonly line: string;
  readonly targets: readonly NodeId[];
  readonly startMs: number;
  /** The fault's end; null if it lasted to the end of the run. */
  readonly endMs: number | null;
  /** How much the fault affected, in the unit of its kind's `counts`; 0 if it had no effect. */
  readonly effects: number;
  readonly refused?: string;
}

/** The nodes that a fault hit, by the field that selects them, such as `target` or `other`. */
export interface ResolvedTargets {
  /** The fault's position in the script. */
  readonly position: number;
  readonly groups: Readonly<Record<string, readonly NodeId[]>>;
}

/** How a replay departs from the script. Every fault keeps its position, and so its random stream. */
export interface ScriptChanges {
  /** The positions of the faults that are never injected. */
  readonly omitted?: readonly number[];
  /** Nodes that take the place of those that the faults' selectors would choose. */
  readonly pinned?: readonly ResolvedTargets[];
}

export interface FaultInjectorOptions extends ScriptChanges {
  /** Roles such as `leader` that are resolved when a fault starts. */
  readonly dynamic?: DynamicTargets;
  /** Names of nodes that the scenario will add. */
  readonly futureNodes?: readonly NodeId[];
}

const INJECT = 0;
const LIFT = 1;

/**
 * Starts and ends the faults of a scenario during a run. Each fault has its own random stream, so variants of a
 * comparison that have the same nodes get the same targets.
 */
export class FaultInjector {
  readonly #faults: ScheduledFault[];
  readonly #omitted: ReadonlySet<number>;

  /** @throws Error if a fault has an unknown kind, wrong fields, or a target that can match nothing. */
  constructor(world: World, registry: FaultRegistry, faults: readonly FaultSpec[], options: FaultInjectorOptions = {}) {
    const targets = new TargetResolver(world, options.dynamic);
    const pinned = new Map(options.pinned?.map(({ position, groups }) => [position, groups]));
    // A draw takes a disk that has failed before the run only if no other is left.
    const neverDrawn = faults.flatMap(({ atMs, diskFailed, target }) =>
      atMs === 0 && diskFailed && Array.isArray(target) ? target.map((id): [NodeId, number] => [id, Infinity]) : [],
    );
    const hitsByOriginal = new Map<number, Map<NodeId, number>>();
    let active = 0;
    this.#omitted = new Set(options.omitted);
    this.#faults = faults.map(({ repeatOf, ...spec }, index) => {
      const where = `faults[${index}] (${spec.kind})`;
      const bound = explain(where, () => registry.get(spec.kind).bind(spec));
      const selectors = [...bound.selectors.values()];
      if (bound.spec.target !== undefined) selectors.push(bound.spec.target);
      for (const selector of selectors)
        explain(where, () => targets.check(selector, options.futureNodes ?? [], bound.acceptedTargets));
      explain(where, () => targets.checkApart(selectors));
      const stream = bound.isPassive ? `passive faults:${index}` : `faults:${active++}`;
      const hits = hitsByOriginal.get(repeatOf ?? index) ?? new Map(neverDrawn);
      hitsByOriginal.set(repeatOf ?? index, hits);
      return new ScheduledFault(world, targets, bound, world.kernel.stream(stream), hits, pinned.get(index));
    });
  }

  /**
   * Schedules all faults, with the scenario's time 0 at `originMs`. The recorded windows use the scenario's time. To be
   * called once, before the run.
   */
  arm(originMs = 0): void {
    for (const [position, fault] of this.#faults.entries()) if (!this.#omitted.has(position)) fault.arm(originMs);
  }

  /** The scheduled faults, in the scenario's time. An end of null means the end of the run. */
  planned() {
    return this.#faults.map((fault) => fault.plan());
  }

  /** All faults that have been injected so far, in the order of the scenario. */
  windows(): InjectedFaultSummary[] {
    return this.#faults.flatMap((fault) => fault.window() ?? []);
  }

  /** The same, each with the parameters that decide it. */
  detailedWindows(): (InjectedFaultSummary & { readonly detail: string })[] {
    return this.#faults.flatMap((fault) => {
      const window = fault.window();
      return window === undefined ? [] : { ...window, detail: fault.detail };
    });
  }

  resolvedTargets(): ResolvedTargets[] {
    return this.#faults.map(({ groups }, position) => ({ position, groups }));
  }

  /** Describes the faults that were not injected because the run ended first. */
  notInjected(): string[] {
    return this.#faults.filter((fault) => fault.window() === undefined).map((fault) => fault.line());
  }
}

/** One fault of the scenario, from before it starts to after it ended. */
class ScheduledFault implements EventHandler {
  readonly atMs: number;
  /** The nodes that each selector stood for when the fault started. */
  readonly groups: Record<string, readonly NodeId[]> = {};
  readonly #pinned: ResolvedTargets['groups'];
  readonly #world: World;
  readonly #targets: TargetResolver;
  readonly #bound: BoundFault;
  readonly #random: RandomStream;
  /** How often this fault and its repeats have hit each node. */
  readonly #hits: Map<NodeId, number>;
  #affected: readonly SimulatedNode[] | undefined;
  #active: ActiveFault | undefined;
  #endMs: number | null = null;
  #originMs = 0;

  constructor(
    world: World,
    targets: TargetResolver,
    bound: BoundFault,
    random: RandomStream,
    hits: Map<NodeId, number>,
    pinned = {},
  ) {
    this.#pinned = pinned;
    this.#world = world;
    this.#targets = targets;
    this.#bound = bound;
    this.#random = random;
    this.#hits = hits;
    this.atMs = bound.spec.atMs;
  }

  get detail(): string {
    return this.#bound.detail;
  }

  arm(originMs: number): void {
    this.#originMs = originMs;
    this.#world.kernel.scheduleAt(originMs + this.atMs, this, INJECT, undefined);
  }

  onEvent(op: number): void {
    if (op === INJECT) this.#inject();
    else this.#lift();
  }

  window(): InjectedFaultSummary | undefined {
    if (this.#affected === undefined) return undefined;
    const refused = this.#active?.refusal?.();
    return {
      kind: this.#bound.spec.kind,
      line: this.line(),
      targets: this.#affected.map((node) => node.id),
      startMs: this.atMs,
      endMs: this.#endMs,
      effects: this.#active?.effects() ?? 0,
      ...(refused !== undefined && { refused }),
    };
  }

  plan() {
    const { kind, durationMs } = this.#bound.spec;
    return {
      kind,
      name: this.#what(),
      startMs: this.atMs,
      endMs: durationMs === undefined ? null : this.atMs + durationMs,
    };
  }

  line(): string {
    const { durationMs } = this.#bound.spec;
    const lasting = durationMs === undefined ? '' : ` for ${formatExactMs(durationMs)}`;
    return `${this.#what()} at ${formatExactMs(this.atMs)}${lasting}`;
  }

  #what(): string {
    const { target } = this.#bound.spec;
    return this.#bound.describe(target === undefined ? '' : this.#readableTarget(targetText(target)));
  }

  #inject(): void {
    const { spec, selectors } = this.#bound;
    const targets = spec.target === undefined ? [] : this.#choose('target', spec.target);
    this.#affected = targets;
    const groups = new Map<string, readonly SimulatedNode[]>();
    for (const [field, selector] of selectors) groups.set(field, this.#choose(field, selector));
    for (const { id } of targets) this.#hits.set(id, (this.#hits.get(id) ?? 0) + 1);
    // No node has the role at the moment, so the window shows no effect.
    if (spec.target !== undefined && targets.length === 0) return;
    this.#active = this.#bound.start({
      world: this.#world,
      targets,
      group: (field) => groups.get(field) ?? [],
      endMs: this.#world.kernel.nowMs + (spec.durationMs ?? Number.POSITIVE_INFINITY),
      random: this.#random,
    });
    if (spec.durationMs !== undefined) this.#world.kernel.schedule(spec.durationMs, this, LIFT, undefined);
  }

  #choose(field: string, selector: TargetSelector): readonly SimulatedNode[] {
    const { standby } = this.#bound;
    const hits = (node: SimulatedNode) =>
      node.hasStarted || standby === 'wanted' ? (this.#hits.get(node.id) ?? 0) : Infinity;
    // A pinned selector is resolved too, so that the fault's later draws stay the same.
    const resolved = this.#targets.resolve(selector, this.#random, hits);
    const chosen = this.#pinned[field]?.map((id) => this.#world.node(id)) ?? resolved;
    const nodes = standby === 'ignored' ? chosen.filter(({ hasStarted }) => hasStarted) : chosen;
    this.groups[field] = nodes.map(({ id }) => id);
    return nodes;
  }

  #lift(): void {
    this.#endMs = this.#world.kernel.nowMs - this.#originMs;
    this.#active?.stop();
  }

  /** The nodes by name, where the scenario did not name them itself. */
  #readableTarget(selector: string): string {
    const names = this.#affected?.map((node) => node.id).join(', ');
    return names === undefined || names === '' || names === selector || names.length > 60
      ? selector
      : `${names} (${selector})`;
  }
}

function explain<T>(where: string, check: () => T): T {
  try {
    return check();
  } catch (error) {
    if (error instanceof z.ZodError) {
      throw new Error(
        `${where}: ${readableIssues(error)
          .map(({ line }) => line)
          .join('; ')}`,
      );
    }
    throw new Error(`${where}: ${error instanceof Error ? error.message : String(error)}`);
  }
}
