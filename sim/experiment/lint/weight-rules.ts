import type { Backend } from '../../algorithms/balancers/balancer.ts';
import { createBalancer } from '../../algorithms/balancers/registry.ts';
import { hashKey } from '../../algorithms/hashes/hash.ts';
import { Kernel } from '../../simulator/kernel/kernel.ts';
import { installAmbient } from '../custom/ambient.ts';
import { withFreshPrograms } from '../custom/fresh-programs.ts';
import type { ClusterSpec } from '../scenario.ts';
import { warning } from '../warning.ts';
import type { Rule } from './lint.ts';

const REQUESTS = 200;
/** Concurrent requests, so that load-aware balancers see some load. */
const OPEN = 5;

/** Slow start only lowers a returning node's weight, so it has no effect on balancers that ignore weight. */
export const slowStartWithoutWeight: Rule = (_scenario, variants) =>
  variants.flatMap(({ name, scenario: { cluster } }) => {
    const { balancer, settings } = cluster;
    if (settings.gateway['slowStart'] === undefined || !ignoresWeight(balancer)) return [];
    const { name: choice } = balancer;
    const title = typeof choice === 'string' ? choice : choice.name;
    return [warning(`variants.${name}.balancer`, 'slow-start-without-weight', { balancer: title })];
  });

/** Whether the picks stay the same when a node's weight drops to a tenth. */
function ignoresWeight(balancer: ClusterSpec['balancer']): boolean {
  if (typeof balancer.name !== 'string') installAmbient();
  try {
    return withFreshPrograms({ balancer }, () => picks(balancer, 1) === picks(balancer, 0.1));
  } catch {
    // The run reports a failing balancer, with its stack.
    return false;
  }
}

/** A sequence of picks among three nodes, the last of which has this weight. */
function picks({ name, options }: ClusterSpec['balancer'], weight: number): string {
  const kernel = new Kernel('lint');
  let nowMs = 0;
  const balancer = createBalancer(name, options, { random: kernel.stream('balancer'), nowMs: () => nowMs });
  const backends = [1, 1, weight].map((each, index) => ({
    id: `data-${index + 1}`,
    index,
    zone: 'a',
    weight: each,
    inFlight: 0,
  }));
  balancer.update(backends);
  const open: Backend[] = [];
  let picked = '';
  for (; nowMs < REQUESTS; nowMs++) {
    const key = `key-${nowMs}`;
    const backend = balancer.pick([...backends], { key, keyHash: hashKey(key) }, nowMs);
    picked += backend.index;
    open.push(backend);
    count(backends, backend, 1);
    const ended = open.length > OPEN ? open.shift() : undefined;
    if (ended === undefined) continue;
    count(backends, ended, -1);
    balancer.onDone(ended, 'ok', OPEN, nowMs - OPEN);
  }
  return picked;
}

function count(backends: { inFlight: number }[], { index }: Backend, change: number): void {
  const backend = backends[index];
  if (backend !== undefined) backend.inFlight += change;
}
