import { describe, expect, it } from 'vitest';
import { families } from '../../experiment/schema/scenario-schema.ts';
import { resolveTrial } from '../../fuzz/fuzz-trial.ts';
import { RandomChoices } from '../../simulator/kernel/random-choices.ts';
import { drawCase, scenarioOf } from './cases.ts';
import { contestantsOf, familyOf } from './contestants.ts';
import { type DuelTrialOutcome, duel, type Pair } from './duel.ts';

const p99 = (value: number, availability = 1): DuelTrialOutcome => ({
  figure: { label: 'p99', unit: 'ms', better: 'lower', value },
  availability,
  violated: [],
});

/** The kinds of ingredients that a duel finds when a simple model replaces the simulator. */
async function found(model: (has: (kind: string) => boolean, seed: number) => Pair<DuelTrialOutcome>) {
  const { worst } = await duel(
    { family: 'balancer', seed: 1, cases: 80, seeds: 3 },
    async (ingredients, seed) => model((wanted) => ingredients.some(({ kind }) => kind === wanted), seed),
    () => {},
  );
  return worst.map(({ ingredients }) => ingredients.map(({ kind }) => kind));
}

describe('the search of a duel', () => {
  it('finds the planted weakness of each side, and nothing else', async () => {
    const kinds = await found((has) => [
      p99(20 * (has('skew') ? 3 : 1) * (has('gateways') ? 3 : 1)),
      p99(has('slow-disk') ? 400 : 20),
    ]);
    expect(kinds).toEqual([['gateways', 'skew'], ['slow-disk']]);
  });

  it('prefers a steady loss to a large one on some seeds', async () => {
    const [kinds] = await found((has, seed) => [p99(has('load') && seed % 2 ? 900 : has('skew') ? 40 : 20), p99(20)]);
    expect(kinds).toEqual(['skew']);
  });

  it('drops a large loss that only the seeds of the mutations show', async () => {
    const isLucky = (seed: number) => seed <= 1_000_003;
    const [kinds] = await found((has, seed) => [
      p99(has('load') && isLucky(seed) ? 900 : has('skew') ? 40 : 20),
      p99(20),
    ]);
    expect(kinds).toEqual(['skew']);
  });

  it('gives no win to an algorithm that is fast because it fails requests', async () => {
    expect(await found((has) => [p99(20), has('load') ? p99(2, 0.9) : p99(20)])).toEqual([[], []]);
  });

  it('does not search on the seeds that confirm', async () => {
    expect(await found((has, seed) => [p99(has('load') && seed <= 3 ? 900 : 20), p99(20)])).toEqual([[], []]);
  });

  it.each(families)('draws valid scenarios for a %s', (family) => {
    const random = new RandomChoices(1, family);
    for (let i = 0; i < 15; i++) {
      const input = { ...scenarioOf(family, drawCase(random, family)), variants: { all: {} } };
      expect(() => resolveTrial({ seed: 1, mode: 'all', input })).not.toThrow();
    }
  });
});

describe('the contestants of a duel', () => {
  it('belong to the family that ships their names', async () => {
    expect(await familyOf('.', ['rendezvous', './mine.ts'])).toBe('balancer');
    expect(await familyOf('.', ['rendezvous', '{"name":"ring"}'])).toBe('placement');
    expect(await familyOf('.', ['power-of-two', 'hot-keys'])).toBe('rebalancer');
  });

  it.each([
    ['all', 'accepted: one algorithm'],
    ['randon', /^balancer: found 'randon'.*did you mean/],
    ['./absent.ts', 'an existing file'],
  ])('do not include %s', async (word, message) => {
    await expect(contestantsOf('.', 'balancer', ['random', word])).rejects.toThrow(message);
  });
});
