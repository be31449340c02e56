import type { Trials } from '../../compare/statistics/trials.ts';
import type { PageData } from './model.ts';

/** The notes that tell the reader which seed the charts show, and which data they merge or leave out. */
export function omittedDataNotes(page: PageData, trials: Trials): string[] {
  return [...seedNotes(page), ...faultTargetNotes(page), ...missingTrialNotes(trials)];
}

function seedNotes({ seed, seeds, sharedSeeds, isWorstSeed }: PageData): string[] {
  if (seeds <= 1) return [];
  const among = sharedSeeds < seeds ? `the ${sharedSeeds} that all drawn variants ran` : seeds;
  const which = isWorstSeed ? 'that the answer describes' : 'on which the variants stand closest to their own medians';
  return [
    `Charts over time, lists and tables show seed ${seed} of ${among}, the one ${which}; ` +
      'the scorecard and the percentiles take all seeds that a variant ran.',
  ];
}

function faultTargetNotes({ variants }: PageData): string[] {
  if (new Set(variants.map(({ bands }) => JSON.stringify(bands))).size <= 1) return [];
  return [
    'Faults that pick their target during the run struck different nodes under different variants; ' +
      'strips are labelled with those of the first variant.',
  ];
}

function missingTrialNotes(trials: Trials): string[] {
  const missing = trials.variants
    .filter((variant) => !trials.dropped.includes(variant))
    .flatMap((variant) =>
      trials.seeds.filter((seed) => trials.at(variant, seed) === null).map((seed) => `${variant} seed ${seed}`),
    );
  if (missing.length === 0) return [];
  const more = missing.length > 6 ? ` and ${missing.length - 6} more` : '';
  return [`Trials without a record, left out of every figure: ${missing.slice(0, 6).join(', ')}${more}.`];
}
