import { describe, expect, it } from 'vitest';
import { recordSchema } from '../../record/schema.ts';
import { isLongRun } from '../real-size.ts';
import { checkTrial, runTrial } from '../trial.ts';
import { TB, trialOf } from './testdata/runs.ts';

const DELAY = { kind: 'delay', target: 'data-1', byMs: 2, at: '1s' };
const heal = (settings: object) =>
  trialOf('heal-a-terabyte.yaml', { duration: '4s', 'traffic.keys.count': 40, ...settings });

describe('a trial on an import with used bytes', () => {
  it.each([
    [true, {}],
    [true, { answeredBy: ['getP99Ms'], faults: [{ kind: 'drain', target: 'osd.1', at: '2d' }] }],
    [false, { answeredBy: ['getP99Ms'] }],
    [false, { 'cluster.stored': 'none' }],
    [false, { faults: [DELAY] }],
    [false, { faults: [{ kind: 'crash', target: 'leader', at: 0 }] }],
  ])('runs long: %s with %j', async (expected, settings) => {
    expect(isLongRun((await heal(settings)).variant.scenario)).toBe(expected);
  });

  it('measures latency before and during the repair, the same each time', async () => {
    const record = recordSchema.parse(await runTrial(await heal({ 'checks.determinism': true })));
    const { getP99Ms, getP99BeforeMs, bytesMoved } = record.figures;
    // A get that meets a block of 8 MiB on its disk waits up to 56 ms for it.
    expect(getP99BeforeMs?.value).toBeLessThan(20);
    expect(getP99Ms?.value).toBeGreaterThan(40);
    // The refilled disk has its old partitions again.
    expect(record.longRun?.hasChanged).toBeUndefined();
    expect(record.figures['getP99AfterMs']?.value).toBe(getP99BeforeMs?.value);
    expect(Number(bytesMoved?.value) / TB).toBeCloseTo(1.2, 2);
    expect(record.checks.filter(({ verdict }) => verdict === 'violated')).toEqual([]);
    expect(record.checks.at(-1)).toMatchObject({ id: 'I17', verdict: 'held' });
  });

  it('shares the windows without copying only among variants that are alike in them', { tags: 'full' }, async () => {
    const calmWindows = new Map();
    const sharing = async (settings: object) => runTrial({ ...(await heal(settings)), calmWindows });
    const slower = { 'cluster.settings.metadata.transfers.bytesPerSecond': 8e6 };
    await sharing({});
    expect(calmWindows.size).toBe(1);
    expect(await sharing(slower)).toEqual(await runTrial(await heal(slower)));
    expect(calmWindows.size).toBe(1);
    await sharing({ 'cluster.balancer': 'primary-first' });
    expect(calmWindows.size).toBe(2);
  });

  it('stays ordinary under a slow disk, unless cluster.stored is written', async () => {
    const { standIn } = await runTrial(
      await heal({ faults: [{ kind: 'slow-disk', target: 'data-1', factor: 2, at: '1s' }] }),
    );
    expect(standIn?.why).toBe('cluster.stored is not set to imported');
  });

  it('says how many bytes stood in where it cannot run long', async () => {
    const { standIn } = await runTrial(await heal({ faults: [DELAY] }));
    expect(standIn?.why).toBe('a long run cannot play the fault delay');
    expect(Number(standIn?.realBytes) / TB).toBeCloseTo(9.6, 2);
    expect(Number(standIn?.simulatedBytes) / (3 * 40 * 256 * 1024)).toBeCloseTo(1, 0);
  });

  it('says so on the side where data moves in a question about latency', async () => {
    const standInWith = async (settings: object) =>
      (await runTrial(await heal({ answeredBy: ['getP99Ms'], ...settings }))).standIn;
    expect(await standInWith({})).toMatchObject({ why: 'cluster.stored is not set to imported', isAside: true });
    expect(await standInWith({ faults: [] })).toBeUndefined();
  });

  it.each([
    [{ 'cluster.stored': 'imported', faults: [DELAY] }, 'cannot play the fault delay; accepted: crash'],
    [{ 'cluster.stored': '80%', 'cluster.partitions': 2 }, 'larger than osd.0, 4 TB; use --set cluster.partitions=256'],
    [{ 'cluster.stored': '1PiB' }, 'at most what the disks hold, 32 TB'],
    [{ 'cluster.stored': 'lots' }, "a percentage such as '70%', imported or none"],
    [{ 'cluster.stored': '0%' }, 'more than 0, or none'],
  ])('refuses %j', async (settings, message) => {
    await expect(heal(settings).then(({ root, variant }) => checkTrial(root, variant))).rejects.toThrow(message);
  });

  it('plays all of a failure log, however short the traffic', async () => {
    const examples = '../../../../scenarios/examples';
    const { variant } = await trialOf('rack-loss', {
      'cluster.import': `${examples}/small-24/osd-df-tree.json.gz`,
      faults: [{ kind: 'failure-log', file: `${examples}/outages.csv` }],
    });
    expect(variant.scenario.faults).toHaveLength(5);
    expect(variant.scenario.outages?.played[0]).toContain('28.2 days of outages in 28.2 days;');
  });

  it('gives a ready question about 100 replicas a disk, unless the command line says otherwise', async () => {
    const partitions = async (settings: object) =>
      (await trialOf('rack-loss', { 'cluster.import': 'four-hosts-30-percent.json', ...settings })).variant.scenario
        .cluster.partitions;
    expect([await partitions({}), await partitions({ 'cluster.partitions': 32 })]).toEqual([256, 32]);
  });
});
