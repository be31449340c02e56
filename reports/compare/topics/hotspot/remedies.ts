import type { RunRecord } from '../../../../sim/record/schema.ts';
import { failingMore } from '../../decision/deciding-figure.ts';
import { type Cost, costsOf } from '../../decision/price.ts';
import { failsMore, SHARE_WITHIN, TIE_WITHIN } from '../../statistics/margins.ts';
import { cellOf, meanIn, ranked, type Scorecard, type ScorecardRow } from '../../statistics/scorecard.ts';
import { differences } from '../../statistics/yardsticks.ts';

/** What a variant does about a hotspot, and what it costs beyond the baseline. All values are means over the seeds. */
export interface Remedy {
  readonly variant: string;
  readonly value: number;
  readonly effect: 'helps' | 'may-help' | 'none';
  /** Why it cannot be recommended, even if it helps. */
  readonly flaw: string | null;
  readonly bytesMoved: number;
  /** Other main figures that get clearly worse. */
  readonly costs: readonly Cost[];
  /** Into how many lists a salt turns one. */
  readonly salt: number;
  readonly losesOrder: boolean;
  /** The loads whose requests fail under it; '' if there is only one. */
  readonly failing: readonly { readonly load: string; readonly share: number }[];
}

export interface Remedies extends Pick<ScorecardRow, 'figure' | 'label' | 'unit'> {
  readonly untreated: number;
  /** The best first; those with a flaw after the others. */
  readonly tried: readonly Remedy[];
}

/** Null if the baseline has no value of the figure. Other traffic is no remedy, except the same with a salt. */
export function judgeRemedies(
  row: ScorecardRow,
  baseline: RunRecord,
  runs: readonly RunRecord[],
  card: Scorecard,
): Remedies | null {
  const { figure, label, unit } = row;
  const untreated = cellOf(row, baseline.variant.name)?.mean;
  if (untreated == null) return null;
  const margin = unit === 'fraction' ? SHARE_WITHIN : untreated * TIE_WITHIN;
  const failing = failingMore(row, card);
  const tried = ranked(row, card.variants).flatMap((variant): Remedy[] => {
    const run = runs.find((each) => each.variant.name === variant);
    const value = cellOf(row, variant)?.mean;
    if (run === undefined || run === baseline || value == null) return [];
    if (differences(run, baseline).some((path) => isOfTraffic(path) && !isSalt(path))) return [];
    const gain = (value - untreated) * (row.better === 'lower' ? -1 : 1);
    const isSure = row.apart.some(({ better, worse }) => better === variant && worse === baseline.variant.name);
    const effect = gain <= margin ? 'none' : isSure ? 'helps' : 'may-help';
    const unfit = card.fitness.unfit.find((each) => each.variant === variant);
    const flaw = unfit?.why ?? (failing.includes(variant) ? 'fails more requests' : null);
    return [{ variant, value, effect, flaw, ...priceOf(run, baseline, row, card) }];
  });
  tried.sort((a, b) => Number(a.flaw !== null) - Number(b.flaw !== null));
  return { figure, label, unit, untreated, tried };
}

function priceOf(run: RunRecord, baseline: RunRecord, deciding: ScorecardRow, card: Scorecard) {
  const { rows } = card;
  const moved = ({ variant }: RunRecord) => meanIn(card, 'bytesMoved', variant.name) ?? 0;
  const ofLoads = rows.filter(({ figure }) => figure.endsWith('.availability'));
  const failing = (ofLoads.length > 0 ? ofLoads : rows.filter(({ figure }) => figure === 'availability'))
    .map((row) => ({
      load: row.figure.replace(/\.?availability$/, ''),
      share: 1 - (cellOf(row, run.variant.name)?.mean ?? 1),
    }))
    .filter(({ share }) => failsMore(1 - share, 1));
  const salts = differences(run, baseline)
    .filter(isSalt)
    .map((path) => Number(run.variant.settings[path] ?? 1));
  return {
    bytesMoved: Math.max(0, moved(run) - moved(baseline)),
    costs: costsOf(run.variant.name, baseline.variant.name, deciding, card).filter(
      ({ figure }) => figure !== 'bytesMoved' && !figure.endsWith('availability'),
    ),
    salt: Math.max(1, ...salts),
    losesOrder: baseline.keyMap !== undefined && run.keyMap === undefined,
    failing,
  };
}

export function isOfTraffic(path: string): boolean {
  return path.split('.')[0] === 'traffic';
}

export function isSalt(path: string): boolean {
  return /^traffic\.(.*\.)?salt$/.test(path);
}
