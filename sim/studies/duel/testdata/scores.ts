import seedrandom from 'seedrandom';
import { duelScoreOf } from '../verdict.ts';

/** A contestant's results on ten seeds, scattered around this latency. */
export function around(ms: number, variant: string) {
  const random = seedrandom.alea(variant);
  const figure = () => ({ label: 'p99', unit: 'ms', better: 'lower', value: ms * Math.exp(random()) }) as const;
  return duelScoreOf(
    variant,
    Array.from({ length: 10 }, () => ({ figure: figure(), availability: 1, violated: [] })),
  );
}
