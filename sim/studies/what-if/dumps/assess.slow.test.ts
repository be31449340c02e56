import { describe, expect, it } from 'vitest';
import { ask, dumpsOf, folderWith, mappingOf, RULES, SMALL, unzipped } from '../testdata/clusters.ts';

describe('a change of a Ceph cluster', () => {
  it.each([
    ['none', {}],
    ['h1', { drain: ['host:h1'] }],
    ['r1', { lose: ['r1'] }],
    ['added', { add: [{ like: 'h2', count: 1, under: 'r3' }] }],
  ])('maps every PG as Ceph does, under rules of several steps: %s', async (name, change) => {
    expect(await mappingOf({ cluster: RULES, ...change })).toEqual(JSON.parse(unzipped(`${RULES}-pgs.json.gz`))[name]);
  });

  it('fills hosts in a new rack', async () => {
    const { result } = await ask({ cluster: RULES, add: [{ like: 'h2', count: 2, under: 'rack:r9' }] });
    const filled = result.disks.filter(({ percentBefore, percent }) => percentBefore === 0 && percent > 0);
    expect(filled.map(({ host }) => host)).toEqual(expect.arrayContaining(['new-1', 'new-2']));
  });

  it('moves the same for a drain and a loss, but only the loss degrades PGs', async () => {
    const { result: drain } = await ask({ cluster: SMALL, drain: ['host03'] });
    const { result: loss } = await ask({ cluster: SMALL, lose: ['host03'] });
    expect(drain).toMatchObject({ shardsToMove: 452, fits: false, disksOverLimit: 2, bytesMissing: 0 });
    expect(drain.fullest).toEqual({ name: 'osd.1', percent: expect.closeTo(93.23) });
    expect(drain.bytesToMove / 1e12).toBeCloseTo(19.3655, 3);
    expect(loss.moves).toEqual(drain.moves);
    expect([drain.health.degraded, loss.health.degraded]).toEqual([0, 426]);
  });

  it('counts lost PGs and those without a place, and rebuilds nothing of the lost', async () => {
    const { result } = await ask({ cluster: SMALL, lose: ['host01', 'host02', 'host03'] });
    const before = Object.entries(await mappingOf({ cluster: SMALL }));
    const lost = before.filter(([, osds]) => osds.filter((osd) => osd < 12).length === 3).map(([id]) => id);
    // The pool of 2+2 finds no fourth host.
    const unplaced = before.filter(([id, osds]) => osds.length === 4 && !lost.includes(id));
    expect(result).toMatchObject({ fits: false, health: { lost: lost.length, unplaced: unplaced.length } });
    expect(result.moves.filter(({ partition }) => lost.includes(partition))).toEqual([]);
  });

  it('takes the backfill-full ratio of the dump, and says how much room is missing', async () => {
    const dumps = dumpsOf(SMALL);
    dumps['osd-dump'].backfillfull_ratio = 0.5;
    // The cluster's 184 TB are 60 % full.
    expect((await ask({ cluster: folderWith(dumps) })).result.bytesMissing / 1e12).toBeCloseTo(18.4, 3);
  });

  it('frees the copies that a pool gives up, and moves nothing for a mere split', async () => {
    const { 'osd-dump': map, df } = dumpsOf(SMALL);
    Object.assign(map.pools[0], { size: 2, pg_num: 700 });
    const { result } = await ask({ cluster: SMALL, after: folderWith({ map }) });
    const freed = result.disks.map((disk) => ((disk.percentBefore - disk.percent) / 100) * disk.capacityBytes);
    expect(result.shardsToMove).toBe(0);
    expect(freed.reduce((a, b) => a + b) / df.pools[0].stats.stored).toBeCloseTo(1, 6);
  });
});

describe('the duration', () => {
  /** A cluster whose only data is in the first PGs of one pool, 1 TB each. */
  function withData(pool: number, pgs: number): string {
    const dumps = dumpsOf(SMALL);
    for (const { stats } of dumps['df'].pools) stats.stored = 0;
    const stat = (seed: number) => ({ pgid: `${pool}.${seed.toString(16)}`, stat_sum: { num_bytes: 1e12 } });
    const pgDump = { pg_map: { pg_stats: Array.from({ length: pgs }, (_, seed) => stat(seed)) } };
    return folderWith({ ...dumps, pgs: `dumped all\n${JSON.stringify(pgDump)}` });
  }

  it('of one copy is its size over the slower of disk and link', async () => {
    const { result } = await ask({ cluster: withData(1, 1), drain: ['7'], backfillRate: [1e7, 1e9], network: 1e8 });
    expect(result.duration).toMatchObject({
      slow: { ms: 1e8, bottleneck: { kind: 'disk' } },
      fast: { ms: 1e7, bottleneck: { kind: 'link' } },
    });
  });

  it('of coded shards is bound by a drained disk, which alone has them, but not by a lost one', async () => {
    const question = { cluster: withData(2, 256), backfillRate: [1e8, 1e8] } as const;
    const held = Object.values(await mappingOf(question)).filter((osds) => osds.length === 4 && osds.includes(15));
    const paperMs = (1000 * held.length * 0.5e12) / 1e8;
    const fastOf = async (change: object) => (await ask({ ...question, ...change })).result.duration?.fast;
    const drain = await fastOf({ drain: ['osd.15'] });
    expect(drain?.bottleneck).toMatchObject({ name: 'osd.15', work: { direction: 'out', ms: paperMs } });
    expect((drain?.ms ?? 0) / paperMs).toBeCloseTo(1, 2);
    const loss = await fastOf({ lose: ['osd.15'] });
    expect(loss?.bottleneck?.name).not.toBe('osd.15');
    expect(loss?.ms).toBeLessThan(paperMs);
  });
});

describe('dumps', () => {
  const small = dumpsOf(SMALL);
  const edited = (file: string, old: string, text: string) => ({
    [file]: JSON.stringify(small[file]).replace(old, text),
  });

  it('are read beside notes, behind a prompt and with nan', async () => {
    const df = `\ufeff[root@mon ~]# ceph df -f json\r\n${edited('df', '{', '{"ratio": -nan,')['df']}\r\n`;
    const { result } = await ask({ cluster: folderWith({ ...small, df, 'notes.txt': 'Monday' }), drain: ['osd.15'] });
    expect(result).toMatchObject({ shardsToMove: 159, notices: [] });
  });

  it('give the same sizes in the `ceph df` of Luminous, and where `ceph pg dump` has none', async () => {
    const df = JSON.stringify(small['df'])
      .replaceAll('"bytes_used"', '"raw_bytes_used"')
      .replaceAll('"stored"', '"bytes_used"');
    const pgs = [
      { pgid: '1.0', state: 'unknown', up: [], stat_sum: { num_bytes: 0 } },
      { pgid: '1.1', state: 'active+clean', stat_sum: { num_bytes: -4096 } },
    ];
    const { result } = await ask({ cluster: folderWith({ ...small, df, pgs }), drain: ['osd.7'] });
    expect(result.moves).toEqual((await ask({ cluster: SMALL, drain: ['osd.7'] })).result.moves);
    expect(result.notices).toMatchObject([{ kind: 'unsized', facts: { count: 768 } }]);
  });

  it.each([
    [12, 'chooseleaf_vary_r'],
    [13, 'chooseleaf_stable'],
  ])('may have the step of opcode %i, which sets %s', async (opcode, tunable) => {
    const mappingWith = (old: string, text: string) =>
      mappingOf({ cluster: folderWith({ ...small, ...edited('crush-dump', old, text) }) });
    const byStep = await mappingWith('"steps":[', `"steps":[{"opcode":${opcode},"arg1":0,"arg2":0},`);
    expect(byStep).toEqual(await mappingWith(`"${tunable}":1`, `"${tunable}":0`));
    expect(byStep).not.toEqual(await mappingOf({ cluster: SMALL }));
  });

  it.each(['pg_num_target', 'pg_placement_num_target'])('bring a warning if --after sets only %s', async (key) => {
    const after = folderWith(edited('osd-dump', `"${key}":512`, `"${key}":256`));
    expect((await ask({ cluster: SMALL, after })).result.notices).toMatchObject([
      { kind: 'resizing', facts: { pool: 'volumes' } },
    ]);
  });

  it.each([
    ['step opcode 99', edited('crush-dump', '"steps":[', '"steps":[{"opcode":99,"arg1":0,"arg2":0},')],
    ['pool objects, whose size is 6', edited('osd-dump', '"size":4', '"size":6')],
    ['ceph df -f json > df.json', { df: undefined }],
    ['pg-dump.json is not valid JSON', { 'pg-dump.json': '{"pg_stats": [' }],
    ['two different dumps', { older: { ...small['osd-dump'], epoch: 1 } }],
    ['choose_args', edited('crush-dump', '"choose_args":{}', '"choose_args":{"-1":[{"bucket_id":-1,"ids":[1]}]}')],
    ['bucket default with alg tree ', edited('crush-dump', 'straw2', 'tree')],
    [
      'a lower choose_total_tries',
      {
        ...edited('crush-dump', '_total_tries":50', '_total_tries":2e9'),
        ...edited('osd-dump', '"size":3', '"size":12'),
      },
    ],
    ['no MSR rules. For an estimate', edited('crush-dump', 'chooseleaf_indep', 'choosemsr')],
    ['within itself', edited('crush-dump', '"items":[', '"items":[{"id":-1,"weight":1},')],
    ['osd-dump at pools.0.pg_num', edited('osd-dump', '"pg_num":512', '"pg_num":0')],
    ['at most 524288', edited('osd-dump', '"pg_num":512', '"pg_num":1e9')],
    ['lacks the size of osd.3', edited('osd-df-tree', '"id":3,', '"id":99,')],
  ])('are refused with "%s"', async (complaint, files) => {
    await expect(ask({ cluster: folderWith({ ...small, ...files }) })).rejects.toMatchObject({
      name: 'UserError',
      message: expect.stringContaining(complaint),
    });
  });
});
