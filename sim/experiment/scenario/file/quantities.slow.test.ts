import { expect, it } from 'vitest';
import { z } from 'zod';
import { HOME } from '../../../installation.ts';
import { FIGURES } from '../../../record/schema.ts';
import { faultRegistry } from '../../faults/operations.ts';
import { defineScenario } from '../../schema/define-scenario.ts';
import { at } from '../../time-line.ts';
import { loadScenario, resolveVariant } from '../load.ts';
import { allSettings } from '../reference/settings.ts';
import { overrides } from './override.ts';
import { formatWithUnit, parseQuantities } from './quantities.ts';

const load = (values: object) => loadScenario(HOME, 'sim/testdata/two-variants.ts', overrides('--set', values));
const RATE = 'cluster.settings.metadata.transfers.bytesPerSecond';
const TIMEOUT = 'cluster.settings.gateway.attemptTimeoutMs';

it.each<[string, number, (value: string | number) => object]>([
  ['1.1s', 1_100, (value) => ({ [TIMEOUT]: value })],
  ['16mb', 16e6, (value) => ({ [RATE]: value })],
  ['16 MiB/s', 16_777_216, (value) => ({ 'variants.chance.set': { [RATE]: value } })],
  ['2m', 120_000, (decayMs) => ({ 'variants.chance.balancer': { name: 'ewma', options: { decayMs } } })],
  ['300us', 0.3, (meanMs) => ({ 'cluster.network.latency.rack': { kind: 'fixed', meanMs } })],
  ['-1h', -3_600_000, (byMs) => ({ faults: [at('500ms').clockJump('data-1', { byMs })] })],
  ['2m', 120, (max) => ({ slo: { unavailableSeconds: { max } } })],
  ['99.9%', 0.999, (min) => ({ 'variants.chance.expect': { figures: { availability: { min } } } })],
  ['30%', 0.3, (rate) => ({ faults: [{ kind: 'packet-loss', at: '500ms', target: 'data-1', rate }] })],
  ['7 %', 0.07, (put) => ({ 'variants.chance.set': { 'traffic.mix': { get: 0.93, put } } })],
  ['20%', 0.2, (share) => ({ 'traffic.phases': [{ kind: 'hot-key', at: 0, share }] })],
  ['80%', 0.8, (low) => ({ 'variants.chance.rebalancer': { name: 'watermarks', options: { low } } })],
  ['1%', 0.01, (leastGain) => ({ 'variants.chance.rebalancer': { name: 'weighted-move', options: { leastGain } } })],
  ['5%', 5, (threshold) => ({ 'variants.chance.placement': { name: 'hash-slots', options: { threshold } } })],
  ['5%', 5, (worsePercent) => ({ gate: { getP99Ms: { kind: 'paired', worsePercent } } })],
])('plays the same trial for %s as for %d', async (text, number, settings) => {
  const { settings: shown, ...plain } = resolveVariant(await load(settings(number)), 'chance');
  expect(resolveVariant(await load(settings(text)), 'chance')).toMatchObject(plain);
});

it('refuses a size for a time', async () => {
  await expect(load({ [TIMEOUT]: '1mb' })).rejects.toThrow(/attemptTimeoutMs: found .1mb.; accepted: ms, or a time/);
});

it('knows the unit of every setting and figure that has one', () => {
  const unknown = allSettings().filter(
    ({ path, unit }) => /^(time|size)/.test(unit) && !formatWithUnit({ path, value: 1 }),
  );
  expect(unknown).toEqual([]);
  const texts: Record<string, string> = { ms: '7ms', s: '7s', bytes: '7b' };
  for (const [name, { unit }] of Object.entries(FIGURES))
    expect(parseQuantities(texts[unit] ?? '700%', `slo.${name}.max`), name).toBe(7);
});

it('takes a percentage for every field of a fault that ends at 1', () => {
  const shares = faultRegistry(() => undefined)
    .kinds()
    .flatMap(({ params }) => Object.entries(params.shape))
    .filter(([, field]) => z.safeParse(field, 0.3).success && !z.safeParse(field, 2).success);
  expect(shares.length).toBeGreaterThan(5);
  for (const [name] of shares) expect(parseQuantities('30%', `faults.0.${name}`), name).toBe(0.3);
});

it('refuses a percentage for a number that is no share', async () => {
  await expect(load({ 'traffic.rate': '30%' })).rejects.toThrow(/traffic.rate: found .30%/);
});

it('leaves the texts that a plugin takes', () => {
  const name = {
    name: 'mine',
    create: () => {},
    options: z.object({ aMs: z.string(), bMs: z.number(), c: z.number() }),
  };
  expect(parseQuantities({ name, options: { aMs: '1s', bMs: '1s', c: '5%' } })).toEqual({
    name,
    options: { aMs: '1s', bMs: 1_000, c: 0.05 },
  });
});

it('takes texts in a typed scenario', () => {
  const scenario = defineScenario({
    name: 'a',
    question: 'q',
    hypothesis: 'h',
    duration: '1s',
    variants: {},
    cluster: { data: { count: 3 }, hosts: { sliceMs: '3ms' } },
    traffic: { rate: 1, keys: { count: 1 }, mix: { get: '90%', put: '10%' } },
    faults: [at(0).packetLoss('data-1', { rate: '30%' })],
    slo: { getP99Ms: { max: '1s' } },
  });
  expect(parseQuantities(scenario)).toMatchObject({
    cluster: { hosts: { sliceMs: 3 } },
    traffic: { mix: { get: 0.9, put: 0.1 } },
    faults: [{ rate: 0.3 }],
    slo: { getP99Ms: { max: 1_000 } },
  });
});

it('reads 100TB as on a disk’s label, without a warning', async () => {
  const { scenario, warnings } = await load({ 'cluster.data.disk.capacity': '100TB' });
  expect([scenario.cluster.data.disk?.capacity, warnings]).toEqual([100e12, []]);
});

it('labels the values of a sweep, and keeps the names of its variants', async () => {
  const { sweep } = await load({ sweep: { [RATE]: [4e6, '16MiB', 4_000_001] } });
  expect(sweep?.axis.labels).toEqual(['4 MB/s', '16 MiB/s', '4\u202f000\u202f001 B/s']);
  expect(sweep?.variants.has('chance bytesPerSecond=4000000')).toBe(true);
  await expect(load({ sweep: { [TIMEOUT]: ['1s', 1_000] } })).rejects.toThrow('found 1 s twice');
});
