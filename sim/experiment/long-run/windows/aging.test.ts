import { describe, expect, it } from 'vitest';
import { itemAt, sumOf } from '../../../base/collections.ts';
import { Kernel } from '../../../simulator/kernel/kernel.ts';
import { Rig } from '../../../store/datanode/testdata/data-node-rig.ts';
import { deleteRequest, testBlock } from '../../../store/datanode/testdata/test-block.ts';
import { smallCluster } from '../testdata/made-up.ts';
import { Aging } from './aging.ts';

const MIB = 1024 * 1024;
const SEGMENT = 64 * MIB;
/** Each node holds three of the four partitions. */
const OWNERS = ['abc', 'bcd', 'cda', 'dab'].map((ids) => [...ids]);

/** By default each node gets 3 MiB of garbage a second. */
function agingWith({
  garbagePerS = [MIB, MIB, MIB, MIB],
  growthPerS = 0,
  blockSizes = [MIB],
  dataNode = {},
  cluster = {},
  owners = OWNERS,
  down = [] as string[],
  seed = 1,
}) {
  const churn = { garbagePerMs: garbagePerS.map((perS) => perS / 1_000), growthPerMs: growthPerS / 1_000, blockSizes };
  return new Aging(smallCluster({ settings: { dataNode }, ...cluster }), churn, { owners, down, transfers: [] }, seed);
}

const secondsOf = ({ cycles }: Aging) => cycles.map(({ everyMs }) => Number((everyMs / 1_000).toFixed(2)));

describe('the time between two rewrites', () => {
  it.each<[string, Parameters<typeof agingWith>[0], number]>([
    ['is that for half a segment of garbage', {}, 32 / 3],
    ['follows the threshold', { dataNode: { compactionLiveShare: 0.75 } }, 16 / 3],
    ['follows the size of segments', { dataNode: { segmentBytes: 16 * MIB } }, 8 / 3],
    ['counts whole blocks', { blockSizes: [8 * MIB], dataNode: { compactionLiveShare: 0.3 } }, 48 / 3],
    ['counts shards under an erasure code', { cluster: { code: '2+1' } }, 64 / 3],
    ['doubles if growth keeps half the garbage', { growthPerS: 2 * MIB }, 64 / 3],
    ['is at least that of a rewrite', { dataNode: { compactionBytesPerSecond: 4 * MIB } }, 96 / 4],
  ])('%s', (_name, changes, seconds) => {
    expect(secondsOf(agingWith(changes))).toEqual(Array(4).fill(Number(seconds.toFixed(2))));
  });

  it('is that of the node’s own partitions', () => {
    expect(secondsOf(agingWith({ garbagePerS: [MIB, 3 * MIB, 0, 0] }))).toEqual([32, 8, 8, 10.67]);
  });

  it('is hardly changed by merging small blocks', () => {
    expect(itemAt(secondsOf(agingWith({ blockSizes: [100] })), 0)).toBeCloseTo(32 / 3, 1);
  });
});

it('no node compacts that is down, has no garbage or no threshold, or if growth keeps all the garbage', () => {
  expect(agingWith({ down: ['b'], garbagePerS: [MIB, 0, 0, 0] }).cycles.map(({ node }) => node)).toEqual(['a', 'c']);
  expect(agingWith({ dataNode: { compactionLiveShare: 0 } }).cycles).toEqual([]);
  expect(agingWith({ growthPerS: 4 * MIB }).cycles).toEqual([]);
});

it('the nodes are out of phase, and each seed has other phases', () => {
  const phasesOf = (seed: number) => agingWith({ seed }).cycles.map(({ phase }) => phase);
  const sorted = phasesOf(1).toSorted((a, b) => a - b);
  expect(Math.min(...sorted.slice(1).map((phase, i) => phase - itemAt(sorted, i)))).toBeGreaterThan(0.1);
  expect(phasesOf(1 + 1e9)).not.toEqual(phasesOf(1));
});

describe('the old segments', () => {
  const ownedBy = <T extends { partition?: number }>(node: string, objects: readonly T[]) =>
    objects.filter(({ partition = 0 }) => itemAt(OWNERS, partition).includes(node));
  const bytesOf = (objects: readonly { sizeBytes: number }[]) => sumOf(objects, ({ sizeBytes }) => sizeBytes);

  it('come one at a time, are half dead, and last for the window', () => {
    const fills = [...agingWith({}).fills(64_000)];
    for (const node of 'abcd') {
      const segments = fills.map((objects) => ownedBy(node, objects)).filter(({ length }) => length > 0);
      expect(new Set(segments.map(bytesOf))).toEqual(new Set([SEGMENT]));
      expect(new Set(segments.map((all) => bytesOf(all.filter(({ isDead }) => isDead))))).toEqual(
        new Set([SEGMENT / 2]),
      );
      expect(segments.length).toBeGreaterThanOrEqual(6);
      expect(segments.length).toBeLessThanOrEqual(8);
    }
  });

  it('keep half the blocks of each size alive', () => {
    const objects = [...agingWith({ blockSizes: [MIB, MIB, MIB, MIB, 4 * MIB] }).fills(64_000)].flat();
    const bySize = Map.groupBy(objects, ({ sizeBytes }) => sizeBytes);
    expect([...bySize.values()].map((all) => all.filter(({ isDead }) => isDead).length / all.length)).toEqual([
      0.5, 0.5,
    ]);
  });

  it('go only where a node compacts during the window', () => {
    const owners = Array.from({ length: 1_000 }, (_, i) => [0, 1, 2].map((n) => `data-${(i + n) % 1_000}`));
    const aging = agingWith({ owners, garbagePerS: owners.map(() => (32 * MIB) / 3 / 1_000) });
    // A node has a turn in 1,000 s, and a rewrite takes 1.5 s.
    expect(bytesOf([...aging.fills(8_500)].flat()) / SEGMENT).toBeCloseTo(10, -0.5);
  });
});

describe('the real compactor rewrites as many segments as derived', () => {
  const KEYS = 300;
  const STEPS = 3_000;

  it.each([
    ['under overwrites', 0.5, 32, 0],
    ['at a high threshold', 0.75, 32, 0],
    ['with few blocks in a segment', 0.3, 8, 0],
    ['with an insert for every four overwrites', 0.5, 32, 1 / 4],
  ])('%s', (_name, compactionLiveShare, blocksPerSegment, insertShare) => {
    const blockBytes = 20_000;
    const dataNode = { compactionLiveShare, segmentBytes: blocksPerSegment * blockBytes };
    const rig = new Rig({ config: { ...dataNode, compactionBytesPerSecond: 1e12 } });
    const random = new Kernel('1').stream('keys');
    let count = 0;
    const add = () => {
      const block = testBlock(`c.1.${count++}`, 30, blockBytes);
      rig.add(block);
      return block;
    };
    const blocks = Array.from({ length: KEYS }, add);
    const removedAfterSteps = () => {
      for (let step = 0; step < STEPS; step++) {
        const key = Math.floor(KEYS * random.next());
        rig.ask(deleteRequest(itemAt(blocks, key)));
        blocks[key] = add();
        if (random.next() < insertShare) add();
      }
      const files = rig.segments();
      return Number(files.at(-1)?.name.replace(/\D/g, '')) - files.length;
    };
    const whileAging = removedAfterSteps();
    const removed = removedAfterSteps() - whileAging;
    const perStep = { garbagePerS: [blockBytes], growthPerS: insertShare * blockBytes, blockSizes: [blockBytes] };
    const derived = STEPS / itemAt(secondsOf(agingWith({ ...perStep, dataNode, owners: [['a']] })), 0);
    expect(removed / derived).toBeCloseTo(1, 0.6);
  });
});
