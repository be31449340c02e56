import { join } from 'node:path';
import { expect, it } from 'vitest';
import { traitVerdictOf } from '../../../reports/traits/grade.ts';
import { programAlgorithm } from '../../conformance.ts';
import { BUGS, judgeOne, measureOne } from './testdata/bugs.ts';

const healthy = programAlgorithm('balancer', join(BUGS, 'balancer-coin.healthy.py'));
const faulty = programAlgorithm('balancer', join(BUGS, 'balancer-coin.faulty.py'));

it('catches a bug in a program', () => {
  const trait = 'idle backends get equal shares';
  const before = measureOne('balancer', healthy, trait);
  expect(judgeOne(before, measureOne('balancer', faulty, trait))).toBe('regressed');
  expect(traitVerdictOf(before)).toBe('well');
});
