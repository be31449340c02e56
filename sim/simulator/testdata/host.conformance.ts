import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { byName } from '../../base/names.ts';
import { CONFORMANCE_CAPACITY_BYTES, HostBench, type HostHarness } from './host-bench.ts';
import { body, readBack, text } from './probe.ts';

/** The contract of host.ts, one test per guarantee. The simulated and the live host pass the same suite. */
export function hostConformance(name: string, makeHarness: () => Promise<HostHarness>): void {
  describe(`${name}: ports`, () => {
    const bench = new HostBench(makeHarness);
    beforeEach(() => bench.open());
    afterEach(() => bench.close());

    timeCases(bench);
    describe('random', () => randomCases(bench));
    describe('network', () => networkCases(bench));
    describe('disk', () => diskCases(bench));
    describe('process', () => processCases(bench));
  });
}

function timeCases(bench: HostBench): void {
  describe('clock', () => {
    it('runs forward, in milliseconds', async () => {
      const { host } = await bench.probe('a');
      const monotonic = host.clock.nowMs();
      const wall = host.clock.wallMs();
      await bench.harness.until(() => host.clock.nowMs() >= monotonic + 20, 1000);
      expect(host.clock.nowMs()).toBeGreaterThanOrEqual(monotonic + 20);
      expect(host.clock.wallMs()).toBeGreaterThan(wall);
      // The wall clock counts from 1970, so it must show a date in this century.
      expect(wall).toBeGreaterThan(978_307_200_000);
      expect(wall).toBeLessThan(4_133_980_800_000);
    });
  });

  describe('timers', () => {
    it('fire once, with their tag, not before their delay', async () => {
      const a = await bench.probe('a');
      const startMs = a.host.clock.nowMs();
      a.host.timers.after(20, a, 7);
      a.host.timers.after(0, a, 8);
      expect(a.timers, 'never within the call').toEqual([]);
      await bench.soon(() => a.timers.length === 2);
      expect(a.timers.map(({ tag }) => tag)).toEqual([8, 7]);
      expect(a.timers[1]?.atMs).toBeGreaterThanOrEqual(startMs + 20);
      await bench.pass(a, 30);
      expect(a.timers).toHaveLength(2);
    });

    it('do not fire once cancelled, and cancelling anything else does nothing', async () => {
      const a = await bench.probe('a');
      const fired = a.host.timers.after(1, a, 1);
      const cancelled = a.host.timers.after(10, a, 2);
      expect(fired).not.toBe(0);
      expect(cancelled).not.toBe(fired);
      a.host.timers.cancel(cancelled);
      a.host.timers.cancel(cancelled);
      a.host.timers.cancel(0);
      await bench.soon(() => a.timers.length === 1);
      a.host.timers.after(10, a, 3);
      a.host.timers.cancel(fired);
      await bench.soon(() => a.timers.length === 2);
      expect(a.timers.map(({ tag }) => tag)).toEqual([1, 3]);
    });

    it('die with their process', async () => {
      const a = await bench.probe('a');
      const b = await bench.probe('b');
      a.host.timers.after(10, a, 1);
      await bench.harness.crash('a');
      await bench.pass(b, 30);
      expect(a.timers).toEqual([]);
    });

    it('refuse an invalid delay', async () => {
      const { host, probed } = await bench.probe('a').then((p) => ({ host: p.host, probed: p }));
      expect(() => host.timers.after(-1, probed, 0)).toThrow(RangeError);
      expect(() => host.timers.after(Number.NaN, probed, 0)).toThrow(RangeError);
    });
  });
}

function randomCases(bench: HostBench): void {
  it('gives each purpose a stream of its own', async () => {
    const { host } = await bench.probe('a');
    const x = host.random.stream('x');
    expect(host.random.stream('x'), 'the same purpose, the same stream').toBe(x);
    const draws = (purpose: string) => Array.from({ length: 8 }, () => host.random.stream(purpose).below(1000));
    expect(draws('y')).not.toEqual(draws('z'));
  });

  it('draws from the stated distributions', async () => {
    const { host } = await bench.probe('a');
    const stream = host.random.stream('x');
    const draws = 4000;
    let uniform = 0;
    let exponential = 0;
    let normal = 0;
    let square = 0;
    for (let i = 0; i < draws; i++) {
      const u = stream.next();
      expect(u >= 0 && u < 1).toBe(true);
      expect([0, 1, 2]).toContain(stream.below(3));
      uniform += u / draws;
      exponential += stream.exponential(5) / draws;
      const z = stream.normal();
      normal += z / draws;
      square += (z * z) / draws;
    }
    // Each tolerance is at least six standard errors.
    expect(Math.abs(uniform - 0.5)).toBeLessThan(0.03);
    expect(Math.abs(exponential - 5)).toBeLessThan(0.5);
    expect(Math.abs(normal)).toBeLessThan(0.1);
    expect(Math.abs(square - 1)).toBeLessThan(0.15);
  });
}

function networkCases(bench: HostBench): void {
  it('carries a request and its reply, bodies and all', async () => {
    const a = await bench.probe('a');
    const b = await bench.probe('b', { answer: false });
    const request = { kind: 'put', key: 'k', parts: [1, { deep: null }], body: body(3, 4096), controlBytes: 10 };
    const sentMs = a.host.clock.nowMs();
    expect(a.host.network.call('b', request, 1000, a, 42)).not.toBe(0);
    await bench.soon(() => b.requests.length === 1);
    const [received] = b.requests;
    expect(received?.message).toEqual(request);
    expect(received?.exchange.from).toBe('a');
    expect(received?.exchange.aborted).toBe(false);
    const leftMs = (received?.exchange.deadlineMs ?? 0) - b.host.clock.nowMs();
    expect(leftMs).toBeGreaterThan(500);
    expect(leftMs).toBeLessThanOrEqual(1000);
    await bench.pass(b, 10);
    received?.exchange.reply({ kind: 'stored', body: body(0, 7) });
    await bench.soon(() => a.replies.length === 1);
    expect(a.replies).toEqual([{ tag: 42, message: { kind: 'stored', body: body(0, 7) } }]);
    expect(a.host.clock.nowMs()).toBeGreaterThan(sentMs);
    expect(a.failures).toEqual([]);
  });

  it('matches the replies of many calls to their tags', async () => {
    const a = await bench.probe('a');
    await bench.probe('b');
    for (let tag = 0; tag < 100; tag++) a.host.network.call('b', { kind: `q${tag}` }, 2000, a, tag);
    await bench.soon(() => a.replies.length === 100);
    for (const { tag, message } of a.replies) expect(message.kind).toBe(`re:q${tag}`);
    expect(new Set(a.replies.map(({ tag }) => tag)).size).toBe(100);
  });

  it('carries large bodies', async () => {
    const a = await bench.probe('a');
    const b = await bench.probe('b');
    const large = body(3_000_000, 3_000_000);
    a.host.network.call('b', { kind: 'put', body: large }, 4000, a, 1);
    await bench.soon(() => a.replies.length === 1);
    const received = b.requests[0]?.message.body?.bytes ?? new Uint8Array(0);
    expect(Buffer.compare(received, large.bytes)).toBe(0);
  });

  it('reaches the node itself', async () => {
    const a = await bench.probe('a');
    a.host.network.call('a', { kind: 'q' }, 1000, a, 1);
    await bench.soon(() => a.replies.length === 1);
    expect(a.requests[0]?.exchange.from).toBe('a');
  });

  it('times a call out, not before its time, and forgets a reply that comes later', async () => {
    const a = await bench.probe('a');
    const b = await bench.probe('b', { answer: false });
    const startMs = a.host.clock.nowMs();
    a.host.network.call('b', { kind: 'q' }, 40, a, 5);
    await bench.soon(() => a.failures.length === 1);
    expect(a.failures).toEqual([{ tag: 5, failure: 'timeout' }]);
    // An event loop's timers count whole milliseconds.
    expect(a.host.clock.nowMs() - startMs).toBeGreaterThan(38);
    b.requests[0]?.exchange.reply({ kind: 'late' });
    await bench.pass(a, 30);
    expect(a.replies).toEqual([]);
    expect(a.failures).toHaveLength(1);
  });

  it('refuses calls to a node that does not serve, has crashed, or does not exist', async () => {
    const a = await bench.probe('a');
    await bench.probe('mute', { serves: false });
    await bench.probe('dead');
    await bench.harness.crash('dead');
    for (const [tag, to] of ['mute', 'dead', 'nobody'].entries()) {
      a.host.network.call(to, { kind: 'q' }, 2000, a, tag);
      expect(a.failures, 'never within the call').toEqual([]);
    }
    await bench.soon(() => a.failures.length === 3);
    expect(a.failures.map(({ failure }) => failure)).toEqual(['refused', 'refused', 'refused']);
  });

  it('serves again after a restart', async () => {
    const a = await bench.probe('a');
    const b = await bench.probe('b');
    a.host.network.call('b', { kind: 'q' }, 2000, a, 1);
    await bench.soon(() => a.replies.length === 1);
    await bench.harness.crash('b');
    await bench.harness.restart('b');
    await bench.pass(a, 20);
    a.host.network.call('b', { kind: 'q' }, 2000, a, 2);
    await bench.soon(() => a.replies.length === 2);
    expect(b.incarnations).toEqual([1, 2]);
  });

  it('resets the calls that are open to a process when it ends', async () => {
    const a = await bench.probe('a');
    const b = await bench.probe('b', { answer: false });
    a.host.network.call('b', { kind: 'q' }, 4000, a, 1);
    await bench.soon(() => b.requests.length === 1);
    await bench.harness.crash('b');
    await bench.soon(() => a.failures.length === 1);
    expect(a.failures).toEqual([{ tag: 1, failure: 'reset' }]);
    // Answering an exchange of a dead server has no effect.
    b.requests[0]?.exchange.reply({ kind: 'from the grave' });
    await bench.pass(a, 30);
    expect(a.replies).toEqual([]);
    expect(a.failures).toHaveLength(1);
  });

  it('cancels a call: no handler is called here, and the server is notified once', async () => {
    const a = await bench.probe('a');
    const b = await bench.probe('b', { answer: false });
    const call = a.host.network.call('b', { kind: 'q' }, 200, a, 1);
    await bench.soon(() => b.requests.length === 1);
    a.host.network.cancel(call);
    a.host.network.cancel(call);
    await bench.soon(() => b.aborts === 1);
    expect(b.requests[0]?.exchange.aborted).toBe(true);
    // The server may still answer; the answer is ignored.
    b.requests[0]?.exchange.reply({ kind: 'in vain' });
    await bench.pass(a, 250);
    expect(a.replies).toEqual([]);
    expect(a.failures).toEqual([]);
    expect(b.aborts).toBe(1);
  });

  it('does not abort what has been answered', async () => {
    const a = await bench.probe('a');
    const b = await bench.probe('b');
    const call = a.host.network.call('b', { kind: 'q' }, 1000, a, 1);
    await bench.soon(() => a.replies.length === 1);
    a.host.network.cancel(call);
    a.host.network.cancel(0);
    await bench.pass(b, 20);
    expect(b.aborts).toBe(0);
    expect(b.requests[0]?.exchange.aborted).toBe(false);
  });

  it("aborts the exchanges of a caller whose process ended, and calls none of that caller's handlers", async () => {
    const a = await bench.probe('a');
    const b = await bench.probe('b', { answer: false });
    a.host.network.call('b', { kind: 'q' }, 100, a, 1);
    await bench.soon(() => b.requests.length === 1);
    await bench.harness.crash('a');
    await bench.soon(() => b.aborts === 1);
    expect(b.requests[0]?.exchange.aborted).toBe(true);
    await bench.pass(b, 120);
    expect(a.failures).toEqual([]);
  });

  it('takes one answer to a call, not two', async () => {
    const a = await bench.probe('a');
    const b = await bench.probe('b', { answer: false });
    a.host.network.call('b', { kind: 'q' }, 1000, a, 1);
    await bench.soon(() => b.requests.length === 1);
    const exchange = b.requests[0]?.exchange;
    exchange?.reply({ kind: 'first' });
    expect(() => exchange?.reply({ kind: 'second' })).toThrow(/second/);
    await bench.soon(() => a.replies.length === 1);
    expect(a.replies[0]?.message.kind).toBe('first');
  });

  it('carries one-way messages, and drops undeliverable ones silently', async () => {
    const a = await bench.probe('a');
    const b = await bench.probe('b');
    await bench.probe('dead');
    await bench.harness.crash('dead');
    a.host.network.send('nobody', { kind: 'beat' });
    a.host.network.send('dead', { kind: 'beat' });
    a.host.network.send('b', { kind: 'beat', body: body(2, 2) });
    await bench.soon(() => b.messages.length === 1);
    expect(b.messages).toEqual([{ from: 'a', message: { kind: 'beat', body: body(2, 2) } }]);
  });

  it('refuses an invalid timeout', async () => {
    const a = await bench.probe('a');
    expect(() => a.host.network.call('a', { kind: 'q' }, -1, a, 0)).toThrow(RangeError);
  });
}

function diskCases(bench: HostBench): void {
  it('appends at the offset that it returns, and reads that back', async () => {
    const a = await bench.probe('a');
    const { disk } = a.host;
    expect(disk.append('log', text('hello'), 5, a, 1)).toBe(0);
    expect(disk.append('log', text(' world'), 6, a, 2)).toBe(5);
    expect(a.disk.size, 'never within the call').toBe(0);
    // The read need not wait: operations on a file take effect in the order in which they were issued.
    disk.read('log', 3, 5, 5, a, 3);
    await bench.soon(() => a.disk.size === 3);
    expect(a.disk.get(1)).toEqual({ ok: true });
    expect(readBack(a, 3)).toBe('lo wo');
    expect(disk.usedBytes).toBe(11);
    expect(disk.capacityBytes).toBe(CONFORMANCE_CAPACITY_BYTES);
  });

  it('keeps many appends in order', async () => {
    const a = await bench.probe('a');
    let expected = '';
    for (let i = 0; i < 200; i++) {
      const piece = `${i},`;
      expect(a.host.disk.append('log', text(piece), piece.length, a, i)).toBe(expected.length);
      expected += piece;
    }
    a.host.disk.read('log', 0, expected.length, 0, a, 1000);
    await bench.soon(() => a.disk.has(1000));
    expect(readBack(a, 1000)).toBe(expected);
  });

  it('reports missing files and ranges', async () => {
    const a = await bench.probe('a');
    const { disk } = a.host;
    disk.append('log', text('abc'), 3, a, 1);
    disk.read('log', 1, 3, 3, a, 2);
    disk.read('log', 3, 0, 0, a, 3);
    disk.read('none', 0, 1, 1, a, 4);
    disk.sync('none', a, 5);
    disk.truncate('none', 0, a, 6);
    disk.truncate('log', 4, a, 7);
    disk.remove('none', a, 8);
    await bench.soon(() => a.disk.size === 8);
    expect(a.disk.get(2)).toEqual({ ok: false, error: 'out-of-range' });
    expect(readBack(a, 3), 'nothing, at the very end').toBe('');
    expect(a.disk.get(4)).toEqual({ ok: false, error: 'not-found' });
    expect(a.disk.get(5)).toEqual({ ok: false, error: 'not-found' });
    expect(a.disk.get(6)).toEqual({ ok: false, error: 'not-found' });
    expect(a.disk.get(7)).toEqual({ ok: false, error: 'out-of-range' });
    expect(a.disk.get(8)).toEqual({ ok: true });
  });

  it('lists all files by name, whatever the names', async () => {
    const a = await bench.probe('a');
    const names = ['segment-2', 'segment-10', 'a/b', '.', '..', 'Ü %', 'B'];
    for (const [i, name] of names.entries()) a.host.disk.append(name, text('x'.repeat(i)), i, a, i);
    await bench.soon(() => a.disk.size === names.length);
    a.host.disk.list(a, 100);
    await bench.soon(() => a.disk.has(100));
    const sorted = names
      .map((name, i) => ({ name, lengthBytes: i, chargedBytes: i }))
      .sort((x, y) => byName(x.name, y.name));
    expect(a.disk.get(100)).toEqual({ ok: true, files: sorted });
  });

  it('cuts a file, goes on at the cut, and gives the space back', async () => {
    const a = await bench.probe('a');
    const { disk } = a.host;
    disk.append('log', text('0123456789'), 10, a, 1);
    disk.truncate('log', 4, a, 2);
    expect(disk.append('log', text('ab'), 2, a, 3)).toBe(4);
    disk.read('log', 0, 6, 6, a, 4);
    disk.read('log', 0, 7, 7, a, 5);
    await bench.soon(() => a.disk.size === 5);
    expect(a.disk.get(2)).toEqual({ ok: true });
    expect(readBack(a, 4)).toBe('0123ab');
    expect(a.disk.get(5)).toEqual({ ok: false, error: 'out-of-range' });
    expect(disk.usedBytes).toBe(6);
  });

  it('removes a file, after which the name is free', async () => {
    const a = await bench.probe('a');
    const { disk } = a.host;
    disk.append('log', text('old'), 1000, a, 1);
    disk.remove('log', a, 2);
    disk.read('log', 0, 1, 1, a, 3);
    expect(disk.append('log', text('new'), 3, a, 4)).toBe(0);
    disk.read('log', 0, 3, 3, a, 5);
    await bench.soon(() => a.disk.size === 5);
    expect(a.disk.get(2)).toEqual({ ok: true });
    expect(a.disk.get(3)).toEqual({ ok: false, error: 'not-found' });
    expect(readBack(a, 5)).toBe('new');
    expect(disk.usedBytes).toBe(3);
  });

  it('charges the declared size, and leaves the file as it was when there is no space', async () => {
    const a = await bench.probe('a');
    const { disk } = a.host;
    disk.append('log', text('abc'), CONFORMANCE_CAPACITY_BYTES - 10, a, 1);
    expect(disk.append('log', text('x'), 11, a, 2)).toBe(3);
    expect(disk.append('log', text('def'), 10, a, 3)).toBe(3);
    disk.append('other', text('x'), 1, a, 4);
    disk.read('log', 0, 6, 6, a, 5);
    await bench.soon(() => a.disk.size === 5);
    expect(a.disk.get(2)).toEqual({ ok: false, error: 'no-space' });
    expect(a.disk.get(3)).toEqual({ ok: true });
    expect(a.disk.get(4)).toEqual({ ok: false, error: 'no-space' });
    expect(readBack(a, 5)).toBe('abcdef');
    expect(disk.usedBytes).toBe(CONFORMANCE_CAPACITY_BYTES);
    disk.list(a, 6);
    disk.remove('log', a, 7);
    disk.append('other', text('x'), 1, a, 8);
    await bench.soon(() => a.disk.size === 8);
    expect(a.disk.get(6)).toEqual({
      ok: true,
      files: [{ name: 'log', lengthBytes: 6, chargedBytes: CONFORMANCE_CAPACITY_BYTES }],
    });
    expect(a.disk.get(8)).toEqual({ ok: true });
  });

  it('refuses appends on a disk that others have filled, but reads, syncs, removes and restarts', async () => {
    const a = await bench.probe('a');
    for (const [tag, file] of ['log', 'old'].entries()) a.host.disk.append(file, text('abc'), 3, a, tag);
    a.host.disk.sync('log', a, 2);
    await bench.soon(() => a.disk.size === 3);
    const giveBack = bench.harness.fillDisk('a');
    try {
      for (const tag of [3, 4, 5]) a.host.disk.append('log', text('lost'), 4, a, tag);
      a.host.disk.append('old', text('lost'), 4, a, 6);
      a.host.disk.sync('log', a, 7);
      a.host.disk.remove('old', a, 8);
      await bench.soon(() => a.disk.size === 9);
      for (const tag of [3, 4, 5, 6]) expect(a.disk.get(tag)).toEqual({ ok: false, error: 'no-space' });
      for (const tag of [7, 8]) expect(a.disk.get(tag)).toEqual({ ok: true });
      expect(a.host.disk.append('old', text('lost'), 4, a, 9)).toBe(0);
      expect(a.host.disk.append('log', text('lost'), 4, a, 10)).toBe(3);
      await bench.soon(() => a.disk.size === 11);
      await bench.harness.crash('a');
      await bench.harness.restart('a');
      expect(a.host.incarnation).toBe(2);
      a.host.disk.read('log', 0, 3, 3, a, 11);
      await bench.soon(() => a.disk.has(11));
      expect(readBack(a, 11)).toBe('abc');
    } finally {
      giveBack();
    }
    a.host.disk.append('log', text('def'), 3, a, 12);
    a.host.disk.read('log', 0, 6, 6, a, 13);
    await bench.soon(() => a.disk.has(13));
    expect(readBack(a, 13)).toBe('abcdef');
  });

  it('keeps a synced prefix through a crash, and of the rest at most a prefix', async () => {
    const a = await bench.probe('a');
    a.host.disk.append('log', text('synced.'), 7, a, 1);
    a.host.disk.sync('log', a, 2);
    a.host.disk.append('log', text('not synced'), 10, a, 3);
    await bench.soon(() => a.disk.has(2));
    await bench.harness.crash('a');
    await bench.harness.restart('a');
    a.disk.clear();
    a.host.disk.list(a, 4);
    await bench.soon(() => a.disk.has(4));
    const listed = a.disk.get(4);
    const length = listed?.ok === true ? (listed.files?.[0]?.lengthBytes ?? 0) : 0;
    expect(length).toBeGreaterThanOrEqual(7);
    a.host.disk.read('log', 0, length, length, a, 5);
    await bench.soon(() => a.disk.has(5));
    expect('synced.not synced'.startsWith(readBack(a, 5))).toBe(true);
    expect(a.host.disk.append('log', text('more'), 4, a, 6)).toBe(length);
    expect(a.host.disk.usedBytes).toBe(length + 4);
  });

  it('keeps a cut and a removal through a crash, once completed', async () => {
    const a = await bench.probe('a');
    const { disk } = a.host;
    for (const file of ['cut', 'gone']) {
      disk.append(file, text('0123456789'), 10, a, 1);
      disk.sync(file, a, 2);
    }
    disk.truncate('cut', 3, a, 3);
    disk.remove('gone', a, 4);
    await bench.soon(() => a.disk.has(3) && a.disk.has(4));
    await bench.harness.crash('a');
    await bench.harness.restart('a');
    a.disk.clear();
    a.host.disk.list(a, 5);
    await bench.soon(() => a.disk.has(5));
    expect(a.disk.get(5)).toEqual({ ok: true, files: [{ name: 'cut', lengthBytes: 3, chargedBytes: 3 }] });
  });

  it('calls no handler of an ended process', async () => {
    const a = await bench.probe('a');
    const b = await bench.probe('b');
    a.host.disk.append('log', text('x'), 1, a, 1);
    await bench.harness.crash('a');
    await bench.pass(b, 50);
    expect(a.disk.size).toBe(0);
  });

  it('refuses invalid sizes', async () => {
    const a = await bench.probe('a');
    expect(() => a.host.disk.append('log', text('x'), -1, a, 0)).toThrow(RangeError);
    expect(() => a.host.disk.read('log', Number.NaN, 1, 1, a, 0)).toThrow(RangeError);
  });
}

function processCases(bench: HostBench): void {
  it('counts its incarnations', async () => {
    const a = await bench.probe('a');
    expect(a.host.id).toBe('a');
    expect(a.host.incarnation).toBe(1);
    await bench.harness.crash('a');
    await bench.harness.restart('a');
    expect(a.host.incarnation).toBe(2);
  });

  it('aborts: none of its handlers runs afterwards, and peers are notified', async () => {
    const a = await bench.probe('a');
    const b = await bench.probe('b', { answer: false });
    a.host.network.call('b', { kind: 'q' }, 4000, a, 1);
    await bench.soon(() => b.requests.length === 1);
    b.host.timers.after(5, b, 1);
    b.host.disk.append('log', text('x'), 1, b, 1);
    b.host.abort('enough');
    // Code of the ended process that is still on the stack finds its ports inert.
    expect(b.host.timers.after(0, b, 2)).toBe(0);
    expect(b.host.network.call('a', { kind: 'q' }, 100, b, 2)).toBe(0);
    b.host.network.send('a', { kind: 'beat' });
    b.host.disk.append('log', text('x'), 1, b, 2);
    b.host.disk.list(b, 3);
    b.host.trace.emit({ kind: 'late' });
    b.host.abort('again');
    b.requests[0]?.exchange.reply({ kind: 'late' });
    await bench.soon(() => a.failures.length === 1);
    expect(a.failures).toEqual([{ tag: 1, failure: 'reset' }]);
    await bench.pass(a, 50);
    expect([b.timers, b.replies, b.failures, a.messages, a.requests]).toEqual([[], [], [], [], []]);
    expect(b.disk.size).toBe(0);
    expect(bench.harness.traced('b').some((event) => event.kind === 'late')).toBe(false);
  });

  it('traces', async () => {
    const a = await bench.probe('a');
    a.host.trace.emit({ kind: 'something' });
    expect(bench.harness.traced('a')).toContainEqual({ kind: 'something' });
  });
}
