import type { SloOutcome } from '../../statistics/failures.ts';
import { failsMoreRequests } from '../../statistics/margins.ts';
import { meanOfFigure } from '../../statistics/scorecard.ts';
import type { DecidedComparison } from '../topic.ts';
import { type HotspotAnalysis, isClientFacingFigure } from './hotspot.ts';

/** A hotspot's effect on clients under the variant without a remedy, and the variants that avoid that effect. */
export type HotspotClientImpact = {
  readonly variant: string;
  /** The variants that meet all objectives on every seed, where this one misses one on every seed. */
  readonly met: readonly string[];
} & (
  | { readonly kind: 'lost'; readonly share: number; readonly losingNone: readonly string[] }
  | { readonly kind: 'missed'; readonly objective: SloOutcome }
);

/** Finds a hotspot's harm to clients: lost requests, or else a missed objective. Undefined if there is neither. */
export function findHotspotClientImpact(
  { variant, untreated, remedies }: HotspotAnalysis,
  { scorecard, decision }: DecidedComparison,
): HotspotClientImpact | undefined {
  const { split } = decision;
  const met = split?.missed.includes(variant) ? split.met : [];
  if (failsMoreRequests(1 - untreated.failedShare, 1)) {
    const tried = remedies?.tried.map((remedy) => remedy.variant) ?? [];
    const losingNone = tried.filter((name) => meanOfFigure(scorecard, 'availability', name) === 1);
    return { kind: 'lost', variant, met, share: untreated.failedShare, losingNone };
  }
  const objective = scorecard.slos.find(
    (slo) => slo.variant === variant && slo.failedSeeds.length > 0 && isClientFacingFigure(slo.figure),
  );
  return objective && { kind: 'missed', variant, met, objective };
}
