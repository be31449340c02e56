import seedrandom from 'seedrandom';
import { median, shuffle } from 'simple-statistics';
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import type { WhatIfQuestion } from '../question.ts';
import type { WhatIf } from '../result.ts';
import { ask, folderWith, mappingOf, withScripts } from '../testdata/clusters.ts';
import { eventually, LoopbackCeph, OSDS } from '../testdata/loopback-ceph.ts';

const SEED = process.env['CEPH_SEED'] ?? '1';
const ceph = new LoopbackCeph();

/** Draws three hosts, and one OSD of a fourth host. */
function drawn(purpose: string) {
  const [first = 0, ...hosts] = shuffle([0, 1, 2, 3, 4, 5], seedrandom(`${SEED} ${purpose}`));
  return { osd: 2 * first, hosts: hosts.slice(0, 3), host: `h${hosts[0]}` };
}

/** Waits until all PGs match this state, and two consecutive reports agree on the PGs and the disks. */
function steady(state: RegExp) {
  let last: unknown;
  return eventually(async () => {
    const pgs = (await ceph.pgs()).map(({ pgid, state, up, acting }) => ({ pgid, state, up, acting }));
    expect(pgs.filter((pg) => !state.test(pg.state))).toEqual([]);
    const before = last;
    last = [pgs, await ceph.json('osd df')];
    expect(last).toEqual(before);
    return pgs;
  });
}

const paused = () => steady(/^active\+(clean|.*backfill)/);

async function finished() {
  await ceph.run('ceph osd unset nobackfill');
  return steady(/^active\+clean$/);
}

/** Marks an OSD out, and pauses the backfill when some PGs are done and others partly copied. */
async function halfDrained(osd: number): Promise<string> {
  await ceph.run(
    'ceph config set osd osd_recovery_sleep 0.15',
    `ceph osd out ${osd}`,
    'sleep 5',
    'ceph osd set nobackfill',
    'ceph config rm osd osd_recovery_sleep',
  );
  await paused();
  return ceph.dump();
}

async function planned(question: WhatIfQuestion) {
  const { result, scripts } = await ask({ balance: true, ...question });
  if (!result.plan?.upmapEntries) throw new Error('the plan is empty');
  const folder = folderWith(scripts);
  const mapping = await mappingOf({ ...question, cluster: withScripts(question.cluster, [scripts['plan.sh'] ?? '']) });
  return { result, mapping, ...result.plan.commands, plan: `sh ${folder}/plan.sh`, undo: `sh ${folder}/undo.sh` };
}

const entries = async () => (await ceph.json('osd dump')).pg_upmap_items;

/** Expects that the answer's moves are exactly the shards that Ceph still has to move. */
function expectMoves({ moves }: WhatIf, pgs: readonly { pgid: string; acting: readonly number[] }[]) {
  const actings = new Map(pgs.map(({ pgid, acting }) => [pgid, acting]));
  return eventually(async () => {
    const real = (await ceph.pgs()).flatMap(({ pgid, up }) => {
      const old = actings.get(pgid) ?? [];
      return up
        .filter((osd, i) => (up.length === 4 ? old[i] !== osd : !old.includes(osd)))
        .map((osd) => `${pgid} osd.${osd}`);
    });
    expect(moves.map(({ partition, to }) => `${partition} ${to}`).sort()).toEqual(real.sort());
  });
}

/**
 * Memstore counts old OSD maps as used, which shifts all disks alike. Ceph's count of a partly copied shard lags by an
 * object, which is 0.1 points.
 */
async function expectFills({ disks }: WhatIf, points: number) {
  const nodes: { name: string; utilization: number }[] = (await ceph.json('osd df')).nodes;
  const errors = disks
    .filter(({ isIn }) => isIn)
    .map(({ name, percent }) => percent - (nodes.find((node) => node.name === name)?.utilization ?? 0));
  expect(Math.abs(median(errors))).toBeLessThan(3);
  expect(Math.max(...errors.map((error) => Math.abs(error - median(errors))))).toBeLessThan(points);
}

beforeAll(async () => {
  await ceph.start();
  await ceph.run('ceph osd getcrushmap -o first.crush');
});
afterAll(() => ceph.stop());

beforeEach(async () => {
  for (const osd of OSDS) ceph.startDaemon('osd', osd);
  await ceph.run(
    'ceph osd setcrushmap -i first.crush',
    `ceph osd reweightn '${JSON.stringify(Object.fromEntries(OSDS.map((osd) => [osd, '65536'])))}'`,
    'ceph osd set-backfillfull-ratio 0.9',
    ...(await entries()).map(({ pgid }: { pgid: string }) => `ceph osd rm-pg-upmap-items ${pgid}`),
  );
  await finished();
});

describe(`a running Ceph, with CEPH_SEED=${SEED}`, () => {
  it.each(['drain', 'remove', 'reweight'] as const)(
    'ends as said after a %s with a plan in mid-backfill, and is undone',
    async (kind) => {
      const { osd, host } = drawn(kind);
      const earlier = await planned({ cluster: await ceph.dump() });
      await ceph.run(...earlier.before, earlier.plan);
      await finished();
      await expectFills(earlier.result, 0.3);
      const cluster = await halfDrained(osd);
      const pgs = await ceph.pgs();
      const dumped = await entries();
      const change = kind === 'reweight' ? { reweight: [{ target: host, factor: 0.7 }] } : { [kind]: [host] };
      const { result, before, beforeUndo, plan, undo } = await planned({ cluster, ...change });
      await expect(ceph.run(plan)).rejects.toThrow('not as planned for');
      expect((await ceph.run(...before, plan)).stderr).not.toContain('warning');
      await expectMoves(result, pgs);
      await finished();
      await expectFills(result, 1);
      await ceph.run('ceph osd set nobackfill');
      if (kind === 'reweight')
        await ceph.run(undo, `for osd in $(ceph osd ls-tree ${host}); do ceph osd reweight $osd 1; done`);
      else await expect(ceph.run(undo)).rejects.toThrow('in again first');
      await ceph.run(...beforeUndo, undo);
      expect(await entries()).toEqual(dumped);
    },
  );

  it('ends as said with a plan while an empty host fills and a disk is lost', async () => {
    const { osd, host } = drawn('filling');
    await ceph.run(`ceph osd crush reweight-subtree ${host} 0`);
    await finished();
    await ceph.run('ceph osd set nobackfill', 'ceph osd setcrushmap -i first.crush');
    await paused();
    const { result, before, plan, undo } = await planned({ cluster: await ceph.dump(), lose: [`${osd}`] });
    await ceph.stopDaemon(`osd.${osd}`);
    await ceph.run(...before, plan);
    await finished();
    await expectFills(result, 0.5);
    await ceph.run('ceph osd set nobackfill', undo);
    expect(await entries()).toEqual([]);
  });

  it('ends as said with a plan while a disk is down but in', async () => {
    const { osd } = drawn('down');
    const isSettled = /^active\+(clean|undersized(\+degraded)?)$/;
    await ceph.run('ceph osd set noout');
    onTestFinished(async () => void (await ceph.run('ceph osd unset noout')));
    await ceph.stopDaemon(`osd.${osd}`);
    await eventually(async () => expect((await ceph.pgs()).map(({ state }) => state).join()).toContain('undersized'));
    await steady(isSettled);
    const { result, before, plan } = await planned({ cluster: await ceph.dump() });
    await ceph.run(...before, plan);
    await eventually(async () => {
      const actings = new Map((await ceph.pgs()).map(({ pgid, acting }) => [pgid, acting.map((id) => `osd.${id}`)]));
      for (const { partition, to } of result.moves) expect(actings.get(partition)).toContain(to);
    });
    await steady(isSettled);
    await expectFills(result, 0.5);
  });

  it('has the health that was said when two hosts stop during a repair', async () => {
    const {
      osd,
      hosts: [, ...lost],
    } = drawn('health');
    await ceph.run('ceph osd set nobackfill');
    await ceph.stopDaemon(`osd.${osd}`);
    await ceph.run(`ceph osd out ${osd}`);
    await paused();
    const { health } = (await ask({ cluster: await ceph.dump(), lose: lost.map((host) => `h${host}`) })).result;
    expect(health.inactive).toBeGreaterThan(0);
    await Promise.all(OSDS.filter((each) => lost.includes(each >> 1)).map((each) => ceph.stopDaemon(`osd.${each}`)));
    await eventually(async () => {
      const states = (await ceph.pgs()).map(({ state }) => state);
      const alive = states.filter((state) => !/down|incomplete|stale/.test(state));
      const real = {
        lost: states.length - alive.length,
        inactive: alive.filter((state) => !state.includes('active')).length,
        degraded: alive.filter((state) => state.includes('undersized')).length,
      };
      expect(health).toMatchObject(real);
      expect((await ask({ cluster: await ceph.dump() })).result.health).toMatchObject(real);
    });
  });

  it('gets stuck where the answer does not fit, and is freed by the plan', async () => {
    const { osd } = drawn('stuck');
    const { disks, moves } = (await ask({ cluster: await ceph.dump(), drain: [`${osd}`] })).result;
    const targets = disks.filter(({ name }) => moves.some(({ to }) => to === name));
    const limit = (Math.max(...targets.map(({ percent }) => percent)) - 5) / 100;
    await ceph.run(
      'ceph osd set-nearfull-ratio 0.1',
      `ceph osd set-backfillfull-ratio ${limit}`,
      'ceph config set osd osd_recovery_sleep 0.15',
      `ceph osd out ${osd}`,
    );
    await steady(/clean|toofull/);
    await ceph.run('ceph config rm osd osd_recovery_sleep');
    const cluster = await ceph.dump();
    const { result: stuck } = await ask({ cluster });
    expect(stuck).toMatchObject({ fits: false, balanceFits: true });
    expect(stuck.underWay?.tooFull).toBeGreaterThan(0);
    const { result, before, plan } = await planned({ cluster });
    await ceph.run(...before, plan);
    await finished();
    await expectFills(result, 3);
  });

  it.each([
    [
      'weight sets',
      [
        'ceph osd crush weight-set create-compat',
        'ceph osd crush weight-set create copies positional',
        ...[0, 3, 4, 9].flatMap((osd) => [
          `ceph osd crush weight-set reweight-compat osd.${osd} 1.${osd}1`,
          `ceph osd crush weight-set reweight copies osd.${osd} 0.7 1.${osd} 1.1`,
        ]),
      ],
    ],
    [
      'straw buckets',
      [
        'crushtool -d first.crush | sed s/straw2/straw/ > straw.txt',
        'crushtool -c straw.txt -o straw.crush',
        'ceph osd setcrushmap -i straw.crush',
      ],
    ],
  ])('moves the shards that were said for a removal under %s', async (name, commands) => {
    const { osd, host } = drawn(name);
    await ceph.run('ceph osd set nobackfill', 'ceph osd set-require-min-compat-client luminous', ...commands);
    const pgs = await paused();
    const { result, before, plan, beforeUndo, undo } = await planned({
      cluster: await ceph.dump(),
      remove: [host, `osd.${osd}`],
    });
    await ceph.run(...before, plan);
    await expectMoves(result, pgs);
    await ceph.run(...beforeUndo, undo);
    expect((await paused()).map(({ pgid, up }) => `${pgid} ${up}`).sort()).toEqual(
      pgs.map(({ pgid, up }) => `${pgid} ${up}`).sort(),
    );
  });

  it('refuses a plan while the balancer is on or clients may be old, and has the MAX AVAIL that was said', async () => {
    const { result, plan } = await planned({ cluster: await ceph.dump() });
    for (const [i, { stats }] of (await ceph.json('df')).pools.entries())
      expect((result.plan?.pools[i]?.before.maxAvailBytes ?? 0) / stats.max_avail).toBeCloseTo(1, 2);
    await expect(ceph.run('ceph osd set-require-min-compat-client jewel', plan)).rejects.toThrow('too old');
    await ceph.run('ceph osd set-require-min-compat-client luminous', 'ceph balancer mode none', 'ceph balancer on');
    onTestFinished(async () => void (await ceph.run('ceph balancer off')));
    await expect(ceph.run(plan)).rejects.toThrow('balancer is not off');
    expect(await entries()).toEqual([]);
  });

  it('ends a split with a plan as said', async () => {
    const { result, mapping, before, plan, after } = await planned({
      cluster: await ceph.dump(),
      pgNum: [{ pool: 'copies', count: 64 }],
    });
    await ceph.run(...before, plan, ...after);
    await eventually(async () =>
      expect(Object.fromEntries((await ceph.pgs()).map(({ pgid, up }) => [pgid, up]))).toEqual(mapping),
    );
    await finished();
    // The objects of a PG do not fall evenly into its halves.
    await expectFills(result, 3);
  });
});
