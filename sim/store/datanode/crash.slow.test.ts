import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { crc32c } from '../../algorithms/hashes/hash.ts';
import { Rig } from './testdata/data-node-rig.ts';
import { Rot } from './testdata/disk-overlays.ts';
import { addRequest, deleteRequest, isBlock, readRequest, type TestBlock, testBlock } from './testdata/test-block.ts';

const refused = (refusal: string) => expect.objectContaining({ kind: 'block.refused', refusal });

describe('a torn tail', () => {
  it('at any byte of the last record costs that record and no other', () => {
    const rig = new Rig();
    const kept = testBlock('c.1.1', 20);
    const torn = testBlock('c.1.2', 20);
    rig.add(kept);
    const start = rig.segments().at(-1)?.lengthBytes ?? 0;
    rig.add(torn);
    const end = rig.segments().at(-1)?.lengthBytes ?? 0;
    for (let length = end - 1; length >= start; length--) {
      rig.world.crash('data-1', { mode: 'process' });
      rig.tear(length);
      rig.world.restart('data-1');
      rig.awaitLease('data-1');
      expect(rig.segments().at(-1)?.lengthBytes).toBe(start);
      expect(isBlock(rig.read(kept), kept)).toBe(true);
      expect(rig.read(torn)).toEqual(refused('absent'));
      // And the log goes on as if nothing had been.
      expect(rig.add(torn)).toMatchObject({ kind: 'block.stored', existed: false });
    }
    expect(rig.storeEvents('corruption')).toEqual([]);
  });
});

interface Step {
  readonly op: 'add' | 'delete' | 'pause' | 'crash';
  readonly n: number;
}

const BLOCKS = 12;

const step: fc.Arbitrary<Step> = fc.record({
  op: fc.oneof(
    { weight: 6, arbitrary: fc.constant('add' as const) },
    { weight: 5, arbitrary: fc.constant('delete' as const) },
    { weight: 4, arbitrary: fc.constant('pause' as const) },
    { weight: 1, arbitrary: fc.constant('crash' as const) },
  ),
  n: fc.nat(BLOCKS - 1),
});

describe('a crash that loses what was not synced', () => {
  it('never loses an acknowledged block and never brings back one whose delete was acknowledged', async () => {
    const outcome = { crashes: 0, acknowledged: 0, lostUnacknowledged: 0 };
    await fc.assert(
      fc.property(fc.nat(1_000_000), fc.array(step, { minLength: 40, maxLength: 120 }), (seed, steps) => {
        // Small segments and slow syncs: compaction is often caught between copy and removal.
        const rig = new Rig({ seed: `crash-${seed}`, config: { segmentBytes: 4_096 }, disk: { syncMs: 10 } });
        const model = Array.from({ length: BLOCKS }, (_, n) => new Expectation(rig, testBlock(`c.1.${n}`, 30, 700)));
        for (const { op, n } of steps) {
          if (op === 'pause') rig.run(n * 2);
          else if (op === 'crash') {
            rig.run(n / 2);
            for (const expectation of model) expectation.crashed();
            rig.restart();
            outcome.crashes += 1;
            for (const expectation of model) expectation.verify(outcome);
          } else model[n]?.begin(op);
        }
        rig.run(1_000);
        for (const expectation of model) expectation.verify(outcome);
      }),
      { seed: 1, numRuns: 80 },
    );
    // The property would be idle if no crash ever hit an unfinished write.
    expect(outcome.crashes).toBeGreaterThan(100);
    expect(outcome.acknowledged).toBeGreaterThan(500);
    expect(outcome.lostUnacknowledged).toBeGreaterThan(50);
  });

  it('finds at most the two newest segments unsynced, however many writes were on their way', () => {
    const rig = new Rig({ config: { segmentBytes: 4_096 }, disk: { syncMs: 50 } });
    const answers = Array.from({ length: 60 }, (_, n) => rig.send(addRequest(testBlock(`c.1.${n}`, 30, 1_000))));
    rig.run(40);
    expect(answers.some((answer) => answer.ended)).toBe(false);
    expect(rig.segments().length).toBeLessThanOrEqual(2);
  });
});

/** What one block may be after all that was asked and answered. */
class Expectation {
  readonly #rig: Rig;
  readonly #block: TestBlock;
  #certain: 'here' | 'absent' | 'either' = 'absent';
  #open: { readonly op: 'add' | 'delete'; readonly answer: ReturnType<Rig['send']> } | undefined;

  constructor(rig: Rig, block: TestBlock) {
    this.#rig = rig;
    this.#block = block;
  }

  begin(op: 'add' | 'delete'): void {
    if (this.#open !== undefined && !this.#open.answer.ended) return;
    this.#settle();
    const request = op === 'add' ? addRequest(this.#block) : deleteRequest(this.#block);
    this.#open = { op, answer: this.#rig.send(request) };
  }

  crashed(): void {
    this.#settle();
  }

  verify(outcome: { acknowledged: number; lostUnacknowledged: number }): void {
    this.#settle();
    const reply = this.#rig.read(this.#block);
    const here = isBlock(reply, this.#block);
    if (!here) expect(reply).toEqual(refused('absent'));
    if (this.#certain === 'either') {
      if (!here) outcome.lostUnacknowledged += 1;
      this.#certain = here ? 'here' : 'absent';
      return;
    }
    expect(`${this.#block.ref.id} ${here ? 'here' : 'absent'}`).toBe(`${this.#block.ref.id} ${this.#certain}`);
    if (here) outcome.acknowledged += 1;
  }

  #settle(): void {
    const open = this.#open;
    if (open === undefined) return;
    const wanted = open.op === 'add' ? 'here' : 'absent';
    const reply = open.answer.reply;
    const ok = reply?.kind === 'block.stored' || reply?.kind === 'block.deleted';
    if (ok) this.#certain = wanted;
    else if (this.#certain !== wanted) this.#certain = 'either';
    this.#open = undefined;
  }
}

describe('corruption on disk', () => {
  it('at any byte of a record is never returned, and is reported once', () => {
    const id = 'c.1.2';
    for (let fromEndOfId = -40 - id.length; fromEndOfId < 4 + 40; fromEndOfId++) {
      const rig = new Rig();
      const before = testBlock('c.1.1');
      const block = testBlock(id);
      const after = testBlock('c.1.3');
      for (const one of [before, block, after]) rig.add(one);
      rig.node().disk.overlays.add(new Rot(id, fromEndOfId));
      expect(rig.read(block)).toEqual(refused('corrupt'));
      expect(rig.read(block)).toEqual(refused('corrupt'));
      expect(rig.storeEvents('corruption')).toEqual([{ kind: 'corruption', id, partition: 7, found: 'read' }]);
      rig.run(3_000);
      const reported = rig.metadata.beats.flatMap((beat) => beat.corrupt);
      expect(reported).toEqual([{ id, partition: 7 }]);
      expect(rig.metadata.lastBeat().digests?.[0]?.[2]).toBe(2);
      expect(isBlock(rig.read(before), before)).toBe(true);
      expect(isBlock(rig.read(after), after)).toBe(true);
    }
  });

  it('is found at the start, without a word about its neighbours', () => {
    const rig = new Rig();
    const blocks = ['c.1.1', 'c.1.2', 'c.1.3'].map((id) => testBlock(id));
    for (const block of blocks) rig.add(block);
    rig.node().disk.overlays.add(new Rot('c.1.2', 10));
    rig.restart();
    expect(blocks.map((block) => rig.read(block).kind)).toEqual(['block.data', 'block.refused', 'block.data']);
    expect(rig.metadata.lastBeat().corrupt).toEqual([{ id: 'c.1.2', partition: 7 }]);
  });

  it('of a header in the midst of the log hides that record only', () => {
    const rig = new Rig();
    const blocks = ['c.1.1', 'c.1.2', 'c.1.3'].map((id) => testBlock(id));
    for (const block of blocks) rig.add(block);
    // The length of the body: the record seems to reach far beyond the end of the file.
    rig.node().disk.overlays.add(new Rot('c.1.2', -5 - 13));
    rig.restart();
    expect(blocks.map((block) => rig.read(block).kind)).toEqual(['block.data', 'block.refused', 'block.data']);
    expect(rig.metadata.lastBeat()).toMatchObject({ digests: [[7, expect.any(Number), 2]] });
    expect(rig.metadata.lastBeat().diskErrors).toBeGreaterThan(0);
  });

  it('of a header hides no space that its record takes up, beside a torn tail', () => {
    const rig = new Rig();
    const blocks = ['c.1.1', 'c.1.2', 'c.1.3', 'c.1.4'].map((id) => testBlock(id, 40, 10_000));
    for (const block of blocks) rig.add(block);
    rig.node().disk.overlays.add(new Rot('c.1.2', -5 - 13));
    rig.world.crash('data-1', { mode: 'process' });
    rig.tear((rig.segments().at(-1)?.lengthBytes ?? 0) - 1);
    rig.world.restart('data-1');
    rig.awaitLease('data-1');
    const [segment] = rig.segments();
    expect(segment?.chargedBytes).toBeGreaterThan(30_000);
    expect([...(rig.processes.get('data-1')?.charges() ?? [])]).toEqual([[segment?.name, segment?.chargedBytes]]);
  });

  it('is healed by the next good copy', () => {
    const rig = new Rig();
    const block = testBlock('c.1.1');
    rig.add(block);
    const rot = new Rot('c.1.1', 10);
    rig.node().disk.overlays.add(rot);
    expect(rig.read(block)).toEqual(refused('corrupt'));
    rig.node().disk.overlays.remove(rot);
    expect(rig.add(block)).toMatchObject({ kind: 'block.stored', existed: false });
    expect(isBlock(rig.read(block), block)).toBe(true);
    rig.restart();
    expect(isBlock(rig.read(block), block)).toBe(true);
  });

  it('a body that looks like a log is never taken for one', () => {
    const rig = new Rig();
    const inner = testBlock('c.9.9');
    rig.add(inner);
    const file = rig.segments().at(-1)?.name ?? '';
    let stored = new Uint8Array(0);
    const length = rig.segments().at(-1)?.lengthBytes ?? 0;
    rig.node().disk.read(
      file,
      0,
      length,
      0,
      {
        onDisk: (_tag, result) => {
          if (result.ok && result.bytes !== undefined) stored = result.bytes.slice();
        },
      },
      0,
    );
    rig.run(10);
    // Another node stores those very bytes as a block, and loses the header in front of them.
    const other = new Rig({ seed: 'another disk' });
    const { ref } = testBlock('c.1.1', length);
    const outer = { ref: { ...ref, checksum: crc32c(stored) }, bytes: stored };
    expect(other.add(outer)).toMatchObject({ kind: 'block.stored' });
    other.add(testBlock('c.1.2'));
    other.node().disk.overlays.add(new Rot('c.1.1', -5 - 13));
    other.restart();
    expect(other.read(inner)).toEqual(refused('absent'));
  });
});

describe('a failed sync', () => {
  it('ends the process without an acknowledgement', () => {
    const rig = new Rig();
    rig.node().disk.overlays.add({
      apply: (operation) => {
        if (operation.kind === 'sync') operation.result = { ok: false, error: 'io-error' };
      },
    });
    const answer = rig.send(addRequest(testBlock('c.1.1')));
    rig.run(100);
    expect(answer.reply).toBeUndefined();
    expect(rig.node().state).toBe('down');
  });
});

describe('a sync that fails at the start', () => {
  it('keeps the node from serving what it may not hold', () => {
    const rig = new Rig();
    rig.add(testBlock('c.1.1'));
    rig.world.crash('data-1', { mode: 'process' });
    rig.node().disk.overlays.add({
      apply: (operation) => {
        if (operation.kind === 'sync') operation.result = { ok: false, error: 'io-error' };
      },
    });
    rig.world.restart('data-1');
    rig.run(5_000);
    expect(rig.node().state).toBe('down');
    expect(rig.metadata.registrations).toHaveLength(1);
  });
});

describe('fsync never', () => {
  it('acknowledges what is written', () => {
    const rig = new Rig({ config: { fsync: 'never' }, disk: { syncMs: 1_000 } });
    const start = rig.kernel.nowMs;
    const block = testBlock('c.1.1');
    expect(rig.add(block)).toMatchObject({ kind: 'block.stored' });
    expect(rig.kernel.nowMs - start).toBeLessThan(10);
    expect(isBlock(rig.ask(readRequest(block)), block)).toBe(true);
  });
});
