import type { WhatIfQuestion } from '../question.ts';
import { fitOf, type Undecided, type WhatIf } from '../result.ts';
import type { ListedCluster } from './cluster.ts';
import { type EndState, peakFillOf } from './end-state.ts';
import { fillsOf } from './settle.ts';

/** Possible ends count as the same if no member's bytes differ by more than this share. */
const MAX_SAME_SHARE = 0.002;

/** What the listing leaves open about a change, by how its possible ends differ. */
export function uncertaintyOf(
  cluster: ListedCluster,
  possible: readonly EndState[],
  { reweight = [] }: WhatIfQuestion,
  hasCapacities: boolean,
): Partial<Pick<WhatIf, 'fits' | 'undecided' | 'isEstimate' | 'fullestRange'>> {
  const { kind } = cluster.balancing;
  if ((kind === 'random-blocks' || kind === 'token-ring') && reweight.some(({ factor }) => factor > 0 && factor < 1))
    return { fits: null, undecided: [{ about: 'weights' }] };
  const [first] = possible;
  const isEstimate = possible.some((other) => first !== undefined && !isSameEnd(first, other));
  const peaks = possible.map((end) => 100 * peakFillOf(end));
  const chance = possible.filter((end) => fitOf(fillsOf(cluster, end), end.health).fits).length / possible.length;
  const isFitOpen = hasCapacities && isEstimate && chance > 0 && chance < 1;
  const undecided: Undecided[] = first?.undecided ? [first.undecided] : [];
  if (isFitOpen) undecided.push(kind === 'token-ring' ? { about: 'tokens', chance } : { about: 'scatter' });
  return {
    ...(isFitOpen && { fits: null }),
    ...(undecided.length > 0 && { undecided }),
    ...(isEstimate && { isEstimate }),
    ...(isEstimate && hasCapacities && { fullestRange: [Math.min(...peaks), Math.max(...peaks)] }),
  };
}

function isSameEnd(a: EndState, b: EndState): boolean {
  return [...a.ends].every(
    ([member, { storedBytes }]) =>
      Math.abs((b.ends.get(member)?.storedBytes ?? 0) - storedBytes) <= MAX_SAME_SHARE * storedBytes,
  );
}
