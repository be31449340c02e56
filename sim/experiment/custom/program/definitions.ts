import { z } from 'zod';
import { AlgorithmError, parseOptions } from '../../../algorithms/algorithm.ts';
import type { Backend, Balancer, BalancerContext, BalancerDefinition } from '../../../algorithms/balancers/balancer.ts';
import type {
  Placement,
  PlacementDefinition,
  PlacementNode,
  PlacementTable,
} from '../../../algorithms/placements/placement.ts';
import { checkEqualWeights, unequalWeights } from '../../../algorithms/placements/shared/equal-weights.ts';
import { checkCount } from '../../../algorithms/placements/shared/spread.ts';
import type { Rebalancer, RebalancerDefinition } from '../../../algorithms/rebalancers/rebalancer.ts';
import type { Family } from '../../schema/scenario-schema.ts';
import { PluginError } from '../plugin-error.ts';
import type { Program } from './program.ts';
import type { ProgramDescription } from './protocol.ts';

export interface DefinitionByFamily {
  readonly balancer: BalancerDefinition<unknown>;
  readonly placement: PlacementDefinition<unknown>;
  readonly rebalancer: RebalancerDefinition<unknown>;
}

/**
 * Presents an external program as the definition that a module would export. The program starts only when it is first
 * used, so a program that cannot start fails only its own variant. Its options are therefore checked in `create`.
 */
export function programAsDefinition<Kind extends Family>(
  family: Kind,
  program: Program,
  name = program.name,
): DefinitionByFamily[Kind] {
  const about = {
    name,
    summary: 'An external program.',
    source: program.name,
    complexity: 'unknown',
    weakness: 'unknown',
    options: z.record(z.string(), z.json()),
  };
  const definitions: DefinitionByFamily = {
    balancer: {
      ...about,
      create: (context, options) => balancerOf(program, context, parseProgramOptions(program, options)),
    },
    placement: {
      ...about,
      setsDomains: () => program.describe().setsDomains === true,
      create(nodes, input, before) {
        const options = parseProgramOptions(program, input);
        if (program.describe().equalWeights)
          checkEqualWeights(name, nodes, unequalWeights.parse(options['unequalWeights']));
        return placementOf(program, nodes, options, before);
      },
    },
    rebalancer: {
      ...about,
      create: (_context, options) => rebalancerOf(program, parseProgramOptions(program, options)),
    },
  };
  return definitions[family];
}

type Options = Record<string, unknown>;

/**
 * The schema of a program's options: each option has the JSON type of its default. The names are sorted, because the
 * order of a program's map may vary.
 */
export function programOptionsSchema({ options = {}, equalWeights }: ProgramDescription): z.ZodType<Options> {
  const types: z.ZodType[] = [z.number(), z.string(), z.boolean(), z.array(z.json()), z.record(z.string(), z.json())];
  const inferSchemaFromDefault = (value: unknown) =>
    (types.find((type) => type.safeParse(value).success) ?? z.json()).default(value);
  const names = Object.keys(options).sort();
  const shape = Object.fromEntries(names.map((name) => [name, inferSchemaFromDefault(options[name])]));
  return z.strictObject({ ...shape, ...(equalWeights && { unequalWeights }) });
}

/**
 * Validates the options and fills in the program's defaults.
 *
 * @throws PluginError if the program is of another family, or lacks one of the options
 */
function parseProgramOptions(program: Program, options: unknown): Options {
  const { family, name } = program;
  const description = program.describe();
  if (description.family !== family)
    throw new PluginError(
      family,
      name,
      `the program describes itself as a ${description.family}; accepted: a ${family}`,
    );
  try {
    return parseOptions(family, { name, options: programOptionsSchema(description) }, options);
  } catch (error) {
    throw error instanceof AlgorithmError ? new PluginError(family, name, error.problem) : error;
  }
}

function balancerOf(program: Program, context: BalancerContext, options: Options): Balancer {
  const { methods = [], wantsSeed = true } = program.describe();
  const instance = program.nextInstance();
  const withHeader = <Fields extends object>(fields: Fields) => ({
    instance,
    nowMs: context.nowMs(),
    reportMs: context.reportMs?.(),
    ...fields,
  });
  let table: readonly Backend[] = [];
  const sendProbes = (ids: readonly string[] = []) => {
    for (const id of ids) context.probe?.(findBackend(program, 'probe', id, table));
  };
  const seed = wantsSeed ? context.random.below(0x1_0000_0000) : undefined;
  program.tell('create', withHeader({ options, seed, seat: context.seat }));
  return {
    update(backends) {
      table = backends;
      program.tell('update', withHeader({ backends: backends.map(publicFields) }));
    },
    pick(eligible, { key, keyHash }, pickId) {
      if (eligible.length === 0) throw new RangeError('eligible: found none, accepted: at least one backend');
      const { backend, probe } = program.ask(
        'pick',
        withHeader({ key, keyHash, pickId, eligible: eligible.map(publicFields) }),
      );
      sendProbes(probe);
      return findBackend(program, 'backend', backend, eligible);
    },
    onDone: (backend, outcome, latencyMs, pickId) =>
      program.tell('onDone', withHeader({ backend: publicFields(backend), outcome, latencyMs, pickId })),
    ...(methods.includes('onFeedback') && {
      onFeedback: (backend, feedback) =>
        program.tell('onFeedback', withHeader({ backend: publicFields(backend), feedback })),
    }),
    ...(methods.includes('refresh') && {
      refresh(healthy) {
        const { pauseMs, probe } = program.ask('refresh', withHeader({ healthy: healthy.map(publicFields) }));
        sendProbes(probe);
        return pauseMs ?? Infinity;
      },
    }),
  };
}

/** The backend that a program's answer names. @throws PluginError if it is not among `among` */
function findBackend(program: Program, field: string, id: string, among: readonly Backend[]): Backend {
  const found = among.find((backend) => backend.id === id);
  if (found !== undefined) return found;
  const problem = `${field}: found ${JSON.stringify(id)}; accepted: one of ${among.map(({ id }) => id).join(', ')}`;
  throw program.failure({ kind: 'invalid', problem });
}

/** Copies only the public fields of a backend; the gateway's own objects hold more than a balancer may know. */
function publicFields({ id, index, zone, weight, inFlight }: Backend): Backend {
  return { id, index, zone, weight, inFlight };
}

function placementOf(
  program: Program,
  input: readonly PlacementNode[],
  options: Options,
  before?: PlacementTable,
): Placement {
  const created = {
    options,
    nodes: input.map(({ id, weight, zone, rack, host }) => ({ id, weight, zone, rack, host })),
    before,
  };
  return {
    replicas(partition, count) {
      checkCount(count, input.length);
      const { nodes, degraded } = program.withInstance(created).ask('replicas', { partition, count });
      return degraded === undefined ? { nodes } : { nodes, degraded };
    },
    ...(program.describe().methods?.includes('table') && {
      table() {
        const { nodes, rows } = program.withInstance(created).ask('table', {});
        return { nodes, rows };
      },
    }),
  };
}

function rebalancerOf(program: Program, options: Options): Rebalancer {
  const { methods = [], restsAtTarget = false } = program.describe();
  const created = { options };
  return {
    restsAtTarget,
    plan: (view) => program.withInstance(created).ask('plan', { view }).moves,
    ...(methods.includes('serve') && { serve: (view) => program.withInstance(created).ask('serve', { view }).changes }),
    ...(methods.includes('whyNone') && {
      whyNone(view) {
        const { rule, nodes = [] } = program.withInstance(created).ask('whyNone', { view });
        return rule === undefined ? undefined : { rule, nodes };
      },
    }),
  };
}
