import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { type Code, codeOf } from '../../../algorithms/codes/code.ts';
import { ModelledStore, PUTS } from '../../testdata/modelled-store.ts';
import { breakSector } from '../testdata/bad-sectors.ts';
import { segmentFile, segmentNumber } from './segment.ts';

const NODE = 'data-1';
const ONE_COPY = codeOf(1, 0);
const SETTLE_MS = 40_000;

class StoreWithSegments extends ModelledStore {
  restart(thenMs: number): void {
    this.world.crash(NODE, { mode: 'machine' });
    this.world.restart(NODE);
    this.run(thenMs);
  }

  segments() {
    const { disk } = this.world.node(NODE);
    return disk.files().filter(({ name }) => segmentNumber(name) !== undefined);
  }

  has(file: string): boolean {
    return this.segments().some(({ name }) => name === file);
  }
}

describe('a bad sector anywhere in a log of puts, deletes and compactions', () => {
  const write = fc.tuple(fc.nat(24), fc.option(fc.integer({ min: 20, max: 1_500 }), { freq: 4 }));
  const trial = fc.record({
    before: fc.array(write, { minLength: 30, maxLength: 80 }),
    after: fc.array(write, { maxLength: 30, size: 'max' }),
    segment: fc.nat(),
    offset: fc.nat(),
    sectorBytes: fc.constantFrom(512, 4_096),
    restartMs: fc.nat(12_000),
  });

  async function forAllTrials(
    code: Code,
    check: (store: StoreWithSegments, file: string, heal: () => void) => void,
  ): Promise<void> {
    const property = fc.property(trial, ({ before, after, segment, offset, sectorBytes, restartMs }) => {
      const store = new StoreWithSegments(code, [...PUTS, ...before]);
      const file = store.segments()[segment % store.segments().length];
      if (file === undefined) throw new Error('no segment');
      const heal = breakSector(store.world.node(NODE), file.name, offset % file.lengthBytes, sectorBytes);
      store.restart(restartMs);
      store.restart(5_000);
      store.write(after);
      store.run(SETTLE_MS);
      check(store, file.name, heal);
    });
    await fc.assert(property, { seed: 1, numRuns: 10, endOnFailure: true });
  }

  it.each([
    ['two copies', codeOf(1, 1)],
    ['2+1', codeOf(2, 1)],
  ])('is repaired and its segment removed, under %s', async (_, code) => {
    await forAllTrials(code, (store, file) => {
      expect([store.has(file), store.eventsOf('lost')]).toEqual([false, []]);
      store.restart(5_000);
      store.world.crash('data-2', { mode: 'process' });
      store.verify();
    });
  });

  it('costs no only copy if it reads again', async () => {
    await forAllTrials(ONE_COPY, (store, _file, heal) => {
      heal();
      store.run(SETTLE_MS);
      store.verify();
      store.restart(5_000);
      store.verify();
    });
  });
});

describe('an only copy that a bad sector hides', () => {
  function hide() {
    const store = new StoreWithSegments(ONE_COPY, PUTS);
    const heal = breakSector(store.world.node(NODE), segmentFile(1), 0);
    store.restart(SETTLE_MS);
    expect(store.eventsOf('lost')).not.toEqual([]);
    return { store, heal };
  }

  it('returns after its partition has moved away', () => {
    const { store, heal } = hide();
    expect(store.ask({ kind: 'admin.weight', node: NODE, weight: 0.001, epoch: 'any' })?.kind).toBe('admin.done');
    store.run(600_000);
    expect(store.eventsOf('move-ended')).toContainEqual(expect.objectContaining({ outcome: 'done' }));
    heal();
    store.run(SETTLE_MS);
    store.verify();
  });

  it.each(['runs', 'restarts'])('is not dropped with its moved partition if it returns while the store %s', (state) => {
    const { store, heal } = hide();
    store.ask({ kind: 'admin.drain', node: NODE, epoch: 'any' });
    // Either shortly before the drop is due, or long after: a new leader must wait for the node's heartbeat.
    store.run(state === 'runs' ? 9_000 : SETTLE_MS);
    expect(store.statusOf(NODE)?.next).toContain('lost blocks');
    const stopped = state === 'restarts' ? ['metadata-1', NODE] : [];
    for (const id of stopped) store.world.crash(id, { mode: 'machine' });
    heal();
    for (const id of stopped) {
      store.world.start(id);
      store.run(3_000);
    }
    store.run(SETTLE_MS);
    store.verify();
    expect(store.statusOf(NODE)?.membership).toBe('left');
  });

  it.each([['metadata-1', NODE], [NODE]])('holds up its drain while it is down, after a crash of %s', (...crashed) => {
    const { store, heal } = hide();
    store.ask({ kind: 'admin.drain', node: NODE, epoch: 'any' });
    store.run(SETTLE_MS);
    for (const id of crashed) store.world.crash(id, { mode: 'machine' });
    store.world.start('metadata-1');
    store.run(5 * SETTLE_MS);
    const next = expect.stringContaining('lost blocks');
    expect(store.statusOf(NODE)).toMatchObject({ liveness: 'down', membership: 'draining', next });
    heal();
    store.world.start(NODE);
    store.run(SETTLE_MS);
    store.verify();
    expect(store.statusOf(NODE)?.membership).toBe('left');
  });

  it.each(['deleted', 'gone with its file', 'given up with the disk'])('holds up a drain until it is %s', (wayOut) => {
    const { store } = hide();
    store.ask({ kind: 'admin.drain', node: NODE, epoch: 'any' });
    store.run(SETTLE_MS);
    expect(store.statusOf(NODE)?.membership).toBe('draining');
    if (wayOut === 'deleted') store.write(PUTS.map(([key]) => [key, null]));
    else if (wayOut === 'gone with its file') {
      store.world.node(NODE).disk.remove(segmentFile(1), { onDisk: () => {} }, 0);
      store.run(100);
      store.restart(0);
    } else {
      store.world.crash(NODE, { mode: 'process' });
      store.world.wipeDisk(NODE);
      store.world.start(NODE);
    }
    store.run(SETTLE_MS);
    expect(store.eventsOf('node-state')).toContainEqual(expect.objectContaining({ node: NODE, membership: 'left' }));
  });

  it('keeps its segment until the object is deleted', () => {
    const { store } = hide();
    expect(store.has(segmentFile(1))).toBe(true);
    store.write(PUTS.map(([key]) => [key, null]));
    store.run(SETTLE_MS);
    expect(store.has(segmentFile(1))).toBe(false);
  });
});

describe('a bad sector outside the segments', () => {
  it.each(['served-a', 'scrub'])('does not stop a data node if it is in %s', (file) => {
    const store = new StoreWithSegments(ONE_COPY, PUTS);
    store.run(5_000);
    breakSector(store.world.node(NODE), file, 0, 4_096);
    store.restart(5_000);
    store.restart(5_000);
    store.verify();
  });

  it('stops a member of metadata', () => {
    const store = new StoreWithSegments(ONE_COPY, PUTS);
    const member = store.world.node('metadata-1');
    for (const { name } of member.disk.files()) breakSector(member, name, 512);
    store.world.crash(member.id, { mode: 'process' });
    store.world.restart(member.id);
    expect(store.ask({ kind: 'admin.status' })).toBeUndefined();
  });
});
