import { type Custom, completed } from '../../algorithms/algorithm.ts';
import type { BalancerDefinition } from '../../algorithms/balancers/balancer.ts';
import type { PlacementDefinition } from '../../algorithms/placements/placement.ts';
import type { RebalancerDefinition } from '../../algorithms/rebalancers/rebalancer.ts';
import { isObject } from '../../input/fields.ts';
import type { CustomLayer } from '../schema/custom-parts.ts';
import { families, type TrialScenario } from '../schema/scenario-schema.ts';
import type { ProgramHandle } from './fresh-programs.ts';
import { guardedBalancer } from './guarded-balancer.ts';
import { guardedLayer } from './guarded-layer.ts';
import { guardedPlacement } from './guarded-placement.ts';
import { guardedRebalancer } from './guarded-rebalancer.ts';
import type { PluginKind } from './plugin-error.ts';

/** Wraps loaded plugins for a trial, and finds them in a scenario. load-plugins.ts reads them from files. */

/** Where a plugin of a loaded scenario came from. */
export interface PluginOrigin {
  readonly kind: PluginKind;
  readonly name: string;
  /** The plugin's entry file, or the scenario's file if the plugin is defined inline. */
  readonly file: string;
  /** The plugin's name, followed by the path and hash of its file. */
  readonly label: string;
  /** Set only if the file is an external program. */
  readonly program?: ProgramHandle | undefined;
}

/** Wraps a custom definition in its contract checks, and attaches its origin. */
export function guardedPlugin(definition: object, origin: PluginOrigin): object {
  return { ...guardedDefinition(origin.kind, definition), origin, toJSON: () => origin.label };
}

/**
 * Wraps a custom definition in contract checks. Shipped code skips the checks, which slow every call; its test suites
 * verify the same contract.
 */
function guardedDefinition(kind: PluginKind, definition: object): object {
  switch (kind) {
    case 'balancer':
      return guardedBalancer(completed(definition as Custom<BalancerDefinition<unknown>>));
    case 'placement':
      return guardedPlacement(completed(definition as Custom<PlacementDefinition<unknown>>));
    case 'rebalancer':
      return guardedRebalancer(completed(definition as Custom<RebalancerDefinition<unknown>>));
    case 'layer':
      return guardedLayer(definition as CustomLayer);
    default:
      // `CustomFiguresAndChecks` guards figures and checks.
      return definition;
  }
}

/** Whether the scenario's balancer, placement or rebalancer is custom code. */
export function hasCustomAlgorithms({ cluster }: TrialScenario): boolean {
  return families.some((family) => typeof cluster[family].name !== 'string');
}

/** All custom code that a scenario runs. */
export function pluginsOf({ cluster, figures = [], checks, traffic }: TrialScenario): readonly PluginOrigin[] {
  const layers = [cluster.settings.gateway['middleware']].flat();
  const choices = [...families.map((family) => cluster[family]), ...layers, ...figures, ...(checks.custom ?? [])];
  const loads = 'loads' in traffic ? Object.values(traffic.loads) : [traffic];
  return [
    ...choices.map((choice) => isObject(choice) && 'name' in choice && choice['name']),
    ...loads.map((load) => 'format' in load && load.format),
  ].flatMap((plugin) => (isLoadedPlugin(plugin) ? [plugin.origin] : []));
}

export function isLoadedPlugin(plugin: unknown): plugin is { readonly origin: PluginOrigin } {
  return isObject(plugin) && 'origin' in plugin;
}

export function hasCustomLayer(scenario: TrialScenario): boolean {
  return pluginsOf(scenario).some(({ kind }) => kind === 'layer');
}
