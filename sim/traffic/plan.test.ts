import { describe, expect, it } from 'vitest';
import { openTraffic, trafficFiles } from './open.ts';
import type { TrafficRequest } from './request.ts';
import { type TrafficInput, trafficSchema } from './schema.ts';
import { drain, testStreams } from './testdata/traffic.ts';

const open = (input: TrafficInput) => openTraffic(trafficSchema.parse(input), { durationMs: 4_000, seed: 3 });
const play = async (input: TrafficInput) =>
  (await open(input)).loads(testStreams('a')).flatMap(({ source }) => drain(source));

const users = { rate: 300, keys: { count: 50 } };
const backup = {
  rate: 100,
  keys: { count: 80, popularity: { kind: 'scan' } },
  arrivals: { kind: 'constant' },
} as const;
const of = (requests: readonly TrafficRequest[], name: string) =>
  requests.filter(({ key }) => key.startsWith(`${name}/`));

describe('a closed loop', () => {
  const arrivals = { kind: 'closed-loop', users: 50, thinkTime: '100ms' } as const;

  it('has at most the rate of users who get every answer at once, and describes itself', async () => {
    const plan = await open({ arrivals, keys: { count: 50 } });
    expect(plan).toMatchObject({ expectedRequests: 2_000, isClosed: true });
    expect(plan.describe()).toMatch(
      /^a closed loop of 50 users, who think for 100 ms on average after each answer; 50 keys/,
    );
    expect((await open({ loads: { users } })).isClosed).toBe(false);
  });

  it.each([
    [{ rate: 5 }, 'rate: a closed loop gets its rate from users and thinkTime; accepted: none'],
    [{ phases: [{ kind: 'ramp', at: 0 }] }, 'phases: a closed loop has no rate that could change; accepted: hot-key'],
    [{ herd: '1s' }, 'herd: a closed loop already makes its users wait; accepted: none'],
    [{ arrivals: { ...arrivals, thinkTime: 0 } }, 'arrivals.thinkTime: accepted: 1 ms or more'],
  ])('refuses %o', (more, message) => {
    const issues = trafficSchema.safeParse({ arrivals, keys: { count: 50 }, ...more }).error?.issues ?? [];
    expect(issues.map((issue) => `${issue.path.join('.')}: ${issue.message}`)).toContain(message);
  });
});

describe('several loads at once', () => {
  it('have each their rate and keys', async () => {
    const all = await play({ loads: { users, backup } });
    expect(of(all, 'backup')).toHaveLength(399);
    expect(Math.abs(of(all, 'users').length - 1_200)).toBeLessThan(4 * Math.sqrt(1_200));
    expect(all).toHaveLength(of(all, 'users').length + 399);
    const plan = await open({ loads: { users, backup } });
    expect(plan).toMatchObject({ durationMs: 4_000, expectedRequests: 1_600, keyCount: 130 });
    expect(plan.names).toEqual(['users', 'backup']);
    expect(plan.describe()).toMatch(/^users: 300 requests\/s, .* \| backup: 100 requests\/s, constant/);
  });

  it('do not change each other', async () => {
    const both = await play({ loads: { users, backup } });
    expect(of(both, 'users')).toEqual(await play({ loads: { users } }));
    expect(of(both, 'backup')).toEqual(await play({ loads: { backup } }));
  });

  it('share objects where they name one prefix: each is stored once', async () => {
    const shared = { ...users, keys: { count: 50, prefix: 'all/' } };
    const plan = await open({ loads: { readers: shared, writers: { ...shared, mix: { put: 1 } } } });
    const keys = [...plan.keySpace].map(({ key }) => key);
    expect(keys).toHaveLength(50);
    expect(new Set(keys).size).toBe(50);
  });

  it('may be of any form, and list all their files', () => {
    const spec = trafficSchema.parse({
      loads: { day: { profile: 'nasa-web-day' }, ycsb: { workload: 'ycsb-c', rate: 5 }, log: { trace: 'x.log' } },
    });
    expect(trafficFiles(spec, '/r')).toEqual([`${process.cwd()}/scenarios/profiles/nasa-web-day.json`, '/r/x.log']);
    expect(spec).toMatchObject({ loads: { ycsb: { keys: { prefix: 'ycsb/', count: 1_000 } } } });
  });

  it.each([
    [{ loads: {} }, 'loads: found {}; accepted: loads by name, at least one'],
    [{ loads: { a: { rate: -1, keys: { count: 1 } } } }, 'loads.a.rate: found -1; accepted: a number above 0'],
    [{ loads: { a: 7 } }, /^loads\.a: found 7; accepted: \{ rate/],
    [{ loads: { a: users }, rate: 5 }, /unknown field rate; accepted: loads/],
  ])('refuse %o', (input, message) => {
    const issues = trafficSchema.safeParse(input).error?.issues ?? [];
    expect(issues.map((issue) => `${issue.path.join('.')}: ${issue.message}`).join('\n')).toMatch(message);
  });
});

it.each([backup, { profile: 'nasa-web-day', rate: 100 }, { trace: 'scenarios/examples/nginx.log.gz', rate: 100 }])(
  'lists its objects as often as it is asked, however it is shaped: %j',
  async (load) => {
    for (const shape of [{}, { at: '1s' }, { hottestKeyFactor: 2 }]) {
      const plan = await open({ ...load, ...shape });
      expect(plan.keyCount).toBeGreaterThan(0);
      expect([[...plan.keySpace].length, [...plan.keySpace].length]).toEqual([plan.keyCount, plan.keyCount]);
    }
  },
);

describe('a load that begins late', () => {
  const span = { at: '1s', duration: '2s' };

  it.each([backup, { profile: 'nasa-web-day', rate: 100 }, { trace: 'scenarios/examples/nginx.log.gz', rate: 100 }])(
    'sends its requests within its own time: %j',
    async (load) => {
      const times = (await play({ ...load, ...span })).map(({ atMs }) => atMs);
      const early = await play({ ...load, duration: '2s' });
      expect(Math.abs(times.length - early.length)).toBeLessThanOrEqual(1);
      expect(Math.min(...times)).toBeGreaterThanOrEqual(1_000);
      expect(Math.max(...times)).toBeLessThanOrEqual(3_000);
    },
  );

  it('has its phases on the clock of the run, and ends with the run', async () => {
    const plan = await open({
      ...backup,
      at: '2s',
      duration: '9s',
      phases: [{ kind: 'step', at: '3s', rateFactor: 2 }],
    });
    expect(plan).toMatchObject({ durationMs: 4_000, expectedRequests: 300 });
  });
});
