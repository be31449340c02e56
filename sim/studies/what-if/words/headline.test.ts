import { expect, it } from 'vitest';
import { HOUR_MS } from '../../../base/units.ts';
import { notice } from '../../../notices/notice.ts';
import type { WhatIf } from '../result.ts';
import { ask, SMALL } from '../testdata/clusters.ts';
import { headlineAndReason } from './headline.ts';

const question = { cluster: SMALL, drain: ['host:host03'] };
const { result } = await ask(question);
const named = (name: string) => result.disks.map((disk) => ({ ...disk, name }));

it.each<[Partial<WhatIf>, RegExp]>([
  [{}, /^After draining host03, the data does not fit: osd.1 reaches 93.2 %, above Ceph’s limit of 90 %$/],
  [{ fits: true }, /^Draining host03 fits: it moves 19.4 TB in .* to /],
  [{ fits: true, notices: [notice('peering', 'decisive', { count: 3 })] }, /^Draining host03 seems to fit/],
  [{ fits: null }, /^Draining host03 moves 19.4 TB in /],
  [{ fits: true, health: { ...result.health, inactive: 2 } }, /^After draining host03, 2 PGs would be inactive/],
  [{ health: { ...result.health, lost: 2, inactive: 2 } }, /^After draining host03, data is lost: .* 2 PGs$/],
  [{ disks: named('x'.repeat(200)) }, /^After draining host03, the data does not fit$/],
])('gives the worst news first, in a short headline: %#', (change, headline) => {
  expect(headlineAndReason({ ...result, ...change }, question).headline).toMatch(headline);
});

it.each([
  [17.6, 95.6, '18 to 96 h, at 60 to 11 MB/s a disk'],
  [31.2, 173, '31 to 170 h, at 60 to 11 MB/s a disk'],
  [72, 400, '3 to 17 days, at 60 to 11 MB/s a disk'],
  [0.2, 1.1, '12 to 66 min, at 60 to 11 MB/s a disk'],
  [17.6, 17.6, '17.6 h'],
])('gives %d to %d hours in one unit, with the reason for the range', (fastHours, slowHours, time) => {
  const duration = result.duration && {
    fast: { ...result.duration.fast, ms: fastHours * HOUR_MS },
    slow: { ...result.duration.slow, ms: slowHours * HOUR_MS },
  };
  const { headline } = headlineAndReason({ ...result, fits: null, duration }, question);
  expect(headline).toBe(`Draining host03 moves 19.4 TB in ${time}`);
});
