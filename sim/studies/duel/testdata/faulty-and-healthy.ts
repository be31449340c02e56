import { evenkeel } from '../../../testdata/command-line.ts';
import type { DuelJson } from '../verdict.ts';

/** A short duel of `STEM.faulty.mjs` with `STEM.healthy.mjs`. Gives the worst case of each, the faulty one first. */
export async function duelOfFaultyAndHealthy(stem: string, out: string, ...more: string[]): Promise<DuelJson['worst']> {
  const pair = [`${stem}.faulty.mjs`, `${stem}.healthy.mjs`];
  const { stdout } = await evenkeel(
    'duel',
    ...pair,
    '--cases',
    '20',
    '--confirm',
    '5',
    '--json',
    '--out',
    out,
    ...more,
  );
  return JSON.parse(stdout).worst;
}
