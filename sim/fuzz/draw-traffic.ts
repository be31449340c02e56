import type { ScenarioInput } from '../experiment/schema/scenario-schema.ts';
import { RandomChoices } from '../simulator/kernel/random-choices.ts';
import type { ShapeName } from '../traffic/models/shapes.ts';

/**
 * Operations that a trial may leave out; gets and puts are always there. Inserts are absent, to keep the keys few.
 * Adding an operation changes what every seed draws.
 */
const OPTIONAL_OPERATIONS: readonly ShapeName[] = [
  ...(['head', 'delete', 'list', 'copy', 'getRange', 'putIfAbsent'] as const),
  ...(['putIfMatch', 'deleteIfMatch', 'copyIfAbsent', 'listFolders'] as const),
];

/** Keys are few, so that operations conflict and the history of every key is checked. */
const MAX_KEYS = 90;

type Weights = Partial<Record<ShapeName, number>>;

/** A fifth of the trials write ranges, upload in parts, or both, with blocks so small that objects have several. */
export function drawBlockWrites(seed: number): { mix: Weights; blockBytes: number } | undefined {
  const random = new RandomChoices(seed, 'parts');
  if (!random.flipCoin(0.2)) return undefined;
  const mix = random.pick([{ putRange: 4 }, { putMultipart: 2 }, { putRange: 3, putMultipart: 1 }]);
  return { mix, blockBytes: random.pick([16_384, 65_536]) };
}

/** Draws light traffic on a few hot keys, with hundreds to thousands of requests. */
export function drawTraffic(seed: number, durationMs: number, blockWrites: Weights = {}): ScenarioInput['traffic'] {
  const random = new RandomChoices(seed, 'traffic');
  const requests = random.logUniform(200, 3_000);
  const extra = random.subset(OPTIONAL_OPERATIONS);
  const mix: Weights = {
    ...blockWrites,
    get: random.integer(1, 6),
    put: random.integer(1, 6),
  };
  for (const op of extra) mix[op] = random.integer(1, 3);
  return {
    rate: Math.max(1, Math.round((requests * 1_000) / durationMs)),
    ...(random.flipCoin(0.2) ? { arrivals: { kind: 'constant' as const } } : {}),
    keys: {
      count: random.logUniform(1, MAX_KEYS),
      popularity: random.flipCoin() ? { kind: 'uniform' } : { kind: 'zipf', exponent: random.pick([0.9, 1.3]) },
    },
    sizes: random.flipCoin()
      ? { kind: 'fixed', bytes: random.logUniform(1, 262_144) }
      : { kind: 'lognormal', medianBytes: random.logUniform(64, 65_536), sigma: 1.5, maxBytes: 262_144 },
    mix,
    clients: random.integer(1, 16),
  };
}
