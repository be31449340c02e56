import { describe, expect, it } from 'vitest';
import { breakSector } from '../testdata/bad-sectors.ts';
import { Rig } from '../testdata/data-node-rig.ts';
import { ReadCounter, Rot } from '../testdata/disk-overlays.ts';
import { deleteRequest, isBlock, testBlock } from '../testdata/test-block.ts';
import { segmentFile } from './segment.ts';

const FIRST = segmentFile(1);
/** Each record takes 256 bytes, so a sector holds two and a segment sixteen. */
const block = (n: number) => testBlock(`b${100 + n}`, 208);
const upTo = (count: number) => [...Array(count).keys()];
const unserved = (rig: Rig, count: number) => upTo(count).filter((n) => !isBlock(rig.read(block(n)), block(n)));
const firstBytes = (rig: Rig) => rig.segments().find(({ name }) => name === FIRST)?.lengthBytes;

function filled(count: number): Rig {
  const rig = new Rig({ config: { segmentBytes: 4_096, unreadableMs: 1_000 } });
  for (const n of upTo(count)) rig.add(block(n));
  return rig;
}

function remove(rig: Rig, blocks: readonly number[]): void {
  for (const n of blocks) rig.ask(deleteRequest(block(n)));
  rig.run(2_000);
}

describe('a start', () => {
  it.each([
    ['the first sector of an old segment', 40, 0, 512, [0, 1]],
    ['the tail of the newest segment', 8, 2_000, 512, [6, 7]],
    ['a sector that holds a whole segment', 20, 0, 4_096, upTo(16)],
  ])('gets past %s each time, and leaves the file as it is', (_, count, offset, sectorBytes, hidden) => {
    const rig = filled(count);
    const before = firstBytes(rig);
    const heal = breakSector(rig.node(), FIRST, offset, sectorBytes);
    for (const more of upTo(3)) {
      rig.restart();
      rig.add(block(count + more));
      expect([unserved(rig, count + more + 1), firstBytes(rig)]).toEqual([hidden, before]);
    }
    expect(rig.metadata.lastBeat()).toMatchObject({ retainsSegments: true, diskFailing: false, quarantined: 0 });
    heal();
    rig.restart();
    expect(unserved(rig, count + 3)).toEqual([]);
  });

  it('retries only the first part of a large sector, since each failing read may take seconds', () => {
    const rig = filled(16);
    const counter = new ReadCounter();
    rig.node().disk.overlays.add(counter);
    breakSector(rig.node(), FIRST, 0, 4_096);
    rig.restart();
    // Halving eight parts takes 15 reads, and the first part gets 7 more tries.
    expect(counter.reads).toBe(22);
  });

  it('fails if the identity cannot be read', () => {
    const rig = filled(1);
    breakSector(rig.node(), 'identity', 0);
    expect(() => rig.restart()).toThrow('never registered');
  });

  it('fails if nothing but the identity can be read', () => {
    const rig = filled(0);
    rig.add(testBlock('large', 70_000));
    breakSector(rig.node(), FIRST, 0, 1e6);
    expect(() => rig.restart()).toThrow('never registered');
  });
});

describe('a retained segment', () => {
  it('outlives all its known blocks, until metadata releases it', () => {
    const rig = filled(20);
    breakSector(rig.node(), FIRST, 0);
    rig.restart();
    remove(rig, upTo(16).slice(2));
    expect(firstBytes(rig)).toBe(4_096);
    rig.metadata.releasesSegments = true;
    rig.run(3_000);
    expect([firstBytes(rig), rig.metadata.lastBeat().retainsSegments]).toEqual([undefined, false]);
  });

  it('gives back the blocks on a sector that reads again, but no deleted one', () => {
    const rig = filled(20);
    remove(rig, [1, 5]);
    const heal = breakSector(rig.node(), FIRST, 0);
    rig.restart();
    rig.run(3_000);
    heal();
    rig.run(2_000);
    expect(unserved(rig, 20)).toEqual([1, 5]);
  });

  it('gives back a good copy in place of the corrupt one that it had replaced', () => {
    const rig = filled(20);
    const rot = new Rot(block(0).ref.id, 100);
    const { overlays } = rig.node().disk;
    overlays.add({ apply: (operation) => operation.fileName === FIRST && rot.apply(operation) });
    expect(unserved(rig, 20)).toEqual([0]);
    rig.add(block(0));
    const heal = breakSector(rig.node(), segmentFile(2), 1_024);
    rig.restart();
    expect(unserved(rig, 20)).toEqual([0]);
    heal();
    rig.run(2_000);
    expect(unserved(rig, 20)).toEqual([]);
  });

  it('keeps the copy that was repaired meanwhile', () => {
    const rig = filled(20);
    const heal = breakSector(rig.node(), FIRST, 0);
    rig.restart();
    rig.add(block(0));
    heal();
    rig.run(2_000);
    breakSector(rig.node(), FIRST, 0);
    expect(unserved(rig, 2)).toEqual([1]);
  });

  it('gives back a block that was added again, although compaction has moved its old tombstone behind it', () => {
    const rig = filled(16);
    const second = upTo(32).slice(16);
    remove(rig, [0]);
    for (const n of [...second, 0]) rig.add(block(n));
    const heal = breakSector(rig.node(), segmentFile(3), 0);
    rig.restart();
    remove(rig, second);
    heal();
    rig.run(2_000);
    expect(unserved(rig, 16)).toEqual([]);
    rig.restart();
    expect(unserved(rig, 16)).toEqual([]);
  });
});

describe('compaction', () => {
  it('removes a segment whose bad sector holds only dead blocks', () => {
    const rig = filled(20);
    breakSector(rig.node(), FIRST, 0);
    remove(rig, upTo(9));
    expect([firstBytes(rig), unserved(rig, 20)]).toEqual([undefined, upTo(9)]);
  });

  it('keeps live blocks on a bad sector', () => {
    const rig = filled(20);
    const heal = breakSector(rig.node(), FIRST, 4_000);
    remove(rig, upTo(9));
    heal();
    expect(unserved(rig, 20)).toEqual(upTo(9));
  });

  it('keeps a tombstone on a bad sector while the deleted block is still in the log', () => {
    const rig = filled(16);
    const second = upTo(32).slice(16);
    remove(rig, [0]);
    for (const n of [...second, 32]) rig.add(block(n));
    const heal = breakSector(rig.node(), segmentFile(2), 0);
    remove(rig, second);
    heal();
    rig.restart();
    expect(unserved(rig, 16)).toEqual([0]);
  });

  it('leaves such a segment alone until its sector reads again, and then frees it', () => {
    const rig = filled(20);
    const heal = breakSector(rig.node(), FIRST, 4_000);
    remove(rig, upTo(9));
    const before = rig.diskBytes();
    rig.run(30_000);
    expect([firstBytes(rig), rig.diskBytes()]).toEqual([4_096, before]);
    heal();
    rig.run(2_000);
    expect([firstBytes(rig), unserved(rig, 20)]).toEqual([undefined, upTo(9)]);
  });
});
