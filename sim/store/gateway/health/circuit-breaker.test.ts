import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { PolicyRig } from '../../testdata/policy-rig.ts';
import type { AttemptVerdict } from '../traffic-window.ts';
import { CIRCUIT_OPEN } from './backend-pool.ts';
import { CallWindow, CircuitBreaker } from './circuit-breaker.ts';
import { policySettings } from './config.ts';

const OPEN_MS = 5_000;

function rigWith(settings: Readonly<Record<string, unknown>> = {}): PolicyRig {
  const rig = new PolicyRig(3);
  rig.start(new CircuitBreaker(rig, policySettings.circuitBreaker.unwrap().parse(settings)));
  return rig;
}

const isOpen = (rig: PolicyRig, number = 1) => (rig.backend(number).exclusions & CIRCUIT_OPEN) !== 0;
const times = (count: number, verdict: AttemptVerdict): AttemptVerdict[] => Array<AttemptVerdict>(count).fill(verdict);

describe('a circuit', () => {
  it('opens after faults in a row, that of its own backend only', () => {
    const rig = rigWith();
    rig.play(1, ...times(4, 'fault'), 'success', ...times(4, 'fault'), 'nothing');
    expect(isOpen(rig)).toBe(false);
    rig.play(1, 'fault');
    expect([isOpen(rig), isOpen(rig, 2)]).toEqual([true, false]);
    expect(rig.decisions).toEqual(['circuit-breaker data-1 open']);
    expect(rig.metrics.circuitsOpened).toBe(1);
  });

  // Resilience4j, `checkIfThresholdsExceeded`: at the threshold, and after each call, be it a success.
  it('opens at a share of faults among the last calls, once there are enough', () => {
    const rig = rigWith({ consecutiveFaults: 0, failureShare: 0.5, minimumCalls: 20, windowCalls: 40 });
    rig.play(1, ...times(19, 'fault'));
    expect(isOpen(rig)).toBe(false);
    rig.play(1, 'success');
    expect(isOpen(rig)).toBe(true);
    rig.play(2, ...times(21, 'success'), ...times(19, 'fault'));
    expect(isOpen(rig, 2)).toBe(false);
    // The oldest success leaves the window.
    rig.play(2, 'fault');
    expect(isOpen(rig, 2)).toBe(true);
  });

  it('lets its probes through after the pause, and closes when they end well', () => {
    const rig = rigWith({ probes: 2 });
    rig.play(1, ...times(5, 'fault'));
    rig.run(OPEN_MS - 1);
    expect(isOpen(rig)).toBe(true);
    rig.run(1);
    expect(isOpen(rig)).toBe(false);
    rig.play(1, 'success', 'success');
    expect(rig.decisions.slice(1)).toEqual(['circuit-breaker data-1 half-open', 'circuit-breaker data-1 close']);
    rig.play(1, ...times(4, 'fault'));
    expect(isOpen(rig)).toBe(false);
  });

  it('has no room while its probes are on their way', () => {
    const rig = new PolicyRig(1);
    const policy = rig.start(new CircuitBreaker(rig, policySettings.circuitBreaker.unwrap().parse({ probes: 2 })));
    rig.play(1, ...times(5, 'fault'));
    rig.run(OPEN_MS);
    const backend = rig.backend(1);
    policy.sent(backend);
    expect(isOpen(rig)).toBe(false);
    policy.sent(backend);
    expect(isOpen(rig)).toBe(true);
    // A probe without a result gives its turn back.
    policy.ended(backend, 'nothing', rig.nowMs);
    expect(isOpen(rig)).toBe(false);
  });

  // Resilience4j, CircuitBreakerStateMachineTest: half-open, four calls permitted, both limits at a half, slow after
  // four seconds. Each probe by how it ends and after how long, in s.
  it.each([
    {
      test: 'FailureRateIsAboveThreshold',
      probes: ['fault', 'fault', 'success', 'fault'],
      tookS: [0, 0, 0, 0],
      chose: 'open',
    },
    {
      test: 'FailureIsBelowThreshold',
      probes: ['fault', 'success', 'success', 'success'],
      tookS: [0, 0, 0, 0],
      chose: 'close',
    },
    { test: 'SlowCallRateIsAboveThreshold', probes: times(4, 'success'), tookS: [5, 5, 5, 1], chose: 'open' },
    {
      test: 'shouldReleasePermissionWhenExceptionIgnored',
      probes: ['success', 'success', 'success', 'nothing', 'fault'],
      tookS: [0, 0, 0, 0, 0],
      chose: 'close',
    },
    {
      test: 'shouldIgnoreExceptionsAndThenTransitionToClosed',
      probes: [...times(4, 'nothing'), ...times(4, 'success')],
      tookS: [0, 0, 0, 0, 0, 0, 0, 0],
      chose: 'close',
    },
  ] as const)('judges all its probes together, as Resilience4j’s: $test', ({ probes, tookS, chose }) => {
    const rig = new PolicyRig(1);
    const settings = { failureShare: 0.5, slowShare: 0.5, slowMs: 4_000, probes: 4, minimumCalls: 5 };
    const policy = rig.start(new CircuitBreaker(rig, policySettings.circuitBreaker.unwrap().parse(settings)));
    rig.play(1, ...times(5, 'fault'));
    rig.run(OPEN_MS);
    probes.forEach((verdict, i) => {
      expect(rig.decisions.at(-1)).toBe('circuit-breaker data-1 half-open');
      expect(isOpen(rig)).toBe(false);
      const sentMs = rig.nowMs;
      policy.sent(rig.backend(1));
      rig.run((tookS[i] ?? 0) * 1_000);
      policy.ended(rig.backend(1), verdict, sentMs);
    });
    expect(rig.decisions.at(-1)).toBe(`circuit-breaker data-1 ${chose}`);
    expect(isOpen(rig)).toBe(chose === 'open');
  });

  // Resilience4j, CircuitBreakerMetrics: of probes too, no more than the least number of calls is waited for.
  it('judges its probes as soon as there are as many as a closed circuit needs', () => {
    const rig = rigWith({ probes: 4, minimumCalls: 2 });
    rig.play(1, 'fault', 'fault');
    rig.run(OPEN_MS);
    rig.play(1, 'success');
    expect(rig.decisions.at(-1)).toBe('circuit-breaker data-1 half-open');
    rig.play(1, 'success');
    expect(rig.decisions.at(-1)).toBe('circuit-breaker data-1 close');
  });

  // Resilience4j, `shouldOpenAfterSlowCallRateThresholdExceeded`: the fifth call is the third slow one.
  it('opens at a share of slow calls, whether they end well or not', () => {
    const rig = new PolicyRig(1);
    const settings = { failureShare: 1, slowShare: 0.5, slowMs: 4_000, minimumCalls: 5 };
    const policy = rig.start(new CircuitBreaker(rig, policySettings.circuitBreaker.unwrap().parse(settings)));
    const opened = [5_000, 5_000, 100, 100, 5_000].map((tookMs, i) => {
      rig.run(tookMs);
      policy.ended(rig.backend(1), i === 0 || i === 2 ? 'fault' : 'success', rig.nowMs - tookMs);
      return isOpen(rig);
    });
    expect(opened).toEqual([false, false, false, false, true]);
  });

  // Resilience4j, `maxWaitDurationInHalfOpenState`.
  it('opens again when its probes take too long, if it does not wait for ever', () => {
    const waiting = (halfOpenMs: number) => {
      const rig = rigWith({ halfOpenMs });
      rig.play(1, ...times(5, 'fault'));
      rig.run(OPEN_MS);
      rig.play(1, 'success', 'success');
      rig.run(999);
      expect(isOpen(rig)).toBe(false);
      rig.run(1);
      return isOpen(rig);
    };
    expect([waiting(0), waiting(1_000)]).toEqual([false, true]);
    const closed = rigWith({ halfOpenMs: 1_000 });
    closed.play(1, ...times(5, 'fault'));
    closed.run(OPEN_MS);
    closed.play(1, ...times(3, 'success'));
    closed.run(1_000);
    expect(isOpen(closed)).toBe(false);
  });

  it('remembers no calls from before it opened', () => {
    const rig = rigWith({ consecutiveFaults: 0, minimumCalls: 10, windowCalls: 10, probes: 1 });
    rig.play(1, ...times(10, 'fault'));
    rig.run(OPEN_MS);
    rig.play(1, 'success', ...times(9, 'fault'));
    expect(isOpen(rig)).toBe(false);
    rig.play(1, 'fault');
    expect(isOpen(rig)).toBe(true);
  });

  it('is not moved by calls that were sent before its pause was over', () => {
    const rig = new PolicyRig(1);
    const policy = rig.start(new CircuitBreaker(rig, policySettings.circuitBreaker.unwrap().parse({})));
    rig.play(1, ...times(5, 'fault'));
    policy.ended(rig.backend(1), 'fault', 0);
    rig.run(OPEN_MS);
    policy.ended(rig.backend(1), 'fault', 10);
    for (let i = 0; i < 3; i++) policy.ended(rig.backend(1), 'success', 10);
    expect(rig.decisions).toEqual(['circuit-breaker data-1 open', 'circuit-breaker data-1 half-open']);
  });

  it('stops changing state after its node has left', () => {
    const rig = new PolicyRig(2);
    const policy = rig.start(new CircuitBreaker(rig, policySettings.circuitBreaker.unwrap().parse({})));
    rig.play(1, ...times(5, 'fault'));
    policy.update(rig.backends.slice(1));
    rig.run(2 * OPEN_MS);
    expect(rig.decisions).toEqual(['circuit-breaker data-1 open']);
  });
});

describe('the window of calls', () => {
  it('counts the faults and the slow ones among the last so many', async () => {
    const call = fc.record({ fault: fc.boolean(), slow: fc.boolean() });
    await fc.assert(
      fc.property(fc.array(call, { maxLength: 60 }), fc.integer({ min: 1, max: 20 }), (calls, size) => {
        const window = new CallWindow(size);
        for (const { fault, slow } of calls) window.add(fault, slow);
        const last = calls.slice(-size);
        expect([window.calls, window.faults, window.slow]).toEqual([
          last.length,
          last.filter(({ fault }) => fault).length,
          last.filter(({ slow }) => slow).length,
        ]);
      }),
      { seed: 1, numRuns: 200 },
    );
  });
});
