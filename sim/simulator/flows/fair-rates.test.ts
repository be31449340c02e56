import { describe, expect, it } from 'vitest';
import { Kernel } from '../kernel/kernel.ts';
import { type FlowResource, fairRates } from './fair-rates.ts';

const over = (...resources: FlowResource[]) => ({
  loads: resources.map((resource) => ({ resource, factor: 1 })),
  maxBytesPerS: Infinity,
});

describe('max-min fair rates', () => {
  it('give what a throttled or otherwise bound flow leaves to the others', () => {
    const narrow = { capacity: 20 };
    const wide = { capacity: 100 };
    expect(fairRates([over(narrow), over(narrow, wide), over(wide), { ...over(wide), maxBytesPerS: 15 }])).toEqual([
      { bytesPerS: 10, bottleneck: narrow },
      { bytesPerS: 10, bottleneck: narrow },
      { bytesPerS: 75, bottleneck: wide },
      { bytesPerS: 15, bottleneck: undefined },
    ]);
  });

  it('charge a resource by its factor, and as often as a flow names it', () => {
    const link = { capacity: 100 };
    const rates = fairRates([{ loads: [{ resource: link, factor: 8 }], maxBytesPerS: Infinity }, over(link, link)]);
    expect(rates.map(({ bytesPerS }) => bytesPerS)).toEqual([10, 10]);
  });

  it('stop at a resource without capacity, and ignore one without limit', () => {
    const link = { capacity: 100 };
    const rates = fairRates([over({ capacity: 0 }, link), over({ capacity: Infinity }, link)]);
    expect(rates.map(({ bytesPerS }) => bytesPerS)).toEqual([0, 100]);
  });

  it('overdraw nothing, and make each flow the fastest on a saturated resource', () => {
    const random = new Kernel('1').stream('flows');
    const resources = Array.from({ length: 40 }, () => ({ capacity: 10 + random.below(1000) }));
    const flows = Array.from({ length: 200 }, (_, i) =>
      over(...resources.filter((_, r) => r === i % 40 || random.below(20) === 0)),
    );
    const rates = fairRates(flows);
    const ratesOn = (resource: FlowResource | undefined) =>
      rates.filter((_, i) => flows[i]?.loads.some((load) => load.resource === resource)).map((rate) => rate.bytesPerS);
    const useOf = (resource: FlowResource | undefined) =>
      ratesOn(resource).reduce((a, b) => a + b, 0) / (resource?.capacity ?? NaN);
    for (const resource of resources) expect(useOf(resource)).toBeLessThan(1 + 1e-9);
    for (const { bytesPerS, bottleneck } of rates) {
      expect(useOf(bottleneck)).toBeGreaterThan(0.998);
      expect(bytesPerS / Math.max(...ratesOn(bottleneck))).toBeGreaterThan(0.998);
    }
  });
});
