import type { ScenarioInput } from '../experiment/scenario.ts';
import type { ShapeName } from '../traffic/models/shapes.ts';
import { Draws } from './draws.ts';

/**
 * Operations that a trial may leave out; gets and puts are always there. Inserts are absent, to keep the keys few.
 * Adding an operation changes what every seed draws.
 */
const EXTRA: readonly ShapeName[] = [
  ...(['head', 'delete', 'list', 'copy', 'getRange', 'putIfAbsent'] as const),
  ...(['putIfMatch', 'deleteIfMatch', 'copyIfAbsent', 'listFolders'] as const),
];

/** Keys are few, so that operations conflict and the history of every key is checked. */
const MAX_KEYS = 90;

type Weights = Partial<Record<ShapeName, number>>;

/** A fifth of the trials write ranges, upload in parts, or both, with blocks so small that objects have several. */
export function drawBlockWrites(seed: number): { mix: Weights; blockBytes: number } | undefined {
  const draws = new Draws(seed, 'parts');
  if (!draws.coin(0.2)) return undefined;
  const mix = draws.pick([{ putRange: 4 }, { putMultipart: 2 }, { putRange: 3, putMultipart: 1 }]);
  return { mix, blockBytes: draws.pick([16_384, 65_536]) };
}

/** A little traffic on few hot keys: some hundreds to thousands of requests. */
export function drawTraffic(seed: number, durationMs: number, blockWrites: Weights = {}): ScenarioInput['traffic'] {
  const draws = new Draws(seed, 'traffic');
  const requests = draws.scaled(200, 3_000);
  const extra = draws.some(EXTRA);
  const mix: Weights = {
    ...blockWrites,
    get: draws.whole(1, 6),
    put: draws.whole(1, 6),
  };
  for (const op of extra) mix[op] = draws.whole(1, 3);
  return {
    rate: Math.max(1, Math.round((requests * 1_000) / durationMs)),
    ...(draws.coin(0.2) ? { arrivals: { kind: 'constant' as const } } : {}),
    keys: {
      count: draws.scaled(1, MAX_KEYS),
      popularity: draws.coin() ? { kind: 'uniform' } : { kind: 'zipf', exponent: draws.pick([0.9, 1.3]) },
    },
    sizes: draws.coin()
      ? { kind: 'fixed', bytes: draws.scaled(1, 262_144) }
      : { kind: 'lognormal', medianBytes: draws.scaled(64, 65_536), sigma: 1.5, maxBytes: 262_144 },
    mix,
    clients: draws.whole(1, 16),
  };
}
