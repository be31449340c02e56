import { describe, expect, it } from 'vitest';
import type { Message } from '../../host.ts';
import { stage } from '../testdata/fault-stage.ts';
import { delay } from './delay.ts';
import type { FaultSpec } from './fault.ts';

describe('faults of messages', () => {
  /** Arrivals at data-1 of one message each ms, sent from 100 ms on. */
  const arrivals = (fault: FaultSpec, target = 'data-1'): { readonly number: number; readonly atMs: number }[] => {
    const { kernel, host, received } = stage({ ...fault, target, atMs: 50 });
    for (let number = 0; number < 200; number++) {
      kernel.run(100 + number);
      host('peer-1').network.send('data-1', { kind: 'hello', number } as Message);
    }
    kernel.run(2_000);
    return received();
  };

  it('delay: all arrive, so much later', () => {
    const late = arrivals({ kind: 'delay', atMs: 0, byMs: 30 }).map(({ number, atMs }) => atMs - 100 - number);
    expect(late).toHaveLength(200);
    expect(Math.min(...late)).toBeGreaterThanOrEqual(30);
    expect(Math.max(...late)).toBeLessThan(35);
  });

  it.each([
    [{}, 'messages of data-1 + 30 ms, jitter 5 ms'],
    [{ tail: 1.5 }, 'messages of data-1 + 30 ms, jitter 5 ms with a long tail (σ 1.5)'],
  ])('delay: its description gives the times, with %o', (fields, line) => {
    const fault = delay.bind({ kind: 'delay', target: 'data-1', atMs: 0, byMs: 30, jitterMs: 5, ...fields });
    expect(fault.describe('data-1')).toBe(line);
  });

  it('reorder: all arrive, some overtaken', () => {
    const numbers = arrivals({ kind: 'reorder', atMs: 0, rate: 0.2, withinMs: 20 }).map(({ number }) => number);
    expect([...numbers].sort((a, b) => a - b)).toEqual(Array.from({ length: 200 }, (_, i) => i));
    expect(numbers.filter((number, i) => i > 0 && number < (numbers[i - 1] ?? 0)).length).toBeGreaterThan(10);
  });

  it('duplicate: all arrive, the stated share twice, and the counters still balance', () => {
    const received = arrivals({ kind: 'duplicate', atMs: 0, rate: 0.5, withinMs: 20 });
    expect(new Set(received.map(({ number }) => number)).size).toBe(200);
    expect(received.length).toBeGreaterThan(270);
    expect(received.length).toBeLessThan(330);
    const { kernel, host, world } = stage({ kind: 'duplicate', target: 'all', atMs: 0, rate: 1 });
    kernel.run(10);
    host('peer-1').network.send('data-1', { kind: 'hello' });
    kernel.run(100);
    expect(world.messages()).toMatchObject({ sent: 2, delivered: 2, inFlight: 0 });
    expect(world.node('peer-1').gauges().messagesOut).toBe(2);
  });

  it('one-way-partition: what is sent there vanishes, what comes from there arrives', () => {
    const { kernel, host, received, effects } = stage({
      kind: 'one-way-partition',
      target: 'peer-1',
      other: ['data-1'],
      atMs: 50,
      durationMs: 100,
    });
    kernel.run(100);
    host('peer-1').network.send('data-1', { kind: 'hello' });
    host().network.send('peer-1', { kind: 'hello' });
    kernel.run(140);
    expect(received()).toEqual([]);
    expect(received('peer-1')).toHaveLength(1);
    expect(effects()).toBe(1);
    kernel.run(200);
    host('peer-1').network.send('data-1', { kind: 'hello' });
    kernel.run(250);
    expect(received()).toHaveLength(1);
  });

  it('delay with a long tail: the mean as stated, a few messages many times as late', () => {
    const late = arrivals({ kind: 'delay', atMs: 0, jitterMs: 10, tail: 1.5 })
      .map(({ number, atMs }) => atMs - 100 - number)
      .sort((a, b) => a - b);
    expect(late).toHaveLength(200);
    // The median of a log-normal is its mean over exp(σ²/2).
    expect(late[100]).toBeGreaterThan(2);
    expect(late[100]).toBeLessThan(5);
    expect(late[198]).toBeGreaterThan(50);
  });

  it('packet-loss and delay between two nodes leave all others alone', () => {
    const { kernel, host, received, effects } = stage(
      { kind: 'packet-loss', target: 'data-1', other: 'peer-2', rate: 1, atMs: 50 },
      ['data-1', 'peer-1', 'peer-2'],
    );
    kernel.run(100);
    for (const peer of ['peer-1', 'peer-2']) {
      host(peer).network.send('data-1', { kind: 'hello' });
      host().network.send(peer, { kind: 'hello' });
    }
    kernel.run(200);
    expect([received('data-1').length, received('peer-1').length, received('peer-2').length]).toEqual([1, 1, 0]);
    expect(effects()).toBe(2);
  });

  it('bandwidth-limit: messages queue for the line, one after the other', () => {
    // 128 bytes of headers in 10 ms.
    const late = arrivals({ kind: 'bandwidth-limit', atMs: 0, bytesPerS: 12_800 }).map(({ atMs }) => atMs - 100);
    expect(late[0]).toBeCloseTo(10, 0);
    expect(late[50]).toBeCloseTo(510, 0);
  });

  it('clog: all that is sent meanwhile arrives when it is over', () => {
    const late = arrivals({ kind: 'clog', atMs: 0, durationMs: 200 }).map(({ atMs }) => atMs);
    expect(late).toHaveLength(200);
    expect(late.filter((atMs) => atMs >= 250 && atMs < 270).length).toBeGreaterThanOrEqual(150);
    expect(Math.min(...late)).toBeGreaterThanOrEqual(250);
  });

  it('swizzle-clog: nodes clog one by one and clear in another order', () => {
    const ids = Array.from({ length: 6 }, (_, i) => `node-${i + 1}`);
    const { kernel, host, received, effects } = stage(
      { kind: 'swizzle-clog', target: ids, atMs: 100, durationMs: 1_000 },
      [...ids, 'peer-1'],
    );
    for (let atMs = 0; atMs < 1_300; atMs += 10) {
      kernel.run(atMs);
      for (const id of ids) host('peer-1').network.send(id, { kind: 'hello', number: atMs } as Message);
    }
    kernel.run(2_000);
    const held = ids.map((id) => {
      const late = received(id).filter(({ number, atMs }) => atMs > number + 5);
      return { fromMs: Math.min(...late.map(({ number }) => number)), toMs: Math.max(...late.map(({ atMs }) => atMs)) };
    });
    for (const { fromMs, toMs } of held) {
      expect(fromMs).toBeGreaterThanOrEqual(100);
      expect(fromMs).toBeLessThanOrEqual(610);
      expect(toMs).toBeGreaterThan(600);
      expect(toMs).toBeLessThan(1_110);
    }
    const order = (of: 'fromMs' | 'toMs') =>
      ids.toSorted((a, b) => (held[ids.indexOf(a)]?.[of] ?? 0) - (held[ids.indexOf(b)]?.[of] ?? 0));
    expect(order('fromMs')).not.toEqual(order('toMs'));
    expect(ids.map((id) => received(id).length)).toEqual(ids.map(() => 130));
    expect(effects()).toBeGreaterThan(6 * 20);
  });

  it('corrupt-messages: with a checksum they are thrown away, without one they arrive changed in one bit', () => {
    const fault = { kind: 'corrupt-messages', target: 'data-1', rate: 1, atMs: 50 };
    const message = { kind: 'hello', number: 1_000, nested: [{ text: 'abc', epoch: 7 }] };
    const delivered = (checksum: boolean) => {
      const { kernel, host, packets, effects } = stage({ ...fault, checksum });
      kernel.run(100);
      for (let i = 0; i < 50; i++) host('peer-1').network.send('data-1', message);
      kernel.run(200);
      expect(effects()).toBe(50);
      return packets();
    };
    expect(delivered(true)).toEqual([]);
    const changed = delivered(false);
    expect(changed).toHaveLength(50);
    for (const packet of changed) {
      expect(packet).not.toEqual(message);
      expect(packet.kind).toBe('hello');
    }
    expect(new Set(changed.map((packet) => JSON.stringify(packet))).size).toBeGreaterThan(20);
    expect(message).toEqual({ kind: 'hello', number: 1_000, nested: [{ text: 'abc', epoch: 7 }] });
  });

  it('corrupt-messages: in one field alone, and only in messages that have it', () => {
    const fault = { kind: 'corrupt-messages', target: 'data-1', rate: 1, atMs: 50, checksum: false, field: 'epoch' };
    const { kernel, host, packets, effects } = stage(fault);
    kernel.run(100);
    const without = { kind: 'hello', text: 'abc' };
    const having = { ...without, epoch: 7 };
    for (const message of [having, without]) host('peer-1').network.send('data-1', message);
    kernel.run(200);
    expect(packets()).toEqual([{ ...without, epoch: expect.any(Number) }, without]);
    expect(packets()).not.toContainEqual(having);
    expect(effects()).toBe(1);
  });

  it('fast-errors: refused at once, while its own calls are served', () => {
    const { kernel, host, requests, effects } = stage({
      kind: 'fast-errors',
      target: 'data-1',
      requests: 'read',
      atMs: 50,
      durationMs: 100,
    });
    const failures: string[] = [];
    const caller = { onReply: () => {}, onCallFailed: (_tag: number, failure: string) => failures.push(failure) };
    const callAll = () => {
      host('peer-1').network.call('data-1', { kind: 'read' }, 1_000, caller, 0);
      host('peer-1').network.call('data-1', { kind: 'write' }, 1_000, caller, 0);
      host().network.call('peer-1', { kind: 'read' }, 1_000, caller, 0);
    };
    kernel.run(100);
    callAll();
    kernel.run(101);
    expect(failures).toEqual(['refused']);
    expect(requests()).toHaveLength(2);
    kernel.run(200);
    callAll();
    kernel.run(300);
    expect(requests()).toHaveLength(5);
    expect(effects()).toBe(1);
  });
});
