import { expect, it } from 'vitest';
import type { Price } from '../../decision/price.ts';
import { describePrices } from './prices.ts';

it('qualifies the latency of a rival that fails requests, and not the price that follows it', () => {
  const price = { atLeast: false, isWide: true };
  const prices: Price[] = [
    {
      ...price,
      kind: 'latency',
      figure: 'getP99Ms',
      label: 'Get, p99',
      unit: 'ms',
      from: 50,
      to: 60,
      isFromSurvivors: true,
    },
    { ...price, kind: 'space', figure: 'storageOverhead', label: 'Storage overhead', unit: 'ratio', from: 1.5, to: 3 },
  ];
  expect(describePrices('copies', 'coded', prices).split('; ')).toEqual([
    expect.stringMatching(/^get p99 .*, not counting the requests that fail there$/),
    expect.stringMatching(/^storage overhead .* the space$/),
  ]);
});
