import { describe, expect, it } from 'vitest';
import type { StoreEvent } from '../store/events.ts';
import { mapOf } from './testdata/check-events.ts';
import { ABC, checkerFixture, crash } from './testdata/checker-fixture.ts';

describe('I15 gateways', () => {
  it('catches a pick that is not eligible, but allows for a map that was replaced lately', () => {
    const attempt = (backend: string): StoreEvent => ({
      kind: 'attempt',
      op: 'read',
      backend,
      partition: 0,
      outcome: 'ok',
      latencyMs: 1,
      retry: false,
    });
    const late = checkerFixture();
    late.map(0, 1, [ABC, ABC]);
    late.map(10_000, 2, [['a', 'b', 'd'], ABC]);
    late.checker.onEvent('gateway-0', attempt('c'), 40_000);
    expect(late.finish().get('I15')?.verdict).toBe('held');
    late.checker.onEvent('gateway-0', attempt('c'), 80_000);
    expect(late.verdict('I15')).toBe(
      'violated: 80 s: gateway-0 asked c for partition 0, which it neither holds nor receives',
    );
  });

  it.each([
    ['is cut off from metadata', 1, 'gateway-0', 'held'],
    ['got its map from a follower first', 3, 'gateway-0', 'held'],
    ['never had that map', 1, 'gateway-1', 'violated'],
  ])('judges a gateway by its own map if it %s', (_, epoch, holder, expected) => {
    const { checker, map, finish } = checkerFixture();
    map(0, 2, [ABC, ABC]);
    checker.onEvent(holder, { kind: 'map-seen', epoch, via: 'refresh', map: mapOf(epoch, [['d'], ABC]) }, 1);
    const attempt = { backend: 'd', partition: 0, outcome: 'ok', latencyMs: 1, retry: false } as const;
    checker.onEvent('gateway-0', { kind: 'attempt', op: 'read', ...attempt }, 80_000);
    expect(finish().get('I15')?.verdict).toBe(expected);
  });

  it('catches attempts and retries beyond their budget, and answers without request', () => {
    const limits = { clientAttempts: 3, retries: { ratio: 0.1, burst: 1 } };
    const greedy = checkerFixture({ limits });
    greedy.get(100, 0, 0, { attempts: 4 });
    expect(greedy.verdict('I15')).toBe('violated: 0.1 s: a get of k took 4 attempts; 3 are allowed');
    const retrying = checkerFixture({ limits });
    for (let i = 0; i < 22; i++) {
      const retry = i >= 20;
      retrying.checker.onEvent(
        'gateway-0',
        { kind: 'attempt', op: 'read', backend: 'a', partition: 0, outcome: 'ok', latencyMs: 1, retry },
        i,
      );
    }
    expect(retrying.finish().get('I15')?.verdict).toBe('held');
    for (let i = 0; i < 2; i++) {
      retrying.checker.onEvent(
        'gateway-0',
        { kind: 'attempt', op: 'read', backend: 'a', partition: 0, outcome: 'ok', latencyMs: 1, retry: true },
        99,
      );
    }
    expect(retrying.verdict('I15')).toBe(
      'violated: gateway-0 made 4 retries on 20 first attempts; its budget allows 3',
    );
    expect(checkerFixture().verdict('I15', { sent: 10, answered: 11 })).toBe(
      'violated: 11 answers came to 10 requests',
    );
  });

  it('gives a gateway its burst again after a restart', () => {
    const run = (restarts: boolean) => {
      const { checker, finish } = checkerFixture({ limits: { retries: { ratio: 0.1, burst: 1 } } });
      const attempt = (retry: boolean) =>
        checker.onEvent(
          'gateway-0',
          { kind: 'attempt', op: 'read', backend: 'a', partition: 0, outcome: 'ok', latencyMs: 1, retry },
          1,
        );
      for (let i = 0; i < 24; i++) attempt(i >= 20);
      if (restarts) checker.nodeState('gateway-0', 'up', 2, 2);
      return finish().get('I15')?.verdict;
    };
    expect(run(false)).toBe('violated');
    expect(run(true)).toBe('held');
  });

  it('refills the burst of a gateway after the time of its budget', () => {
    const run = (everyMs: number) => {
      const { checker, finish } = checkerFixture({ limits: { retries: { ratio: 0, burst: 2, everyMs } } });
      for (const ms of [0, 1, 1_000, 1_001]) {
        const event = {
          kind: 'attempt',
          op: 'read',
          backend: 'a',
          partition: 0,
          outcome: 'ok',
          latencyMs: 1,
          retry: true,
        } as const;
        checker.onEvent('gateway-0', event, ms);
      }
      return finish().get('I15')?.verdict;
    };
    expect([run(1_000), run(1_002)]).toEqual(['held', 'violated']);
  });

  it('limits the attempts of a client in every case, but not its requests to metadata', () => {
    const run = (change: object) => {
      const { checker, operation, finish } = checkerFixture({ limits: { clientAttempts: 3 } });
      for (let term = 1; term <= 3; term++) {
        checker.onEvent('metadata-0', { kind: 'election', term, leader: 'metadata-0' }, term);
      }
      operation(100, change);
      return finish({ faults: [crash], faultsPlanned: 1 }).get('I15')?.verdict;
    };
    expect(run({ attempts: 4 })).toBe('violated');
    expect(run({ attempts: 3, metadataAttempts: 40 })).toBe('held');
  });

  it('compares the counters of gateways with their events and limits', () => {
    const verdict = (counts: object) => {
      const { checker, verdict } = checkerFixture({ limits: { gatewayAttempts: (owners) => 2 * owners } });
      checker.onEvent('m', { kind: 'epoch', map: mapOf(1, [['a', 'b']]), why: '' }, 0);
      for (let i = 0; i < 5; i++) {
        const attempt = {
          kind: 'attempt',
          op: 'read',
          backend: 'a',
          partition: 0,
          outcome: 'ok',
          latencyMs: 1,
        } as const;
        checker.onEvent('g', { ...attempt, retry: i === 4 }, 1);
      }
      const counted = { node: 'g', requests: 4, answers: 4, attempts: 5, retries: 1, ...counts };
      return verdict('I15', { gateways: [counted] });
    };
    expect(verdict({})).toMatch('held');
    expect(verdict({ answers: 5 })).toBe('violated: g gave 5 answers to 4 requests');
    expect(verdict({ requests: 1, answers: 1 })).toBe(
      'violated: g made 5 attempts for 1 requests; 4 are allowed for each',
    );
    expect(verdict({ attempts: 6 })).toBe('violated: g counted 6 attempts, 1 of them retries, and reported 5 and 1');
  });
});
