import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { parseSetting, settingText, valueAt, withSetting } from './set-path.ts';

describe('parseSetting', () => {
  it.each([
    ['traffic.rate=2000', 'traffic.rate', 2000],
    ['cluster.balancer=ring-hash', 'cluster.balancer', 'ring-hash'],
    ['faults.0.target=zone:a', 'faults.0.target', 'zone:a'],
    ['faults=[]', 'faults', []],
    ['traffic.mix={"get":1}', 'traffic.mix', { get: 1 }],
    ['question=is 1=1?', 'question', 'is 1=1?'],
    ['baseline=', 'baseline', ''],
    [' duration =8s', 'duration', '8s'],
  ])('reads %s', (text, path, value) => {
    expect(parseSetting(text)).toEqual({ path, value });
  });

  it.each(['', 'traffic.rate', '=5', 'traffic..rate=5', '.rate=5', 'traffic.=5'])(
    'refuses %j, and shows the form',
    (text) => {
      expect(() => parseSetting(text)).toThrow(`--set: found '${text}'; accepted: path=value`);
    },
  );

  it('round-trips any JSON value', async () => {
    await fc.assert(
      fc.property(fc.jsonValue({ maxDepth: 2 }), (value) => {
        expect(JSON.stringify(parseSetting(settingText({ path: 'a.b', value })).value)).toBe(JSON.stringify(value));
      }),
      { seed: 1, numRuns: 100 },
    );
  });
});

describe('withSetting', () => {
  const scenario = { traffic: { rate: 5, keys: { count: 2 } }, faults: [{ kind: 'crash' }, { kind: 'pause' }] };

  it('replaces one value and leaves the original as it was', () => {
    const before = structuredClone(scenario);
    expect(withSetting(scenario, { path: 'traffic.keys.count', value: 9 })).toEqual({
      ...scenario,
      traffic: { rate: 5, keys: { count: 9 } },
    });
    expect(scenario).toEqual(before);
  });

  it('reaches into lists by number, and adds one at the end', () => {
    expect(withSetting(scenario, { path: 'faults.1.kind', value: 'crash' })).toHaveProperty('faults.1.kind', 'crash');
    expect(withSetting(scenario, { path: 'faults.2', value: { kind: 'drain' } })).toHaveProperty(
      'faults.2.kind',
      'drain',
    );
    expect(scenario.faults).toHaveLength(2);
  });

  it('creates missing parents', () => {
    expect(withSetting({}, { path: 'cluster.settings.metadata.leaseMs', value: 1 })).toEqual({
      cluster: { settings: { metadata: { leaseMs: 1 } } },
    });
  });

  it.each(['first', '-1', '4', '99999999999'])('refuses %s as the number of an item', (step) => {
    expect(() => withSetting(scenario, { path: `faults.${step}`, value: 0 })).toThrow(
      /--set: faults: found '.*'; accepted: the number of an item, 0 to 2/,
    );
  });

  it('accepts the names of Object.prototype as keys', () => {
    expect(JSON.stringify(withSetting({}, { path: '__proto__.x', value: 1 }))).toBe('{"__proto__":{"x":1}}');
    expect(({} as Record<string, unknown>)['x']).toBeUndefined();
  });
});

it.each([
  ['a.b.c', { 'a.b.c': 9, 'd.e': { f: 2 } }],
  ['a.b', { 'a.b': 9, 'd.e': { f: 2 } }],
  ['d.e.g', { 'a.b.c': 1, 'd.e': { f: 2, g: 9 } }],
  ['x.y', { 'a.b.c': 1, 'd.e': { f: 2 }, 'x.y': 9 }],
])('sets %s in one variant, and keeps its other settings', (path, set) => {
  const variants = { 'v1.5': { set: { 'a.b.c': 1, 'd.e': { f: 2 } } }, v1: {} };
  expect(withSetting({ variants }, { path: `variants.v1.5.set.${path}`, value: 9 })).toEqual({
    variants: { 'v1.5': { set }, v1: {} },
  });
});

it('finds nothing behind a final dot', () => {
  expect(valueAt({ a: { b: 1 } }, 'a.')).toBeUndefined();
});

it.each([
  ['slo.users.getP99Ms', { 'users.getP99Ms': 5 }],
  ['slo.users.getP99Ms.max', { 'users.getP99Ms': { max: 5 } }],
])('sets %s as an objective on a figure of that load', (path, slo) => {
  expect(withSetting({}, { path, value: 5 })).toEqual({ slo });
});
