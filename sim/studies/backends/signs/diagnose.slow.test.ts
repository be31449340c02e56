import { describe, expect, it } from 'vitest';
import { readProxyLog } from '../log/read-log.ts';
import { type Mock, mockLog } from '../testdata/mock-log.ts';
import { scratchFile } from '../testdata/scratch-file.ts';
import { diagnose, looksLikeRoundRobin } from './diagnose.ts';

type Alter = NonNullable<Mock['alter']>;

const MISSING = { status: 404, serviceMs: 1, isIdle: true };
const itemOf = (path: string) => Number(path.split('/')[2]);
const sometimes = (share: number, change: ReturnType<Alter>): Mock => ({
  alter: (_, chance) => chance() < share && change,
});
const byUrl: Alter = ({ path }, chance) =>
  chance() < 0.1 ? { ...MISSING, path: '/favicon.ico', backend: 0 } : { backend: itemOf(path) % 4 };

function workers(count: number): Alter {
  const turns = new Array<number>(count).fill(0);
  return (_, chance) => {
    const worker = Math.floor(count * chance());
    turns[worker] = (turns[worker] ?? 0) + 1;
    return { backend: turns[worker] % 4 };
  };
}

function caches(): Alter {
  const usedMs = new Map<string, number>();
  return ({ backend, path, atMs, serviceMs }) => {
    const isWarm = atMs - (usedMs.get(backend + path) ?? -Infinity) < 6_000;
    usedMs.set(backend + path, atMs);
    return isWarm && { serviceMs: serviceMs / 4 };
  };
}

const byClient: Alter = (_, chance) => {
  const client = Math.floor(100 * chance());
  return { client, backend: client % 4 };
};

describe.each(['milliseconds', 'whole seconds'])('a log in %s', (clock) => {
  async function diagnosisOf(mock: Mock, policy = 'round-robin') {
    const text = mockLog({ perS: 40, seconds: 40, ...mock });
    const file = scratchFile('a.log', clock === 'milliseconds' ? text : text.replace(/ msec=.*/g, ''));
    return diagnose(await readProxyLog('.', file), policy);
  }

  it.each<[object, Mock]>([
    [
      { kind: 'failing-backend', backend: '10.0.0.2:80', status: 404, share: 1, during: null },
      { alter: ({ backend }, chance) => (backend === 1 || chance() < 0.1) && MISSING },
    ],
    [
      { kind: 'failing-backend', status: 500, isReplayed: true },
      { fails: true, slowAtS: 30 },
    ],
    [
      { kind: 'failing-backend', backend: '10.0.0.2:80', status: 302, fast: { others: { status: 200 } } },
      { alter: ({ backend }, chance) => (backend === 1 || chance() < 0.1) && { ...MISSING, status: 302 } },
    ],
    [
      { kind: 'failing-backend', status: 200, during: {}, fast: { bytes: 2 }, isReplayed: false },
      { alter: ({ backend, atMs }) => backend === 2 && atMs > 25_000 && { bytes: 2, serviceMs: 3 } },
    ],
    [
      { kind: 'shedding', status: 503 },
      { perS: 100, seconds: 15, limit: { open: 6, beyond: 'refuse' } },
    ],
    [{ kind: 'sticky', by: 'address' }, { alter: byClient }],
    [{ kind: 'long-connections', route: null }, sometimes(0.03, { status: 101, serviceMs: 9_000, isIdle: true })],
    [{ kind: 'long-connections', route: '/poll' }, sometimes(0.03, { path: '/poll', serviceMs: 9_000, isIdle: true })],
    [{ kind: 'shared-bottleneck' }, { isShared: true, slots: 4, perS: 34 }],
    [{ kind: 'cache', factor: expect.closeTo(4, 0) }, { alter: caches() }],
    [{ kind: 'several-balancers' }, { alter: workers(8), slowFactor: 4 }],
  ])('shows %o', async (sign, mock) => expect((await diagnosisOf(mock)).signs).toMatchObject([sign]));

  it.each<[string, Mock, string?]>([
    ['a slow backend with weights', { slowFactor: 4, round: [0, 1, 0, 2, 3] }],
    ['an outage that is over', { fails: true }],
    ['a 503 that does not follow the load', sometimes(0.05, { ...MISSING, status: 503 })],
    ['a route that takes over a second', { slots: 8, ...sometimes(0.03, { path: '/report', serviceMs: 1_100 }) }],
    [
      'a backend that is merely stronger',
      {
        alter: ({ backend, serviceMs }, chance) => ({
          serviceMs: serviceMs / (backend === 1 ? 8 : 1),
          status: chance() < 0.2 ? 302 : 200,
          bytes: Math.round(10 / (0.001 + chance())),
        }),
      },
    ],
    ['ordinary 404s', sometimes(0.2, MISSING)],
    [
      'popular URLs that are cheap',
      { alter: ({ path }) => itemOf(path) < 100 && { path: `/item/${itemOf(path) % 10}`, serviceMs: 20 } },
    ],
    ['a missing URL under a hash', { alter: byUrl }, 'hash'],
  ])('shows no sign for %s', async (_, mock, policy) => expect((await diagnosisOf(mock, policy)).signs).toEqual([]));

  it.each<[object, Mock, string?]>([
    [{ kind: 'other-policy', policy: 'hash' }, { alter: byUrl }],
    [{ kind: 'other-policy', policy: 'round-robin' }, {}, 'random-two'],
    [{ kind: 'no-rotation' }, { alter: (_, chance) => ({ backend: Math.floor(4 * chance()) }) }],
    [
      { kind: 'routes', route: '/report' },
      { slots: 3, ...sometimes(0.04, { path: '/report', serviceMs: 3_000 }) },
    ],
  ])('suspects %o', async (suspect, mock, policy) => {
    expect((await diagnosisOf(mock, policy)).suspects[0]).toMatchObject(suspect);
  });

  it.each<[boolean, Mock]>([
    [true, {}],
    [true, { alter: workers(3) }],
    [false, { alter: (_, chance) => ({ backend: Math.floor(4 * chance()) }) }],
  ])('shows whether backends take turns: %s', async (isSo, mock) => {
    expect(looksLikeRoundRobin((await diagnosisOf(mock)).log)).toBe(isSo);
  });

  it('names the fields that it lacks', async () => {
    const needs = new Set((await diagnosisOf({ seconds: 10 })).unseen.map((each) => each.needs));
    expect([...needs]).toEqual(['log sticky=$cookie_NAME', ...(clock === 'milliseconds' ? [] : ['log msec=$msec'])]);
  });
});

const signsOf = async (text: string) =>
  diagnose(await readProxyLog('.', scratchFile('a.log', text)), 'round-robin').signs;

it('names the backend whose listen queue overflows', async () => {
  const text = mockLog({ perS: 40, slots: 1, round: [0, 1, 0, 2, 3, 4], limit: { open: 6, beyond: 'drop' } });
  expect(await signsOf(text)).toMatchObject([{ kind: 'listen-queue', backends: ['10.0.0.1:80'] }]);
});

it('names the route for which nginx marked all backends down', async () => {
  const text = mockLog({
    alter: ({ atMs }) =>
      atMs > 20_000 && atMs < 25_000 && (atMs < 20_200 ? { path: '/sync', status: 503 } : { backend: 8, status: 502 }),
  });
  expect(await signsOf(text.replaceAll('10.0.0.9:80', 'app'))).toMatchObject([
    { kind: 'all-marked-down', route: '/sync' },
  ]);
});
