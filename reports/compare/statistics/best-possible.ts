import { NEGLIGIBLE_SHARE_OF_TIE_MARGIN, tieMargin } from './margins.ts';
import type { ScorecardCell, ScorecardRow } from './scorecard.ts';

/**
 * Whether no variant could beat this one on any seed: failure domains force an imbalance on all of them, and it is
 * within a negligible difference of the lowest.
 */
export function isAtBestPossible(cell: ScorecardCell | undefined, { cells, unit }: ScorecardRow): boolean {
  if (cell?.mean == null || cell.bestPossible === undefined) return false;
  const lowest = Math.min(...cells.map(({ bestPossible = 1 }) => bestPossible));
  return cell.mean - lowest <= NEGLIGIBLE_SHARE_OF_TIE_MARGIN * tieMargin(unit, lowest);
}
