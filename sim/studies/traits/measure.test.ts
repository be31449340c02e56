import { expect, it } from 'vitest';
import { traitVerdictOf } from '../../../reports/traits/grade.ts';
import type { BalancerDefinition } from '../../algorithms/balancers/balancer.ts';
import { primaryFirst } from '../../algorithms/balancers/primary-first.ts';
import { highest } from '../../algorithms/traits/trait.ts';
import { itemAt } from '../../base/collections.ts';
import { traitResult, traitsStudy } from './answer.ts';
import { COSTS } from './costs.ts';
import { judgeOne, measureOne } from './testdata/bugs.ts';

it.each([
  ['balancer', 'primary-first', 'a slow backend is avoided at light load', 'not attempted'],
  ['balancer', 'primary-first', 'rare errors do not shut a backend out', 'well'],
  ['balancer', 'primary-first', 'two backends get equal shares', 'badly'],
  ['balancer', 'power-of-two', 'a key keeps its backend', 'not attempted'],
  ['balancer', 'round-robin', 'close weights are told apart', 'not attempted'],
  ['balancer', 'ring-hash', 'the busier of two backends is avoided', 'not attempted'],
  ['balancer', 'power-of-two', 'close weights are told apart', 'badly'],
  ['balancer', 'deterministic-aperture', 'the only local replica is preferred', 'not attempted'],
  ['rebalancer', 'none', 'it empties a leaving node', 'not attempted'],
  ['rebalancer', 'none', 'zones are honoured in a drain', 'does not apply'],
  ['rebalancer', 'none', 'it finishes when no layout is even', 'does not apply'],
] as const)('says of the %s %s and "%s": %s', (family, algorithm, trait, verdict) => {
  expect(traitVerdictOf(measureOne(family, algorithm, trait))).toBe(verdict);
});

it('sees a preference for the own zone that shrinks to a rule for ties, although idle backends hide that', () => {
  const withPenalty = (penalty: number): BalancerDefinition<unknown> => ({
    ...primaryFirst,
    name: 'near',
    create: ({ seat }) => ({
      update() {},
      pick: (eligible) => highest(eligible, ({ inFlight, zone }) => -inFlight - (zone === seat?.zone ? 0 : penalty)),
      onDone() {},
    }),
  });
  const judge = (trait: string) =>
    judgeOne(measureOne('balancer', withPenalty(4), trait), measureOne('balancer', withPenalty(0.5), trait));
  expect(judge("requests stay in the gateway's zone")).toBe('same');
  expect(judge('the local replica is preferred under load')).toBe('regressed');
  expect(measureOne('balancer', withPenalty(0.5), 'the only local replica is preferred').isAttempted).toBe(true);
});

it('leads with a flaw that is attempted, and gives programs the grades that have a sample', () => {
  const traits = [
    measureOne('balancer', 'primary-first', 'the busier of two backends is avoided'),
    measureOne('balancer', 'primary-first', 'two backends get equal shares'),
    measureOne('rebalancer', 'none', 'it finishes when no layout is even'),
  ];
  const cost = { name: 'memory', unit: 'bytes', value: null } as const;
  const own = { name: 'mine', isOwn: true, kind: 'module', traits, costs: [cost, cost] } as const;
  const examination = { family: 'balancer', algorithms: [own] } as const;
  expect(traitsStudy(examination, '').headline).toMatch(/"two backends get equal shares": 50 % of the requests/);
  expect(traitResult(examination).algorithms[0]?.traits.map(({ grade }) => grade)).toEqual(['badly', 'badly']);
});

it('praises no group for every trait if some gave no sample', () => {
  const names = [
    'it rests when balanced',
    'it finishes when no layout is even',
    'it spreads replicas that share a zone',
  ];
  const traits = names.map((name) => measureOne('rebalancer', 'none', name));
  const cost = { name: 'memory', unit: 'bytes', value: null } as const;
  const own = { name: 'mine', isOwn: true, kind: 'module', traits, costs: [cost, cost] } as const;
  expect(JSON.stringify(traitsStudy({ family: 'rebalancer', algorithms: [own] }, '').lines)).not.toContain(
    'every trait',
  );
});

it('answers the probes of a balancer while its picks are timed', () => {
  const answered: string[] = [];
  const probing: BalancerDefinition<unknown> = {
    ...primaryFirst,
    name: 'probing',
    create: ({ probe }) => ({
      update() {},
      pick(eligible) {
        probe?.(itemAt(eligible, 1));
        return itemAt(eligible, 0);
      },
      onDone() {},
      onFeedback: ({ id }, { kind }) => void answered.push(`${kind} of ${id}`),
    }),
  };
  itemAt(COSTS.balancer, 0).prepare({ name: probing }, { nowMs: 0 }).step(0);
  expect(answered).toEqual(['probe of data-1', 'probe of data-1']);
});
