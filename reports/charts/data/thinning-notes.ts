import { formatBytes, formatList, formatMs } from '../../answer/format.ts';
import type { Trials } from '../../compare/statistics/trials.ts';
import type { PageData } from './model.ts';

/** The notes that tell the reader which seed the charts show, and which data they merge or leave out. */
export function thinningNotes(page: PageData, trials: Trials): string[] {
  const notes: string[] = [];
  if (trials.seeds.length > 1) {
    const which = page.isWorstSeed
      ? 'that the answer describes'
      : 'on which the variants stand closest to their own medians';
    notes.push(
      `Charts over time, lists and tables show seed ${page.seed} of ${page.sharedSeeds < page.seeds ? `the ${page.sharedSeeds} that all drawn variants ran` : page.seeds}, the one ${which}; the scorecard and the percentiles take all seeds that a variant ran.`,
    );
  }
  if (page.time.merged > 1) {
    notes.push(
      `Time is thinned: ${page.time.merged} buckets of the record (${formatMs(page.time.width * page.time.msPerUnit)} together) make one bin. p99, imbalance and durability keep the worst of a bin, rates and p50 the mean.`,
    );
  }
  for (const role of page.roles) {
    const heat = page.variants[0]?.heat[role];
    if (!heat) continue;
    if (heat.shown < heat.nodes)
      notes.push(
        `The heatmap shows ${heat.shown} of ${heat.nodes} ${role} nodes: those that a fault struck or that left, then the busiest; the rows below them are quantiles over all ${heat.nodes}.`,
      );
    if (heat.starts.length < page.time.starts.length)
      notes.push(`The heatmap of ${role} nodes has ${heat.starts.length} bins, each the maximum over its buckets.`);
  }
  const unseen = page.variants.flatMap(({ name, transfers, rebalancing }) => {
    const missing = rebalancing.movedBytes - transfers.reduce((sum, { bytes }) => sum + bytes, 0);
    return transfers.length > 0 && missing >= 1 ? [`${formatBytes(missing)} of ${name}`] : [];
  });
  if (unseen.length > 0)
    notes.push(`Where bytes went is shown for the pairs of nodes that moved most; left out: ${formatList(unseen)}.`);
  const lines = new Set(page.variants.map((variant) => JSON.stringify(variant.bands)));
  if (lines.size > 1)
    notes.push(
      'Faults that pick their target during the run struck different nodes under different variants; strips are labelled with those of the first variant.',
    );
  const missing = trials.variants
    .filter((variant) => !trials.dropped.includes(variant))
    .flatMap((variant) =>
      trials.seeds.filter((seed) => trials.at(variant, seed) === null).map((seed) => `${variant} seed ${seed}`),
    );
  if (missing.length > 0)
    notes.push(
      `Trials without a record, left out of every figure: ${missing.slice(0, 6).join(', ')}${missing.length > 6 ? ` and ${missing.length - 6} more` : ''}.`,
    );
  return notes;
}
