import type { Figure, RunRecord } from '../../sim/record/schema.ts';
import { formatList, inSentence, shorten } from './format.ts';
import type { Trials } from './trials.ts';

/** What the scenario expected, and whether it came true. */
export interface Outcome {
  readonly expected: string;
  /** Seeds on which it came true, of those that have a sample. */
  readonly trueOn: number;
  readonly seeds: number;
}

type Prediction = NonNullable<RunRecord['scenario']['predictions']>[number];

/** Judges each prediction whose variants ran, together with at least one other. */
export function predictionsOf(trials: Trials): readonly Outcome[] {
  const [first] = trials.ran();
  return (first?.scenario.predictions ?? []).flatMap((prediction) => judge(prediction, trials) ?? []);
}

function judge({ figure, best, worst }: Prediction, trials: Trials): Outcome | null {
  const named = trials.variants.filter((variant) => (best ?? worst ?? []).includes(variant));
  const others = trials.variants.filter((variant) => !named.includes(variant));
  const about = trials.ran().find((record) => record.figures[figure])?.figures[figure];
  if (about === undefined || about.better === 'neither') return null;
  const judged = trials.seeds.flatMap((seed) => {
    // A variant that stopped early might have refuted the prediction on this seed.
    if (trials.dropped.some((variant) => trials.at(variant, seed) === null)) return [];
    const valuesOf = (variants: readonly string[]) =>
      variants.flatMap((variant) => trials.at(variant, seed)?.figures[figure]?.value ?? []);
    const [ahead, behind] =
      best === undefined ? [valuesOf(others), valuesOf(named)] : [valuesOf(named), valuesOf(others)];
    return ahead.length === 0 || behind.length === 0 ? [] : [isAhead(ahead, behind, about.better)];
  });
  if (judged.length === 0) return null;
  const names = formatList(named.map((variant) => shorten(variant)));
  return {
    expected: `${names} ${named.length === 1 ? 'has' : 'have'} the ${best === undefined ? 'worst' : 'best'} ${inSentence(about.label)}`,
    trueOn: judged.filter(Boolean).length,
    seeds: judged.length,
  };
}

function isAhead(ahead: readonly number[], behind: readonly number[], better: Figure['better']): boolean {
  return better === 'lower' ? Math.max(...ahead) < Math.min(...behind) : Math.min(...ahead) > Math.max(...behind);
}
