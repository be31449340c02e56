import type { NodeId } from '../../host.ts';
import type { Intervention } from '../../store/interventions.ts';
import { roundTime } from '../round.ts';
import type { SafeguardTriggerStats } from '../schema.ts';
import { CountsByNode } from './counts-by-node.ts';

const PASSIVE_HEALTH_KINDS: readonly Intervention[] = ['passive-health', 'tried-anyway', 'all-out', 'error-ignored'];

/** Counts the store's interventions by kind. */
export class SafeguardTriggerCounter {
  readonly #byKind = new Map<
    Intervention,
    { readonly tally: CountsByNode; readonly firstMs: number; lastMs: number }
  >();

  add(kind: Intervention, node: NodeId, nowMs: number): void {
    const found = this.#byKind.get(kind) ?? { tally: new CountsByNode(), firstMs: nowMs, lastMs: nowMs };
    this.#byKind.set(kind, found);
    found.tally.add(node);
    found.lastMs = nowMs;
  }

  finish(isPassiveHealthConfigured: boolean): SafeguardTriggerStats[] {
    return Array.from(this.#byKind, ([kind, { tally, firstMs, lastMs }]) => ({
      kind,
      count: tally.count,
      firstMs: roundTime(firstMs),
      lastMs: roundTime(lastMs),
      ...tally.nodes(),
      ...(isPassiveHealthConfigured && PASSIVE_HEALTH_KINDS.includes(kind) && { isConfigured: true as const }),
    }));
  }
}
