import type { PlacementNode } from '../../algorithms/placements/placement.ts';
import { isGuarded } from '../../topology/rules.ts';
import { OPERATOR_MS, type System } from '../../topology/systems.ts';
import { domainsOf, type Hazard } from './model.ts';

const MAX_DOMAINS_TRIED = 32;

/** Adds to a hazard the extra wait before repair that the store's rules impose, such as waiting for an operator. */
export function withRepairDelay(hazard: Hazard, nodes: readonly PlacementNode[], system: System): Hazard {
  const { diskMs, hostMs } = system.wait;
  if (usuallyNeedsOperator(hazard, nodes, system)) return { ...hazard, delayMs: OPERATOR_MS - diskMs };
  return hazard.unit === 'host' && hostMs > diskMs ? { ...hazard, delayMs: hostMs - diskMs } : hazard;
}

/**
 * Whether a typical event of this hazard destroys so much that the store waits for an operator before it repairs. A
 * typical event destroys the hazard's share of a domain, and at least one unit.
 */
function usuallyNeedsOperator({ scope, unit, severities }: Hazard, nodes: readonly PlacementNode[], system: System) {
  if (system.guard === undefined) return false;
  const [domainOf, unitOf] = [scope, unit].map((level) => domainsOf(nodes, level));
  const share = Math.max(0, ...severities.map((severity) => ('share' in severity ? severity.share : 0)));
  const domains = [...Map.groupBy(nodes.keys(), (node) => domainOf?.[node]).values()];
  const stride = Math.ceil(domains.length / MAX_DOMAINS_TRIED);
  const tried = domains.filter((_, i) => i % stride === 0);
  const guarded = tried.filter((domain) => {
    const units = [...Map.groupBy(domain, (node) => unitOf?.[node]).values()];
    const destroyed = units.slice(0, Math.max(1, Math.round(share * units.length))).flat();
    return isGuarded(system, nodes, new Set(destroyed.flatMap((node) => nodes[node] ?? [])));
  });
  return 2 * guarded.length >= tried.length;
}
