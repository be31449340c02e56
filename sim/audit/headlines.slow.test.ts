import { describe, expect, it } from 'vitest';
import { answerComparison, chooseHarmedTrial } from '../../reports/compare/answer.ts';
import { runProbe, runTrial } from '../experiment/trial.ts';
import { smallScenario, trialOf, variantOf } from '../testdata/trials.ts';
import { comparisonOf } from './in-process.ts';

function trialWith(cluster: object, traffic: object, faults: object[], more = {}) {
  const input = smallScenario({
    duration: 12_000,
    fill: 'bulk',
    cluster: { data: { count: 6 }, partitions: 16, ...cluster },
    traffic: { rate: 40, keys: { count: 60, popularity: { kind: 'uniform' } }, ...traffic },
    faults: faults.map((fault) => ({ at: 2_000, ...fault })) as never,
    ...more,
  });
  return trialOf(variantOf(input, 'only'), 1);
}

async function answerTo(...setup: Parameters<typeof trialWith>) {
  const record = await runTrial(trialWith(...setup));
  const answer = answerComparison({ comparison: comparisonOf([record], 'only'), records: [record] });
  return { ...answer, record, kinds: answer.problems.map(({ kind }) => kind), values: record.figures };
}

const WRITES = { mix: { get: 2, put: 3 } };
const TWO = ['data-1', 'data-2'];

describe('data is unavailable', () => {
  it('not while shards that lag behind still add up to every block', async () => {
    const cluster = { data: { count: 9, disk: { kind: 'nvme' } }, code: '4+2' };
    const faults = [
      { kind: 'pause', target: ['data-3', 'data-6', 'data-9'], duration: 8_000 },
      { kind: 'crash', target: 'gateway-1', duration: 200 },
    ];
    const { values, record } = await answerTo(cluster, { ...WRITES, rate: 100 }, faults);
    expect(record.operations.find(({ op }) => op === 'get')?.failed).toBe(0);
    expect(values['unavailableSeconds']?.value).toBeLessThan(0.5);
  });

  it.each([
    [{ kind: 'isolate' }, 'data-unreadable'],
    [{ kind: 'crash' }, 'data-lost'],
    [{ kind: 'crash', mode: 'machine' }, 'data-lost'],
  ])('after %j only until its objects are overwritten', async (fault, worst) => {
    const cluster = { replication: 2, partitions: 32, settings: { metadata: { replaceAfterMs: 2_000 } } };
    const { values, kinds, sentence } = await answerTo(cluster, WRITES, [{ ...fault, target: TWO }], {
      duration: 40_000,
    });
    expect(kinds[0]).toBe(worst);
    expect(values['unavailableSeconds']?.value).toBeLessThan(30);
    expect(values['unavailableSeconds']?.atLeast).toBeUndefined();
    expect(sentence).not.toContain('unreadable');
  });

  it('while restarted nodes scan their disks', async () => {
    const cluster = { data: { count: 3 }, settings: { dataNode: { segmentBytes: 1e9 } } };
    const traffic = { rate: 5, sizes: { kind: 'fixed', bytes: 7.5e6 } };
    const { values } = await answerTo(cluster, traffic, [{ kind: 'crash', target: 'role:data', duration: 1_000 }]);
    // Each node reads 450 MB at 150 MB/s.
    expect(values['unavailableSeconds']?.value).toBeCloseTo(4, 0);
  });

  it('and lost only in partitions that have any', async () => {
    const { values } = await answerTo({}, { keys: { count: 1 } }, [{ kind: 'wipe-disk', target: 'role:data' }]);
    expect(values['lostPartitions']?.value).toBe(1);
  });
});

describe('an outage in thin traffic', () => {
  it.each([
    { kind: 'crash', target: 'metadata-1' },
    { kind: 'clog', target: 'metadata-1' },
    { kind: 'isolate', target: 'role:gateway' },
    { kind: 'fast-errors', target: 'role:gateway' },
    { kind: 'pause', target: 'role:data' },
    { kind: 'read-errors', target: 'role:data', rate: 1 },
  ])('under %j misses its objective, in a replay too', async (fault) => {
    const setup: Parameters<typeof trialWith> = [
      {},
      { rate: 1 },
      [{ ...fault, duration: 4_000 }],
      { slo: { outageMs: { max: 3_000 } } },
    ];
    const { headline, values } = await answerTo(...setup);
    expect(headline).toMatch(/^No request succeeds for [34].* s; your objective on longest outage is missed$/);
    const replay = await runProbe(trialWith(...setup), []);
    expect(replay.figures['outageMs']).toEqual(values['outageMs']);
  });

  it.each([
    ['one gateway', ['gateway-1']],
    ['the other gateway', ['gateway-2']],
    ['all data nodes but one', TWO],
  ])('is not claimed with %s cut off, since reads still succeed', async (_name, target) => {
    const cluster = { data: { count: 3 }, replication: 3, gateways: { count: 2 } };
    const faults = [{ kind: 'isolate', target, duration: 55_000 }];
    const { values } = await answerTo(cluster, { ...WRITES, rate: 1 }, faults, { duration: 60_000 });
    expect(values['outageMs']?.value).toBe(0);
  });

  it('is not claimed for writes that fail in a row', async () => {
    const faults = [{ kind: 'crash', target: 'zone:c', duration: 55_000 }];
    const { headline, values } = await answerTo({ replication: 2 }, { ...WRITES, rate: 3 }, faults, {
      duration: 60_000,
    });
    expect(headline).toMatch(/^\d+ writes fail$/);
    expect(values['outageMs']?.value).toBe(0);
  });
});

it('explains the failed writes before the slow reads that miss the objective', async () => {
  const faults = [
    { kind: 'full-disk', target: 'data-2' },
    { kind: 'delay', target: 'data-4', byMs: 150, duration: 4_000 },
  ];
  const cluster = { replication: 2, balancer: 'round-robin' };
  const answer = await answerTo(cluster, WRITES, faults, { slo: { getP99Ms: { max: 100 } } });
  expect(chooseHarmedTrial(answer)?.figures.map(({ figure }) => figure)).toEqual(['availability', 'getP99Ms']);
  expect(answer.lines.find(({ label }) => label === 'where')?.text).toContain('failed writes found no space');
});

it('explains unreadable data by its own reads, although far more writes fail later', async () => {
  const faults = [
    { kind: 'crash', target: TWO, duration: 2_000 },
    { kind: 'full-disk', target: 'role:data', at: 6_000 },
  ];
  const answer = await answerTo({ replication: 2, partitions: 32 }, { ...WRITES, rate: 100 }, faults);
  expect(chooseHarmedTrial(answer)?.figures).toMatchObject([
    { readsIn: { fromMs: 2_000, toMs: expect.closeTo(4_000, -3) } },
    { figure: 'availability' },
  ]);
  expect(answer.lines.find(({ label }) => label === 'where')?.text).not.toContain('no space');
});

it('gives the whole time for which data is unreadable, beyond the end of the traffic', async () => {
  const { problems } = await answerTo({}, {}, [{ kind: 'pause', target: 'role:data', at: 11_900, duration: 3_000 }]);
  expect(problems[0]).toMatchObject({ kind: 'data-unreadable', ms: 3_000, atLeast: false });
});

it('counts a few slow requests that miss an objective, once', async () => {
  const faults = [{ kind: 'pause', target: 'role:gateway', duration: 350 }];
  const { headline, lines } = await answerTo({}, {}, faults, { duration: 5_000, slo: { getP99Ms: { max: 100 } } });
  expect(headline).toMatch(/^[5-9] requests are slow; your objective on get p99 is missed$/);
  expect(lines.find(({ label }) => label === 'harm')?.text).toMatch(/^\d requests take over 100 ms, (mostly )?from /);
});

it.each([
  ['rot that nobody has found', { kind: 'bit-rot', files: 'seg', flips: 50 }, { mix: { head: 1 } }],
  ['the last writes, which a full disk has missed', { kind: 'full-disk', at: 11_500 }, WRITES],
])('reports the redundancy that is missing at the end after %s', async (_, fault, traffic) => {
  const cluster = { data: { count: 3 }, settings: { dataNode: { scrub: 'off' } } };
  expect((await answerTo(cluster, traffic, [{ ...fault, target: 'data-1' }])).kinds).toEqual(['under-replicated']);
});

describe.each(['none', '30GiB'])('with %s stored', (stored) => {
  it.each([
    [{ target: TWO, mode: 'machine' }, 'data-lost'],
    [{ target: TWO, duration: 8_000 }, 'data-unreadable'],
    [{ target: 'data-1', duration: 8_000 }, 'requests-failed'],
  ])('a crash of %j leads with %s, and judges the objective', async (fault, worst) => {
    const cluster = { replication: 2, partitions: 32, stored };
    const slo = { availability: { min: 0.9999 } };
    const { kinds, headline } = await answerTo(cluster, WRITES, [{ kind: 'crash', ...fault }], { slo });
    expect(kinds[0]).toBe(worst);
    expect(headline).toMatch(/; your objective on availability is missed$/);
  });

  it.each([
    [{}, true],
    [{ rate: 200 }, false],
    [{ keys: { count: 300, popularity: { kind: 'zipf', exponent: 0.99 } } }, false],
    [{ phases: [{ kind: 'hot-key', share: 0.3, at: 0 }] }, false],
  ])('the note on the default popularity under %j: %s', async (traffic, hasNote) => {
    const cluster = { data: { count: 30 }, replication: 2, partitions: 128, stored };
    const load = { rate: 2_000, keys: { count: 300 }, ...traffic };
    const { notes } = await answerTo(cluster, load, [], { duration: 2_000 });
    expect(notes.some(({ kind }) => kind === 'default-hot-key')).toBe(hasNote);
  });
});
