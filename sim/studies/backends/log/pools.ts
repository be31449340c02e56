import { groupBy } from '../../../collections.ts';
import type { ProxiedRequest } from './proxied-request.ts';

type Routed = Pick<ProxiedRequest, 'pool' | 'host' | 'target' | 'attempts'>;

/**
 * The requests of each pool, the busiest first. If the log names no pools, backends belong together if they serve the
 * same first folder of the same site, and one of them lends the pool its name.
 */
export function poolsOf<Request extends Routed>(requests: readonly Request[]): readonly [string, Request[]][] {
  const parents = new Map<string, string>();
  const rootOf = (backend: string): string => {
    const parent = parents.get(backend);
    return parent === undefined ? backend : rootOf(parent);
  };
  const servedBy = new Map<string, string>();
  for (const { host, target, attempts } of requests) {
    const route = host + (/^\/[^/?]*\//.exec(target)?.[0] ?? '');
    for (const { backend } of attempts) {
      const [own, other] = [rootOf(backend), rootOf(servedBy.get(route) ?? backend)];
      servedBy.set(route, other);
      if (own !== other) parents.set(own, other);
    }
  }
  // Under a hash, no two backends may share a folder.
  const guessed = ({ attempts }: Routed) => (parents.size === 0 ? '' : rootOf(attempts[0]?.backend ?? ''));
  return [...groupBy(requests, (each) => each.pool ?? guessed(each))].sort(([, a], [, b]) => b.length - a.length);
}
