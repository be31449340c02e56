import { expect, it } from 'vitest';
import type { WhatIf } from '../result.ts';
import { ask, SMALL } from '../testdata/clusters.ts';
import { shortAnswer } from './short-answer.ts';

const { result } = await ask({ cluster: SMALL, drain: ['host03'] });
const warnings = [{ kind: 'peering', count: 3 }] as const;

it.each<[Partial<WhatIf>, RegExp]>([
  [{}, /^It does not fit.*: osd.1 would end at 93.2 %$/],
  [{ warnings }, /^It does not fit.*mind the cautions$/],
  [{ fits: true }, /^It fits: 19.4 TB move in .* to /],
  [{ fits: true, warnings }, /^Caution: Ceph was still finding/],
  [{ fits: true, health: { ...result.health, lost: 2 } }, /^Data is lost in 2 PGs$/],
  [{ fullest: { name: 'x'.repeat(200), percent: 99 } }, /^It does not fit[^:]*$/],
])('gives good news only without harm or doubt: %#', (change, headline) => {
  expect(shortAnswer({ ...result, ...change })).toMatch(headline);
});
