import { join } from 'node:path';
import { expect, it } from 'vitest';
import { judgeTrait } from '../../../reports/gate/judge/traits.ts';
import { programAlgorithm } from '../../conformance.ts';
import { BUGS, measureOne } from './testdata/bugs.ts';

const healthy = programAlgorithm('balancer', join(BUGS, 'balancer-coin.healthy.py'));
const faulty = programAlgorithm('balancer', join(BUGS, 'balancer-coin.faulty.py'));

it('catches a bug in a program', () => {
  const trait = 'idle backends get equal shares';
  const before = measureOne('balancer', healthy, trait);
  expect(judgeTrait(before.values, measureOne('balancer', faulty, trait))).toBe('regressed');
  expect(before.values).not.toBeNull();
});
