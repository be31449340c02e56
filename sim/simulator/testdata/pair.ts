import { expect } from 'vitest';
import type { CallFailure, Exchange, Host, Message } from '../../host.ts';
import type { LinkOverlay, MessageCounts } from '../fabric.ts';
import { Kernel } from '../kernel/kernel.ts';
import type { NetworkSpec, NodeSpec } from '../spec.ts';
import { World } from '../world.ts';
import { smallNetwork, smallNode } from './simulator.ts';

export function expectConserved({ sent, delivered, inFlight, dropped }: MessageCounts): void {
  const lost = Object.values(dropped).reduce((sum, count) => sum + count, 0);
  expect(delivered + inFlight + lost).toBe(sent);
  expect(inFlight).toBeGreaterThanOrEqual(0);
}

export function cutOff(id: string): LinkOverlay {
  return {
    apply(delivery) {
      if ((delivery.from.id === id) !== (delivery.to.id === id)) delivery.dropped = 'partition';
    },
  };
}

interface PairOptions {
  readonly network?: NetworkSpec;
  readonly answer?: boolean;
  readonly cpuMs?: number;
  readonly cores?: number;
  readonly speed?: number;
  readonly costs?: NodeSpec['cpu']['costs'];
}

/** Two nodes, `a-1` and `b-1`, started; the CPU costs nothing unless asked for. */
export function pair(options: PairOptions = {}): { kernel: Kernel; world: World; a: Recorder; b: Recorder } {
  const kernel = new Kernel('pair');
  const world = new World(kernel, options.network ?? smallNetwork, () => {});
  const a = new Recorder(options.answer);
  const b = new Recorder(options.answer);
  const costs = options.costs ?? { default: { kind: 'fixed', meanMs: options.cpuMs ?? 0 } };
  const cpu = { cores: options.cores ?? 1, speed: options.speed ?? 1, costs };
  world.addNode({ ...smallNode('a-1'), cpu }, (host) => a.boot(host));
  world.addNode({ ...smallNode('b-1'), cpu }, (host) => b.boot(host));
  world.start('a-1');
  world.start('b-1');
  return { kernel, world, a, b };
}

export function free(spec: NodeSpec): NodeSpec {
  return { ...spec, cpu: { ...spec.cpu, costs: { default: { kind: 'fixed', meanMs: 0 } } } };
}

/** A component that keeps what reaches it, and when. */
export class Recorder {
  readonly log: string[] = [];
  readonly arrivals: number[] = [];
  readonly replies: string[] = [];
  readonly failures: string[] = [];
  readonly exchanges: Exchange[] = [];
  readonly #answer: boolean;
  #host: Host | undefined;

  constructor(answer = true) {
    this.#answer = answer;
  }

  get host(): Host {
    if (this.#host === undefined) throw new Error('not booted yet');
    return this.#host;
  }

  boot(host: Host): void {
    this.#host = host;
    host.network.serve(this);
  }

  onRequest(message: Message, exchange: Exchange): void {
    this.exchanges.push(exchange);
    if (this.#answer) exchange.reply({ kind: `re:${message.kind}` });
  }

  onMessage(message: Message): void {
    this.arrivals.push(this.host.clock.nowMs());
    this.log.push(`message ${message.kind} at ${this.host.clock.nowMs()}`);
  }

  onTimer(tag: number): void {
    this.log.push(`timer ${tag} at ${this.host.clock.nowMs()}`);
  }

  onDisk(tag: number): void {
    this.log.push(`disk ${tag} at ${this.host.clock.nowMs()}`);
  }

  onReply(tag: number, response: Message): void {
    this.replies.push(`${tag} ${response.kind}`);
  }

  onCallFailed(tag: number, failure: CallFailure): void {
    this.failures.push(`${tag} ${failure}`);
  }
}

/** Talks to random peers in every way there is: messages, calls answered late, cancels. */
export class Gossip {
  readonly #host: Host;
  readonly #ids: readonly string[];
  readonly #open: Exchange[] = [];
  #lastCall = 0;

  constructor(host: Host, ids: readonly string[]) {
    this.#host = host;
    this.#ids = ids;
    host.network.serve(this);
    this.onTimer();
  }

  onTimer(): void {
    const random = this.#host.random.stream('gossip');
    const to = this.#ids[random.below(this.#ids.length)] ?? '';
    const choice = random.below(4);
    if (choice === 0) this.#host.network.send(to, { kind: 'm' });
    else if (choice === 1) this.#host.network.cancel(this.#lastCall);
    else this.#lastCall = this.#host.network.call(to, { kind: 'q' }, 1 + random.below(3), this, 0);
    if (random.below(2) === 0) this.#open.shift()?.reply({ kind: 'a' });
    this.#host.timers.after(random.exponential(0.1), this, 0);
  }

  onRequest(_message: Message, exchange: Exchange): void {
    this.#open.push(exchange);
  }

  onMessage(): void {}
  onReply(): void {}
  onCallFailed(): void {}
}
