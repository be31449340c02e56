import { formatPercent, formatValue, inSentence } from '../../answer/format.ts';
import { FRACTION_TIE_MARGIN, TIE_MARGIN } from '../statistics/margins.ts';
import { cellOf, type Scorecard, type ScorecardRow } from '../statistics/scorecard.ts';
import { MIN_COUNTED_SEEDS } from './cell-text.ts';
import { rankableHeadlineRows } from './deciding-figure.ts';

/** A main figure that gets clearly worse if one variant is used instead of another. The values are means. */
export interface Cost extends Pick<ScorecardRow, 'figure' | 'label' | 'unit'> {
  readonly from: number;
  readonly to: number;
  readonly atLeast: boolean;
}

/** Clearly: by more than a tie, and significantly or on every seed. That is a warning, so it spends no error rate. */
export function findSwitchingCosts(variant: string, instead: string, deciding: ScorecardRow, card: Scorecard): Cost[] {
  return rankableHeadlineRows(card).flatMap((row) => {
    const { figure, label, unit } = row;
    const [ours, theirs] = [variant, instead].map((name) => cellOf(row, name));
    if (row === deciding || ours?.mean == null || theirs?.mean == null || theirs.atLeast) return [];
    const sign = row.better === 'lower' ? 1 : -1;
    const margin = unit === 'fraction' ? FRACTION_TIE_MARGIN : TIE_MARGIN * Math.abs(theirs.mean);
    const losses = ours.bySeed.flatMap((value, i) => {
      const other = theirs.bySeed[i];
      return value === null || other == null ? [] : sign * (value - other);
    });
    const isClear =
      row.apart.some(({ better, worse }) => better === instead && worse === variant) ||
      (losses.length >= MIN_COUNTED_SEEDS && losses.every((loss) => loss > 0));
    if (!isClear || sign * (ours.mean - theirs.mean) <= margin) return [];
    return { figure, label, unit, from: theirs.mean, to: ours.mean, atLeast: ours.atLeast };
  });
}

/** `get p99 rises from 2.5 s to 3.3 s`. */
export function describeChange({ label, unit, from, to, atLeast }: Omit<Cost, 'figure'>): string {
  const verb = to > from ? 'rises' : 'falls';
  return `${inSentence(label)} ${verb} from ${formatValue(from, unit)} to ${formatValue(to, unit, atLeast)}`;
}

/** `get p99 rises by 29 %`, or the new value where a share of the old one says little. */
export function describeChangeBriefly({ label, unit, from, to, atLeast }: Cost): string {
  const isRelative = unit !== 'fraction' && !atLeast && to < 2 * from;
  const size = isRelative ? `by ${formatPercent(Math.abs(to / from - 1))}` : `to ${formatValue(to, unit, atLeast)}`;
  return `${inSentence(label)} ${to > from ? 'rises' : 'falls'} ${size}`;
}
