import { describe, expect, it } from 'vitest';
import { FaultExcuses } from './excuses.ts';
import { EndOfRunReachability } from './reachability.ts';

describe('the excuse for late work', () => {
  it.each([
    ['slow-disk', 'data', { busyMs: 150 }, true],
    ['slow-disk', 'data', { busyMs: 50 }, false],
    ['slow-disk', 'data', { distrusted: ['data'], wasTried: false }, true],
    ['slow-cpu', 'metadata', { busyMs: 150, wasTried: false }, true],
    ['slow-cpu', 'metadata', {}, false],
    ['packet-loss', 'data', {}, true],
    ['packet-loss', 'data', { wasTried: false }, false],
    ['packet-loss', 'data', { endMs: 1_500 }, false],
    ['packet-loss', 'gateway', {}, false],
    ['packet-loss', 'gateway', { distrusted: ['data'] }, true],
    ['packet-loss', 'client', {}, false],
    ['full-disk', 'data', { wasTried: false }, true],
    ['read-errors', 'dead', {}, false],
    ['duplicate', 'data', {}, false],
  ])('by %s on %s with %j is %s', (kind, target, more, isExcused) => {
    const { busyMs, endMs, ...healing } = { busyMs: 0, endMs: null, distrusted: [], wasTried: true, ...more };
    const faults = [{ kind, line: '', targets: [target], startMs: 0, endMs, effects: 1 }];
    const services = { gateways: ['gateway'], metadata: ['metadata'] };
    const reach = new EndOfRunReachability(new Map([['dead', 0]]), faults, services);
    const excuses = new FaultExcuses({ faults, services, busyMsOf: () => busyMs }, reach);
    const period = { startMs: 1_000, endMs: 2_000 };
    expect(excuses.forLateWork({ period, dataNodes: ['data', 'dead'], ...healing })).toBe(isExcused ? kind : undefined);
  });
});

it.each([
  ['crash', ['m3'], 100],
  ['crash', ['m2', 'm3'], Infinity],
  ['crash', ['m3', 'gateway'], Infinity],
  ['packet-loss', ['m3'], Infinity],
])('a lasting %s of %j excuses a late map until %d ms', (kind, targets, endMs) => {
  const faults = [{ kind, line: '', targets, startMs: 100, endMs: null, effects: 1 }];
  const services = { gateways: ['gateway'], metadata: ['m1', 'm2', 'm3'] };
  const excuses = new FaultExcuses({ faults, services }, new EndOfRunReachability(new Map(), faults, services));
  expect(excuses.forLateMap('gateway', { startMs: 0, endMs: 9_000 })).toEqual([{ startMs: 100, endMs }]);
});
