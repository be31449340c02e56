import { parseOptions } from '../../algorithms/algorithm.ts';
import { didYouMean } from '../../base/names.ts';
import type { Host } from '../../host.ts';
import { AccessLog } from './access-log.ts';
import { adaptiveConcurrency } from './adaptive-concurrency.ts';
import type { LayerSettings } from './layer-config.ts';
import { deadline, maxBody, maxInFlight, maxPerClient } from './limits.ts';
import type { LayerDefinition, Middleware } from './middleware.ts';

/** Builds a layer for one gateway. */
type LayerFactory = (host: Host, settings: LayerSettings) => Middleware;

const LAYERS: ReadonlyMap<string, LayerFactory> = new Map<string, LayerFactory>([
  ['access-log', (host, settings) => new AccessLog(host, settings.accessLog)],
  ['deadline', deadline],
  ['max-body', maxBody],
  ['max-per-client', maxPerClient],
  ['max-in-flight', maxInFlight],
  ['adaptive-concurrency', adaptiveConcurrency],
]);

/** A shipped layer by its name, or a custom one with its options. */
export type LayerChoice = string | { readonly name: LayerDefinition; readonly options?: unknown };

/**
 * What is wrong with the layer at `position` of a list: what was found and what is accepted. Undefined if it is valid.
 */
export function faultInLayer(layers: readonly LayerChoice[], position: number): string | undefined {
  const names = layers.map((layer) => (typeof layer === 'string' ? layer : layer.name.name));
  const name = names[position] ?? '';
  if (typeof layers[position] === 'string' && !LAYERS.has(name)) {
    const accepted = [...LAYERS.keys()];
    return `found '${name}', accepted: ${accepted.join(', ')}${didYouMean(name, accepted)}`;
  }
  return names.indexOf(name) === position ? undefined : `found '${name}' twice, accepted: each layer once`;
}

/** Builds the layers that the settings name, outermost first. @throws RangeError on an unknown name or a duplicate. */
export function createLayers(
  host: Host,
  layers: readonly LayerChoice[],
  settings: LayerSettings,
): readonly Middleware[] {
  return layers.map((layer, position) => {
    const fault = faultInLayer(layers, position);
    const factory = typeof layer === 'string' ? LAYERS.get(layer) : customFactory(layer.name, layer.options);
    if (fault !== undefined || factory === undefined) throw new RangeError(`middleware.${position}: ${fault}`);
    return factory(host, settings);
  });
}

function customFactory(definition: LayerDefinition, options: unknown): LayerFactory {
  return ({ id, clock, timers, random }, { zone }) =>
    definition.create(
      { id, zone, clock, timers, random: random.stream(`layer ${definition.name}`) },
      parseOptions('layer', definition, options),
    );
}
