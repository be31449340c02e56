import { z } from 'zod';
import type { RandomStream } from '../../host.ts';
import type { SimulatedNode } from '../node.ts';
import type { World } from '../world.ts';
import { type TargetSelector, targetSchema } from './targets.ts';

/** A fault that is in force. */
export interface ActiveFault {
  /** Ends the fault; its past effects remain. Called at most once. */
  stop(): void;
  /** Proves that the fault fired: its effects so far, in the unit of `counts`. It is also called after `stop`. */
  effects(): number;
  /** Why the cluster refused an operator's order, if it did. */
  refusal?(): string | undefined;
}

export interface FaultContext<Params> {
  readonly world: World;
  /** The nodes that the fault affects; empty only if its kind takes no target. */
  readonly targets: readonly SimulatedNode[];
  readonly params: Params;
  /**
   * The nodes that the selector in the named field stands for, none if it is not given; see `selectors` of {@link
   * FaultDefinition}.
   */
  group(field: string): readonly SimulatedNode[];
  /** When the fault will end, on the kernel's clock; Infinity if it is permanent. */
  readonly endMs: number;
  /** The fault's private random stream. */
  readonly random: RandomStream;
}

type Target = 'nodes' | 'none';
type Duration = 'optional' | 'required' | 'none';

/** One kind of fault: its parameters, effect and description. */
export interface FaultDefinition<
  Kind extends string,
  Shape extends z.ZodRawShape,
  T extends Target,
  D extends Duration,
> {
  readonly kind: Kind;
  /** One sentence for the list of kinds. */
  readonly summary: string;
  /** The unit of {@link ActiveFault.effects}, such as "messages lost". */
  readonly counts: string;
  /** `none` for kinds without a target node, such as adding one. */
  readonly target: T;
  /** The accepted targets, for the error about an unknown one, where suggesting a similar name would mislead. */
  readonly acceptedTargets?: string;
  /** Whether the fault may, must or cannot have a `durationMs`. Without one it lasts to the end of the run. */
  readonly duration: D;
  /** Whether this kind is meant for nodes on standby, or ignores them. By default, a draw takes them last. */
  readonly standby?: 'wanted' | 'ignored';
  /** Whether this kind only queries the cluster. It then must not change the random draws of other faults. */
  readonly isPassive?: boolean;
  /** The fault's fields beyond kind, target, atMs and durationMs. */
  readonly params: Shape;
  /** Names of optional fields that select further nodes, disjoint from the target. */
  readonly selectors?: readonly (keyof Shape & string)[];
  /** For a kind that repeats by itself: the fields, in ms, that add up to one cycle. */
  readonly cycleFields?: readonly (keyof Shape & string)[];
  /**
   * The parameters that decide what the fault does, such as "× 20". A long run's events have these words beside the
   * verb from the table of kinds, and `describe` gets them too.
   */
  detail?(params: z.infer<z.ZodObject<Shape>>): string;
  /** The fault in a few words, such as "slow disk × 20 on data-3". When it starts and how long it lasts is added. */
  describe(fault: {
    readonly target: string;
    readonly params: z.infer<z.ZodObject<Shape>>;
    readonly detail: string;
  }): string;
  start(context: FaultContext<z.infer<z.ZodObject<Shape>>>): ActiveFault;
}

/** Fields that every fault has. */
export interface FaultSpec {
  readonly kind: string;
  readonly target?: TargetSelector | undefined;
  /** When the fault starts, in ms of virtual time. */
  readonly atMs: number;
  readonly durationMs?: number | undefined;
  /** The position of the fault that this one repeats. */
  readonly repeatOf?: number | undefined;
  readonly [param: string]: unknown;
}

/** A fault of a scenario with its fields checked. */
export interface BoundFault {
  readonly spec: FaultSpec;
  /** Further groups of nodes, by the name of their field. */
  readonly selectors: ReadonlyMap<string, TargetSelector>;
  readonly acceptedTargets: string | undefined;
  readonly standby: 'wanted' | 'ignored' | undefined;
  readonly isPassive: boolean;
  /** Empty if no parameter decides what the fault does. */
  readonly detail: string;
  describe(target: string): string;
  start(context: Omit<FaultContext<unknown>, 'params'>): ActiveFault;
}

/**
 * A {@link FaultDefinition} in the form in which the registry keeps it, the same for all parameters. Its type still
 * holds the fields, from which the verbs of `at(…)` in scenarios follow.
 */
export interface FaultKind<
  Kind extends string = string,
  Shape extends z.ZodRawShape = z.ZodRawShape,
  T extends Target = Target,
  D extends Duration = Duration,
> {
  readonly kind: Kind;
  readonly summary: string;
  readonly counts: string;
  readonly target: T;
  readonly duration: D;
  /** The fields specific to this kind, with their descriptions for the documentation. */
  readonly params: z.ZodObject<Shape>;
  /** The schema of all the fault's fields, which rejects unknown ones. */
  readonly schema: z.ZodType<FaultSpec>;
  readonly fields: readonly string[];
  readonly cycleFields: readonly string[];
  /**
   * @throws z.ZodError if the fields are not acceptable.
   * @internal It would draw the whole simulator into the package's declarations.
   */
  bind(fault: unknown): BoundFault;
}

export function defineFault<
  const Kind extends string,
  Shape extends z.ZodRawShape,
  const T extends Target,
  const D extends Duration,
>(definition: FaultDefinition<Kind, Shape, T, D>): FaultKind<Kind, Shape, T, D> {
  const { kind, summary, counts, target, duration } = definition;
  const durationMs = z.number().positive().describe('how long it lasts, in ms');
  const common = {
    kind: z.literal(kind),
    atMs: z.number().nonnegative().describe('when it strikes, in ms of virtual time'),
    ...(target === 'nodes' ? { target: targetSchema } : {}),
    ...(duration === 'required' ? { durationMs } : {}),
    ...(duration === 'optional' ? { durationMs: durationMs.optional() } : {}),
  };
  const schema = z.strictObject({ ...common, ...definition.params });
  const params = z.object(definition.params);
  const bind = (fault: unknown): BoundFault => {
    const spec: FaultSpec = faultSpec.parse(schema.parse(fault, { reportInput: true }));
    const own = params.parse(fault);
    const selectors = new Map<string, TargetSelector>();
    for (const field of definition.selectors ?? [])
      if (spec[field] !== undefined) selectors.set(field, targetSchema.parse(spec[field]));
    const detail = definition.detail?.(own) ?? '';
    return {
      spec,
      detail,
      selectors,
      acceptedTargets: definition.acceptedTargets,
      standby: definition.standby,
      isPassive: definition.isPassive === true,
      describe: (targetText) => definition.describe({ target: targetText, params: own, detail }),
      start: (context) => definition.start({ ...context, params: own }),
    };
  };
  return {
    kind,
    summary,
    counts,
    target,
    duration,
    params,
    schema: schema.transform((fault) => faultSpec.parse(fault)),
    fields: Object.keys(schema.shape),
    cycleFields: definition.cycleFields ?? [],
    bind,
  };
}

const faultSpec = z.looseObject({
  kind: z.string(),
  target: targetSchema.optional(),
  atMs: z.number(),
  durationMs: z.number().optional(),
});
