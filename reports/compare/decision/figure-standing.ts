import { formatValue } from '../../answer/format.ts';
import { tieMargin } from '../statistics/margins.ts';
import type { PairedDifference } from '../statistics/paired.ts';
import { cellOf, rankCells, type Scorecard, type ScorecardRow } from '../statistics/scorecard.ts';
import { ALPHA } from '../statistics/significance.ts';

export type Margin = NonNullable<ScorecardRow['lead']>;

/** `isDoubtful`: the lead over the runner-up would be significant if nothing else were compared. */
type Closeness = { readonly isTie: boolean; readonly isDoubtful: boolean };

/** Which variants lead in one figure, and whether the lead is significant. */
export type Standing =
  | { readonly kind: 'no-sample' | 'no-leader' | 'all-cut-short' | 'equal-by-seed' }
  | { readonly kind: 'leaders-cut-short'; readonly variants: readonly string[] }
  | { readonly kind: 'no-rival' | 'all-equal'; readonly leader: string }
  | { readonly kind: 'leaders-equal'; readonly leader: string; readonly variants: readonly string[] }
  | { readonly kind: 'one-seed' | 'baseline-best' | 'best' | 'partly-sampled'; readonly lead: Margin }
  | ({ readonly kind: 'beats-baseline'; readonly lead: Margin; readonly toBaseline: PairedDifference } & Closeness)
  | ({ readonly kind: 'none-apart'; readonly lead: Margin } & Closeness)
  | ({ readonly kind: 'some-lead'; readonly lead: Margin } & Closeness & Groups);

type Groups = Readonly<Record<'front' | 'scattered' | 'beaten', readonly string[]>>;

export function judgeStanding(row: ScorecardRow, card: Scorecard): Standing {
  const { cells, leaders, lead, best } = row;
  const first = cellOf(row, leaders[0]);
  if (cells.every(({ samples }) => samples === 0)) return { kind: 'no-sample' };
  if (first === undefined) return { kind: 'no-leader' };
  if (cells.every(({ atLeast }) => atLeast)) return { kind: 'all-cut-short' };
  const bounds = leaders.filter((variant) => cellOf(row, variant)?.atLeast);
  if (bounds.length > 0 && first.judgement !== 'better') return { kind: 'leaders-cut-short', variants: bounds };
  if (lead === null) return { kind: 'no-rival', leader: first.variant };
  if (lead.difference.pairs < 2) return { kind: 'one-seed', lead };
  if (best === card.baseline) return { kind: 'baseline-best', lead };
  const close = { lead, isTie: isTie(lead, row), isDoubtful: lead.difference.probability <= ALPHA };
  if (first.judgement === 'better' && first.difference !== null)
    return { kind: 'beats-baseline', toBaseline: first.difference, ...close };
  if (best !== null) return { kind: 'best', lead };
  if (leaders.length === 1) return { kind: 'partly-sampled', lead };
  const equal = findEqualStanding(row, lead);
  if (equal !== undefined) return equal;
  if (leaders.length === cells.length) return { kind: 'none-apart', ...close };
  return { kind: 'some-lead', ...close, ...groupLeaders(row, card) };
}

function findEqualStanding(row: ScorecardRow, { variant: leader, difference }: Margin): Standing | undefined {
  const { cells, leaders, unit } = row;
  if (cells.every(({ mean }) => mean === cells[0]?.mean)) return { kind: 'all-equal', leader };
  if (cells.every(({ rankedBy }) => rankedBy === cells[0]?.rankedBy)) return { kind: 'equal-by-seed' };
  const printed = (name: string) => formatValue(cellOf(row, name)?.mean ?? null, unit, cellOf(row, name)?.atLeast);
  // Unfit variants cannot lead, but may have the same value as the leader.
  const variants = cells.map(({ variant }) => variant).filter((variant) => printed(variant) === printed(leader));
  const areEqual = difference.equal === difference.pairs && leaders.every((variant) => variants.includes(variant));
  return areEqual ? { kind: 'leaders-equal', leader, variants } : undefined;
}

function groupLeaders({ cells, leaders, better }: ScorecardRow, { seeds, fitness }: Scorecard): Groups {
  // List the fit variants that were beaten in this figure, since the recommended variant may be among them.
  const beaten = cells.flatMap(({ variant, samples }) =>
    samples === seeds.length && fitness.fit.includes(variant) && !leaders.includes(variant) ? variant : [],
  );
  // A leader with a worse mean than some beaten variant is unbeaten only because its seeds vary more.
  const order = rankCells(cells, better);
  const scattered = leaders
    .slice(1)
    .filter((each) => beaten.some((other) => order.indexOf(other) < order.indexOf(each)));
  return { front: leaders.filter((each) => !scattered.includes(each)), scattered, beaten };
}

/**
 * Whether the leaders tie: the interval to the runner-up and the spread of the leaders' means are both within the
 * margin.
 */
function isTie({ difference }: Margin, { unit, leaders, cells }: ScorecardRow): boolean {
  const { absolute, relative, baseMean } = difference;

  const { low, high } = unit === 'fraction' || relative === null ? absolute : relative;
  const margin = tieMargin(unit, relative === null ? baseMean : 1);
  const means = cells.flatMap(({ variant, mean }) => (mean !== null && leaders.includes(variant) ? [mean] : []));
  const spread = Math.max(...means) - Math.min(...means);
  return (
    !cells.some(({ variant, atLeast }) => atLeast && leaders.includes(variant)) &&
    low !== null &&
    high !== null &&
    Math.max(-low, high) <= margin &&
    spread <= tieMargin(unit, baseMean)
  );
}
