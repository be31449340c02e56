import { type AddressInfo, connect, createServer, Server, Socket } from 'node:net';
import { pipeline } from 'node:stream';
import { afterEach, describe, expect, it, vi } from 'vitest';
import type { CallFailure, Exchange, Message, Service } from '../../host.ts';
import { LiveClock } from './clock.ts';
import type { Address } from './connection.ts';
import { encodeFrame } from './frame.ts';
import { Lifeline } from './lifeline.ts';
import { LiveNetwork } from './network.ts';
import { isLoopback } from './transport.ts';

describe('the live network', () => {
  const closers: (() => Promise<void>)[] = [];

  afterEach(async () => {
    vi.restoreAllMocks();
    await Promise.all(closers.splice(0).map((close) => close()));
  });

  function open(id: string, addresses: Map<string, Address>, failures: string[] = [], secret?: string): LiveNetwork {
    const lifeline = new Lifeline();
    const network = new LiveNetwork(
      {
        id,
        secret,
        listen: addresses.get(id) ?? { host: '127.0.0.1', port: 0 },
        addressOf: (peer) => addresses.get(peer),
        onListening: (address) => addresses.set(id, address),
        onListenFailed: (error) => failures.push(error.message),
      },
      lifeline,
      new LiveClock(),
    );
    closers.push(() => {
      lifeline.ended = true;
      return network.close();
    });
    return network;
  }

  it('uses one connection for all that goes to a peer', async () => {
    const addresses = new Map<string, Address>();
    const caller = new Caller();
    open('b', addresses).serve(new Echo());
    await until(() => addresses.has('b'));
    let asked = 0;
    const counting = new Map(addresses);
    counting.get = (id) => {
      asked++;
      return addresses.get(id);
    };
    const a = open('a', counting);
    asked = 0;
    for (let tag = 0; tag < 20; tag++) a.call('b', { kind: 'q' }, 2000, caller, tag);
    await until(() => caller.replies.length === 20);
    a.call('b', { kind: 'q' }, 2000, caller, 20);
    await until(() => caller.replies.length === 21);
    expect(asked).toBe(1);
  });

  it('keeps serving others when a peer talks nonsense', async () => {
    const addresses = new Map<string, Address>();
    const echo = new Echo();
    open('b', addresses).serve(echo);
    await until(() => addresses.has('b'));
    const address = addresses.get('b');
    if (address === undefined) throw new Error('not listening');
    const nonsense = [
      Buffer.from('GET / HTTP/1.1\r\nHost: here\r\n\r\n'),
      // Talks before it says who it is.
      Buffer.concat(encodeFrame({ type: 'request', call: 1, timeoutMs: 10, message: { kind: 'q' } })),
      Buffer.concat(encodeFrame({ type: 'reply', call: 1, message: { kind: 'q' } })),
    ];
    for (const bytes of nonsense) {
      let closed = false;
      const socket = connect(address).on('close', () => {
        closed = true;
      });
      socket.on('error', () => {});
      socket.write(bytes);
      await until(() => closed);
    }
    const caller = new Caller();
    open('a', addresses).call('b', { kind: 'q' }, 2000, caller, 1);
    await until(() => caller.replies.length === 1);
    expect(echo.requests).toBe(1);
  });

  async function serving(service: Service, secret?: string): Promise<Map<string, Address>> {
    const addresses = new Map<string, Address>();
    open('b', addresses, [], secret).serve(service);
    await until(() => addresses.has('b'));
    return addresses;
  }

  it.each([
    ['one', 'one', []],
    ['one', 'another', ['refused']],
    ['one', undefined, ['reset']],
    [undefined, 'one', ['refused']],
  ])('with the secret %s, a caller that has %s fails with %j', async (secret, callers, failures) => {
    const echo = new Echo();
    const caller = new Caller();
    open('a', await serving(echo, secret), [], callers).call('b', { kind: 'q' }, 60_000, caller, 1);
    await until(() => caller.replies.length + caller.failures.length === 1);
    expect(caller.failures).toEqual(failures);
    expect(echo.requests).toBe(1 - failures.length);
  });

  it.each([
    [undefined, true],
    ['one', false],
  ])('with the secret %s, a request is readable on the wire: %s', async (secret, readable) => {
    const port = (await serving(new Echo(), secret)).get('b')?.port ?? 0;
    const seen: Buffer[] = [];
    const relay = createServer((socket) => {
      pipeline(socket, connect(port, '127.0.0.1'), socket, () => {});
      socket.on('data', (piece: Buffer) => seen.push(piece));
    }).listen(0, '127.0.0.1');
    await until(() => relay.listening);
    const relayed = new Map([['b', { host: '127.0.0.1', port: (relay.address() as AddressInfo).port }]]);
    const caller = new Caller();
    open('a', relayed, [], secret).call('b', { kind: 'confidential' }, 60_000, caller, 1);
    await until(() => caller.replies.length === 1);
    relay.close();
    expect(Buffer.concat(seen).includes('confidential')).toBe(readable);
  });

  it('neither listens nor connects beyond loopback without a secret', async () => {
    // Mocked, so that no socket is opened even if the guard is broken.
    const listen = vi.spyOn(Server.prototype, 'listen').mockReturnThis();
    const dial = vi.spyOn(Socket.prototype, 'connect').mockReturnThis();
    const failures: string[] = [];
    const caller = new Caller();
    const network = open('b', new Map([['b', { host: '192.0.2.1', port: 7100 }]]), failures);
    network.serve(new Echo());
    network.call('b', { kind: 'q' }, 60_000, caller, 1);
    await until(() => caller.failures.length === 1);
    expect(failures).toEqual(['192.0.2.1 is beyond loopback, which needs a cluster secret']);
    expect([listen.mock.calls, dial.mock.calls]).toEqual([[], []]);
  });

  it('knows loopback from addresses that resemble it', () => {
    const hosts = ['127.0.0.1', '127.8.0.2', '::1', 'localhost', '', '0.0.0.0', '::', '127.0.0.1.example', '128.0.0.1'];
    expect(hosts.filter(isLoopback)).toEqual(hosts.slice(0, 4));
  });

  const large = { kind: 'q', body: { sizeBytes: 1 << 22, bytes: new Uint8Array(1 << 22) } };

  it('refuses calls at once while its queue is full', async () => {
    const caller = new Caller();
    const a = open('a', await serving(new Echo()));
    for (let tag = 0; tag < 18; tag++) a.call('b', large, 60_000, caller, tag);
    await new Promise(setImmediate);
    expect(caller.failures).toEqual(['refused', 'refused']);
  });

  it('delivers more replies than its queue holds, and then reads requests again', async () => {
    const caller = new Caller();
    const a = open('a', await serving({ onRequest: (_, exchange) => exchange.reply(large), onMessage() {} }));
    for (let tag = 0; tag < 20; tag++) a.call('b', { kind: 'q' }, 60_000, caller, tag);
    await until(() => caller.replies.length === 20);
    a.call('b', { kind: 'q' }, 60_000, caller, 20);
    await until(() => caller.replies.length === 21);
  });

  it('says so when its address is taken', async () => {
    const addresses = new Map<string, Address>();
    open('b', addresses).serve(new Echo());
    await until(() => addresses.has('b'));
    const address = addresses.get('b');
    if (address === undefined) throw new Error('not listening');
    const failures: string[] = [];
    open('c', new Map([['c', address]]), failures).serve(new Echo());
    await until(() => failures.length === 1);
    expect(failures[0]).toMatch(/EADDRINUSE/);
  });
});

class Echo {
  requests = 0;

  onRequest(request: Message, exchange: Exchange): void {
    this.requests++;
    exchange.reply(request);
  }

  onMessage(): void {}
}

class Caller {
  readonly replies: number[] = [];
  readonly failures: CallFailure[] = [];

  onReply(tag: number): void {
    this.replies.push(tag);
  }

  onCallFailed(_tag: number, failure: CallFailure): void {
    this.failures.push(failure);
  }
}

async function until(done: () => boolean): Promise<void> {
  await expect.poll(done, { interval: 1 }).toBe(true);
}
