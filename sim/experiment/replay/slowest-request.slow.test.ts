import { sum } from 'simple-statistics';
import { describe, expect, it } from 'vitest';
import type { StoreEvent } from '../../store/events.ts';
import { smallScenario, trialOf, variantOf } from '../../testdata/trials.ts';
import type { ScenarioInput } from '../schema/scenario-schema.ts';
import { runTrial } from '../trial.ts';
import type { CriticalPathStep } from './result.ts';
import { replaySlowest } from './slowest-request.ts';

/** Replays the slowest request, and checks its latency against the clients' timings in an unobserved trial. */
async function slowest(cluster: object, traffic: object = {}, faults: ScenarioInput['faults'] = []) {
  const scenario = smallScenario({
    duration: '1s',
    fill: 'bulk',
    faults,
    cluster: { data: { count: 3 }, gateways: { count: 1 }, partitions: 8, ...cluster },
    traffic: { rate: 100, keys: { count: 20 }, sizes: { kind: 'fixed', bytes: 100_000 }, mix: { get: 1 }, ...traffic },
  });
  const trial = trialOf(variantOf(scenario, 'only'), 3);
  const latencies: number[] = [];
  let isMeasured = false;
  const record = await runTrial(trial, {
    onStage: (stage) => {
      isMeasured = stage === 'filled' || stage === 'ended';
    },
    onEvent: (_node, traced) => {
      const event = traced as StoreEvent;
      if (isMeasured && event.kind === 'operation') latencies.push(event.latencyMs);
    },
  });
  const { request, fingerprint } = await replaySlowest(trial, true);
  const msIn = (...phases: CriticalPathStep['phase'][]) =>
    sum(request.steps.filter(({ phase }) => phases.includes(phase)).map(({ ms }) => ms));
  expect(fingerprint).toBe(record.fingerprint);
  expect(request.among).toBe(record.operations[0]?.requests);
  expect(request.latencyMs).toBeCloseTo(Math.max(...latencies), 6);
  expect(sum(request.steps.map(({ ms }) => ms))).toBeCloseTo(request.latencyMs, 4);
  expect(request.steps.filter(({ phase, node }) => phase === 'shared' && node === request.client)).toEqual([]);
  return { ...request, msIn, longest: request.steps.reduce((a, b) => (b.ms > a.ms ? b : a)) };
}

const SLOW_DISKS = { data: { count: 3, disk: { seek: '40ms', bandwidthPerS: 1e7, queueDepth: 1 } } };

describe('the slowest request', () => {
  it('is served by a busy disk in the time of one seek and its bytes, and waits for the rest', async () => {
    const { msIn, longest, picks } = await slowest(SLOW_DISKS);
    expect(msIn('disk')).toBeCloseTo(40 + 10, 1);
    expect(longest).toMatchObject({ phase: 'disk-queue', kind: 'wait', node: picks[0]?.picked });
    // Each request that the balancer saw in flight on that node adds 50 ms of queueing.
    const open = picks[0]?.eligible.find(({ id }) => id === longest.node)?.inFlight ?? 0;
    expect(Math.abs(longest.ms / 50 - open)).toBeLessThan(1.1);
  });

  it("is followed through a gateway's queue, which other requests empty", async () => {
    const settings = { gateway: { backendLimits: { maxRequests: 1, queueTimeoutMs: 2_000 } } };
    const { msIn, longest, picks } = await slowest({ ...SLOW_DISKS, settings });
    expect(longest).toMatchObject({ phase: 'shared', node: 'gateway-1' });
    expect(msIn('disk', 'disk-queue')).toBeCloseTo(50, 1);
    expect(picks).toHaveLength(1);
  });

  it('waits for a full link apart from the 20 ms that its bytes take on each of two', async () => {
    const { msIn, longest } = await slowest({ network: { bandwidthPerS: 5e6 } }, { rate: 70 });
    expect(longest.phase).toBe('link-queue');
    expect(msIn('network')).toBeGreaterThan(40);
    expect(msIn('network')).toBeLessThan(48);
  });

  it.each([
    ['paused', { kind: 'pause', target: 'data-2' }],
    ['lost', { kind: 'crash', target: 'data-2', mode: 'machine' }],
    ['faulty-disk', { kind: 'slow-disk', target: 'data-2', factor: 100 }],
    ['cpu-queue', { kind: 'slow-cpu', target: 'gateway-1', factor: 1_000 }],
  ])('shows a fault as %s', async (phase, fault) => {
    const { steps, latencyMs } = await slowest({}, {}, [{ ...fault, at: '300ms', duration: '400ms' }]);
    const there = steps.filter((step) => step.phase === phase && step.node === fault.target);
    expect(sum(there.map(({ ms }) => ms))).toBeGreaterThan(0.3 * latencyMs);
  });

  it('may be one that fails, after its back-offs', async () => {
    const { status, msIn, slowestOkMs, latencyMs } = await slowest({}, {}, [
      { kind: 'crash', target: 'role:data', mode: 'process', at: '900ms', duration: '8s' },
    ]);
    expect(status).toBe('failed');
    expect(msIn('timer')).toBeGreaterThan(0);
    expect(slowestOkMs).toBeLessThan(latencyMs);
  });

  it.each([
    ['a put to replicated metadata', { metadata: { count: 3 } }, { mix: { put: 1 } }],
    ['a get of many coded blocks', { code: '2+1' }, { rate: 3, sizes: { kind: 'fixed', bytes: '20MiB' } }],
    ['a coded put', { code: '2+1' }, { mix: { put: 1 } }],
  ])('is followed down to the disks as %s', async (_name, cluster, traffic) => {
    const { steps } = await slowest(cluster, traffic);
    expect(steps.some(({ phase, node }) => phase === 'disk' && node.startsWith('data'))).toBe(true);
  });
});
