import { sumSimple } from 'simple-statistics';
import { describe, expect, it } from 'vitest';
import { answerComparison } from '../../../reports/compare/answer.ts';
import { buildScorecard } from '../../../reports/compare/statistics/scorecard.ts';
import { findHarms } from '../../../reports/compare/topics/causes/harm.ts';
import { syntheticComparison } from '../../../reports/testdata/synthetic.ts';
import { recordSchema } from '../../record/schema.ts';
import { smallScenario, trialOf, variantOf } from '../../testdata/trials.ts';
import { trialOf as longTrialOf } from '../long-run/testdata/runs.ts';
import type { ScenarioInput } from '../schema/scenario-schema.ts';
import { runTrial } from '../trial.ts';

const TRAFFIC = {
  rate: 150,
  keys: { count: 100, popularity: { kind: 'uniform' } },
  sizes: { kind: 'fixed', bytes: '8KiB' },
  mix: { get: 0.9, put: 0.1 },
} as const;
const AVAILABLE = { availability: { min: 0.999 } };
const FAST = { getP99Ms: { max: 100 } };
const BRIEFLY = { at: '2s', duration: '3s' };

function clusterWith(changes: Partial<ScenarioInput['cluster']>): ScenarioInput['cluster'] {
  return { data: { count: 6 }, partitions: 16, balancer: 'round-robin', ...changes };
}

async function explain(changes: Partial<ScenarioInput>) {
  const scenario = smallScenario({ duration: '8s', cluster: clusterWith({}), traffic: TRAFFIC, ...changes });
  const record = await runTrial(trialOf(variantOf(scenario, 'only'), 1));
  const made = syntheticComparison({ variants: ['only'], seeds: 1, dataNodes: 3, buckets: 2, calm: true });
  const comparison = { ...made.comparison, scenario: scenario.name };
  const { scorecard, leads } = answerComparison({ comparison, records: [record] });
  const lead = leads.find(({ kind }) => kind === 'causes');
  const notices = leads.find(({ kind }) => kind === 'safeguards')?.notices ?? [];
  const [harm] = findHarms([record], scorecard);
  const [all] = record.operations;
  expect(recordSchema.safeParse(record).error).toBeUndefined();
  const lost = record.harmed?.find(({ figure }) => figure === 'availability')?.requests ?? 0;
  expect(lost, 'every lost request has a cause').toBe((all?.failed ?? 0) + (all?.unknown ?? 0));
  return {
    record,
    harm,
    cause: harm?.causes[0],
    notices,
    lead,
    metadata: leads.find(({ kind }) => kind === 'metadata'),
  };
}

describe('a missed objective', () => {
  it('names the slow node with its time, and without a replay blames no fault', async () => {
    const { cause, lead } = await explain({
      slo: FAST,
      faults: [{ kind: 'slow-disk', target: 'data-2', factor: 40, ...BRIEFLY }],
    });
    expect(cause).toMatchObject({ role: 'data', how: 'slow', nodes: ['data-2'] });
    expect(cause?.span).toEqual({ fromMs: expect.closeTo(2_200, -3), toMs: expect.closeTo(4_800, -3) });
    expect(lead?.why?.[0]).toMatch(
      /^the slow reads waited for data-2, whose disk was \d+ % busy from [\d.]+ s to [\d.]+ s$/,
    );
  });

  it('gives the time of the node that it names, not that of another slow node', async () => {
    const faults = [
      { kind: 'delay', target: 'data-5', byMs: 120, at: '1s', duration: '500ms' },
      { kind: 'delay', target: 'data-2', byMs: 120, at: '5s', duration: '2500ms' },
    ];
    const { cause } = await explain({ slo: FAST, faults });
    expect(cause?.share).toBeLessThan(0.9);
    expect(cause).toMatchObject({ nodes: ['data-2'], span: { fromMs: expect.closeTo(5_200, -3) } });
  });

  it('does not call two periods, at the start and at the end, the whole run', async () => {
    const faults = ['1s', '7s'].map((at) => ({ kind: 'delay', target: 'data-2', byMs: 120, at, duration: '800ms' }));
    expect((await explain({ slo: FAST, faults })).cause?.span).toMatchObject({ hasPause: true });
  });

  it('is not explained by the moves of a long run if it is one for the time before or after them', async () => {
    const slo = { getP99BeforeMs: { max: 1 }, getP99Ms: { max: 1 }, getP99AfterMs: { max: 1 } };
    const record = await runTrial(
      await longTrialOf('heal-a-terabyte.yaml', { duration: '4s', 'traffic.keys.count': 40, slo }),
    );
    const { comparison } = syntheticComparison({ variants: [record.variant.name], seeds: 1, dataNodes: 3, buckets: 2 });
    const scorecard = buildScorecard({ ...comparison, scenario: record.scenario.name }, [record]);
    expect(scorecard.slos.map(({ failedSeeds }) => failedSeeds.length)).toEqual([1, 1, 1]);
    expect(findHarms([record], scorecard).map(({ figure }) => figure)).toEqual(['getP99Ms']);
  });

  it('names the gateway for which requests waited', async () => {
    const faults = [
      { kind: 'pause', target: 'gateway-2', ...BRIEFLY },
      { kind: 'slow-disk', target: 'data-2', factor: 1.2, ...BRIEFLY },
    ];
    const { cause } = await explain({ slo: FAST, faults });
    expect(cause).toMatchObject({ role: 'gateway', nodes: ['gateway-2'] });
  });

  it('names metadata while it is down', async () => {
    const { cause } = await explain({ slo: FAST, faults: [{ kind: 'crash', target: 'metadata-1', ...BRIEFLY }] });
    expect(cause).toMatchObject({ role: 'metadata', circumstance: null });
  });

  it('names no node where the limit is too strict for all', async () => {
    const { cause } = await explain({ slo: { getP99Ms: { max: 5 } } });
    expect(cause).toMatchObject({ role: 'data', nodes: [], span: 'throughout', circumstance: { kind: 'busy' } });
  });

  it('names the key that makes its nodes hot', async () => {
    const traffic = {
      ...TRAFFIC,
      rate: 3_000,
      keys: { count: 100, popularity: { kind: 'zipf', exponent: 2 } },
      mix: { get: 1 },
    } as const;
    const { cause } = await explain({
      duration: '4s',
      slo: FAST,
      traffic,
      cluster: clusterWith({ balancer: 'primary-first' }),
    });
    expect(cause).toMatchObject({ role: 'data', circumstance: { kind: 'hot', cause: { kind: 'key' } } });
  });

  it('counts only the requests of the load that it is about', async () => {
    const traffic = { loads: { web: TRAFFIC, batch: { ...TRAFFIC, rate: 30 } } };
    const faults = [{ kind: 'slow-disk', target: 'data-2', factor: 40, ...BRIEFLY }];
    const slo = { ...FAST, 'web.getP99Ms': FAST.getP99Ms, 'batch.getP99Ms': FAST.getP99Ms };
    const { record } = await explain({ traffic, faults, slo });
    const slow = (figure: string) => record.harmed?.find((each) => each.figure === figure)?.requests ?? Number.NaN;
    expect(slow('web.getP99Ms') + slow('batch.getP99Ms')).toBe(slow('getP99Ms'));
  });

  it('names clients that were down, whose lost requests are in the series and phases', async () => {
    const restart = { kind: 'rolling-restart', at: '1s', downMs: 400, duration: '6s' };
    const cluster = clusterWith({ data: { count: 3 } });
    const { cause, record } = await explain({ cluster, slo: AVAILABLE, faults: [{ ...restart, target: 'all' }] });
    expect(cause).toMatchObject({ role: 'client', how: 'down' });
    const [all] = record.operations;
    expect(sumSimple(all?.series.unknown ?? [])).toBe(all?.unknown);
    expect(sumSimple(record.phases.map(({ unknown }) => unknown))).toBe(all?.unknown);
    const ofServers = await explain({ cluster, slo: AVAILABLE, faults: [{ ...restart, target: 'servers' }] });
    expect(ofServers.cause?.role).not.toBe('client');
  });
});

describe('requests that time out', () => {
  const lose = (fault: { kind: string; target: string | string[] }, client: object, code?: string) =>
    explain({
      duration: '5s',
      slo: AVAILABLE,
      cluster: clusterWith({ ...(code && { code }), settings: { client: { ...client } } }),
      faults: [{ ...fault, at: '1s', duration: '3s' }],
    });
  const target = ['data-1', 'data-2'];

  it('are called writes if all reads succeed', async () => {
    const { lead, record } = await lose({ kind: 'isolate', target }, { deadlineMs: 2_400 }, '4+2');
    expect(lead?.why?.[0]).toMatch(/the failed writes got no answer in time from data-[12]/);
    expect(record.harmed?.[0]?.causes).not.toContainEqual(expect.objectContaining({ role: 'gateway', how: 'timeout' }));
  });

  it.each([
    [{ kind: 'pause', target }, { deadlineMs: 100 }],
    [
      { kind: 'isolate', target },
      { gatewayTimeoutMs: 60, maxAttempts: 2 },
    ],
    [{ kind: 'slow-disk', target, factor: 100 }, { deadlineMs: 200 }],
  ])('are put down to the data nodes under %o with %o', async (fault, client) => {
    const { cause } = await lose(fault, client);
    expect([cause?.role, cause?.nodes.toSorted()]).toEqual(['data', target]);
  });

  it.each([{ kind: 'pause' }, { kind: 'isolate' }, { kind: 'partition', other: 'role:data' }])(
    'are put down to the gateway under %o',
    async (fault) => {
      const { cause } = await lose({ ...fault, target: 'gateway-2' }, { deadlineMs: 300 });
      expect(cause).toMatchObject({ role: 'gateway', nodes: ['gateway-2'] });
    },
  );
});

describe('an intervention of the store', () => {
  const kinds = ({ notices }: Awaited<ReturnType<typeof explain>>) =>
    notices.filter(({ severity }) => severity === 'decisive').map(({ kind }) => kind);

  it('is absent in a healthy run, and where reads avoid a node that is dead', async () => {
    expect((await explain({})).lead).toBeUndefined();
    expect(kinds(await explain({ faults: [{ kind: 'crash', target: 'data-2', at: '1s' }] }))).toEqual([]);
  });

  it('is named where reads avoid a dying disk, and its setting ends it', async () => {
    const faults = [{ kind: 'slow-disk', target: 'data-2', factor: 250, at: '1s', duration: '7s' }];
    const dying = (gateway: object) =>
      explain({ faults, cluster: clusterWith({ code: '4+2', settings: { gateway: { ...gateway } } }) });
    expect((await dying({})).notices).toContainEqual({
      kind: 'reads-avoided',
      severity: 'decisive',
      facts: expect.objectContaining({ nodes: ['data-2'] }),
    });
    expect((await dying({ healthChecks: false })).notices.map(({ kind }) => kind)).not.toContain('reads-avoided');
  });

  const twoBackends = (fault: { kind: string; requests?: string }, passiveHealth: object) =>
    explain({
      faults: [{ ...fault, target: 'role:data', rate: 0.02, at: '1s' }],
      traffic: { ...TRAFFIC, mix: { get: 1 } },
      cluster: clusterWith({
        data: { count: 2 },
        replication: 2,
        gateways: { count: 1 },
        settings: { gateway: { passiveHealth } },
      }),
    });

  it('is named where passive health ignores error answers', async () => {
    expect(kinds(await twoBackends({ kind: 'read-errors' }, { maxFails: 1 }))).toContain('errors-ignored');
    expect(kinds(await twoBackends({ kind: 'read-errors' }, { maxFails: 0 }))).not.toContain('errors-ignored');
    expect(kinds(await twoBackends({ kind: 'read-errors' }, { countErrors: true }))).not.toContain('errors-ignored');
  });

  it("is named where all replicas are left out and tried anyway; by nginx's rule most reads fail", async () => {
    const refusals = { kind: 'fast-errors', requests: 'block.read' };
    expect(kinds(await twoBackends(refusals, { maxFails: 1 }))).toEqual(['tried-anyway']);
    const nginx = await twoBackends(refusals, { whenAllOut: 'fail', failTimeoutMs: 600_000 });
    expect(nginx.record.interventions?.map(({ kind }) => kind)).toContain('all-out');
    expect(nginx.record.figures['availability']?.value).toBeLessThan(0.5);
    expect(nginx.record.checks.find(({ id }) => id === 'I1')?.verdict).toBe('held');
    expect(nginx.record.checks.filter(({ verdict }) => verdict === 'violated')).toEqual([]);
  });
});

describe('the answer names metadata', () => {
  const inject = async (...faults: { kind: string; target: string | string[] }[]) => {
    const { metadata } = await explain({
      cluster: clusterWith({ metadata: { count: 3 } }),
      traffic: { ...TRAFFIC, rate: 20 },
      duration: '10s',
      faults: faults.map((fault) => ({ ...fault, at: '1s', duration: '7s' })),
    });
    return metadata;
  };

  it('if most members are down', async () => {
    expect((await inject({ kind: 'crash', target: ['metadata-1', 'metadata-2'] }))?.why).toEqual([
      'metadata has no quorum from 1 s to 8 s: 2 of its 3 members are not running',
    ]);
  });

  it('if the members cannot reach each other', async () => {
    const found = await inject({ kind: 'isolate', target: 'metadata-1' }, { kind: 'isolate', target: 'metadata-2' });
    expect(found?.facts).toMatchObject({ lostQuorum: { stopped: [], members: 3 } });
  });

  it('for a running node that it takes for down, but not for a dead one or a lost member', async () => {
    const found = await inject(
      { kind: 'isolate', target: 'data-1' },
      { kind: 'crash', target: ['data-2', 'metadata-3'] },
    );
    expect(found?.facts).toMatchObject({ lostQuorum: null, falseDeath: { nodes: ['data-1'] } });
  });
});
