import fc from 'fast-check';
import { expect, it } from 'vitest';
import { ask } from '../testdata/ask-listing.ts';
import { catAllocation, cephTree, type Drawn, dfsReport, disksOf, drawnClusters } from '../testdata/drawn-clusters.ts';
import { describeUndecided } from '../words/undecided.ts';

const MARGIN = 0.03;

/** The end fills of the clusters that Ceph prints like this one: its rebuild may have just begun, or be over. */
function endsOfTwins(drawn: Drawn): number[] {
  const listed = disksOf(drawn).filter(({ state }) => state === 'in');
  const { change } = drawn;
  if (change !== 'out' && !(change === 'draining' && drawn.progress > 0.98)) return [drawn.endFill];
  return [0, drawn.progress, 1].flatMap((progress) => {
    const twin = disksOf({ ...drawn, progress });
    const scales = listed.map(({ used }, i) => used / Number(twin[i]?.used));
    return Math.max(...scales) < 1.001 * Math.min(...scales) ? drawn.endFill * Number(scales[0]) : [];
  });
}

it.each([
  ['Ceph', cephTree],
  ['Elasticsearch', catAllocation],
  ['HDFS', dfsReport],
])('a listing of %s gets the true verdict at any point of a repair, drain or fill', async (store, print) => {
  const seen = new Set<boolean | null>();
  const property = fc.asyncProperty(drawnClusters, async (any) => {
    const drawn = store === 'Ceph' ? any : { ...any, disksPerHost: 1 };
    const disks = disksOf(drawn);
    fc.pre(disks.every(({ used, before, size }) => Math.max(used, before) < 0.97 * size));
    // For Elasticsearch, the verdict is whether shards find a place, so some must need one.
    const isMoving = drawn.losesHost || disks.some(({ state, used }) => state !== 'in' && used > 0.01);
    fc.pre(store !== 'Elasticsearch' || isMoving);
    const result = await ask(print(disks), {
      code: '3',
      // A weight that stays asks for the end of what is under way, even if the listing shows nothing.
      ...(drawn.losesHost ? { lose: ['host:n0'] } : { reweight: [{ target: 'host:n0', factor: 1 }] }),
      // These listings show neither an excluded node nor a running balancer.
      ...(store === 'Elasticsearch' && drawn.change === 'draining' && { drain: [`n${drawn.hosts - 1}`] }),
      ...(store === 'HDFS' && drawn.change === 'filling' && { balance: true }),
    });
    const limit = store === 'Elasticsearch' ? Math.max(0.85, 1 - 200 / 1024 / drawn.size) : 0.9;
    seen.add(result.fits);
    if (result.fits !== null) {
      if (Math.abs(drawn.endFill - limit) > MARGIN) expect(result.fits).toBe(drawn.endFill < limit);
      return;
    }
    const ends = store === 'Ceph' ? endsOfTwins(drawn) : [drawn.endFill];
    expect(Math.min(...ends)).toBeLessThan(limit + MARGIN);
    expect(Math.max(...ends)).toBeGreaterThan(limit - MARGIN);
    expect(result.undecided?.map((each) => describeUndecided(each, result).why).join()).toMatch(/ceph status|fsck/);
  });
  await fc.assert(property, { seed: 135, numRuns: 300, endOnFailure: true });
  expect(seen).toEqual(new Set(store === 'Ceph' ? [true, false, null] : [true, false]));
});

const disk = (host: number, used: number) => ({ host, size: 1, used, before: used, state: 'in' }) as const;

it('answers for the device class that fares worst', async () => {
  const disks = [0, 1, 2, 3].flatMap((host) => [disk(host, 0.4), disk(host, 0.4), disk(host, 0.72)]);
  const tree = cephTree(disks).replaceAll(/hdd(?=.* 72\.00)/g, 'ssd');
  expect(await ask(tree, { lose: ['n0'] })).toMatchObject({
    fits: false,
    fullest: { percent: expect.closeTo(96, -0.5) },
  });
  expect(await ask(tree, { lose: ['n0'], class: 'hdd' })).toMatchObject({ fits: true });
  expect(await ask(tree, { lose: ['osd.0'] })).toMatchObject({ fits: true });
});

it('takes no balancer for granted where the disks are as uneven as CRUSH leaves them', async () => {
  const tree = cephTree([0.86, 0.74, 0.84, 0.72, 0.85, 0.02, 0.03].map((used, host) => disk(host, used)));
  expect(await ask(tree, { lose: ['n1'], backfillRate: [6e7, 6e7] })).toMatchObject({
    placement: 'evenkeel',
    fits: null,
    undecided: [{ about: 'backfill', leastPercent: expect.closeTo(68, -0.5) }],
    listing: { hasCapacities: true },
  });
});
