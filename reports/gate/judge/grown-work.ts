import { IO_PER_OP_FIGURES } from '../../../sim/record/schema.ts';
import { type GrownCount, hasRegressed, type JudgedFigure } from '../result.ts';
import type { GateCase } from './judge.ts';

/** Harmless changes move a count by a few percent, and one that is next to nothing by any factor. */
const MIN_FACTOR = 1.1;
const MIN_RISE = { ratio: 0.01, bytes: 50 };
const MAX_COUNTS = 3;

/** The counts without a policy that grew most in the variants that regressed. */
export function findGrownWork(cases: readonly GateCase[], judged: readonly JudgedFigure[]): GrownCount[] {
  return cases
    .filter(({ modelsAhead = 0 }) => modelsAhead === 0)
    .flatMap((each) => Object.keys(each.head.variants).flatMap((variant) => grownCounts(each, variant)))
    .filter((count) => hasRegressed(judged, count))
    .sort((a, b) => a.base / a.head - b.base / b.head)
    .slice(0, MAX_COUNTS);
}

function grownCounts({ baseline, head: { scenario, variants } }: GateCase, variant: string): GrownCount[] {
  return IO_PER_OP_FIGURES.flatMap(({ name, about: { label, unit } }) => {
    const base = baseline?.variants[variant]?.work?.[name];
    const head = variants[variant]?.work?.[name];
    if (base === undefined || head === undefined || head <= MIN_FACTOR * base + MIN_RISE[unit]) return [];
    return { scenario, variant, figure: name, label, unit, base, head };
  });
}
