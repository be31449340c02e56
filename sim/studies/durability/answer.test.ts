import { expect, it } from 'vitest';
import { durabilityStudy } from './answer.ts';
import { assessDurability, type DurabilityResult } from './durability.ts';
import { questionOf } from './question.ts';
import { misfitCaution } from './repairs.ts';

const root = process.cwd();
const question = await questionOf({ nodes: 12, failures: 'scenarios/examples/outages.csv' }, root);
const { result } = await assessDurability(
  { ...question, alternatives: [] },
  { years: 200, seed: 1 },
  root,
  async () => {},
);
const misfit = { timed: { disk: 'x'.repeat(300), waitMs: 0 }, cautions: [misfitCaution('x'.repeat(300))] };
const { log } = result.assumptions;

it.each<[Partial<DurabilityResult['assumptions']>, RegExp]>([
  [{ log: null }, /^If the assumed failure rates hold, the yearly risk of loss is .+ to \d/],
  [{ ...misfit, log: null }, /^If the assumed failure rates hold and repairs fit, the yearly risk/],
  [
    { ...misfit, log: log && { ...log, machinesFrom: 'cluster' } },
    /^If default rates .*too short\) and repairs fit, the/,
  ],
  [{ ...misfit, log: log && { ...log, machinesFrom: 'log' } }, /^If 3 doubtful premises hold, the yearly risk/],
  [{ ...misfit, cautions: [...misfit.cautions, 'a pool has 1 copy'] }, /^Caution: a pool has 1 copy$/],
])('has a short headline that drops no premise: %#', (change, wanted) => {
  const assumptions = { ...result.assumptions, hostLog: null, ...change };
  const { headline } = durabilityStudy({ ...result, assumptions }, '', '');
  expect(headline).toMatch(wanted);
  expect(headline.length).toBeLessThanOrEqual(100);
});
