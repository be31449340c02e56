import type { CallFailure, Exchange, Host, Message } from '../../host.ts';
import type { FaultSpec } from '../faults/fault.ts';
import { FaultInjector, type FaultInjectorOptions } from '../faults/injector.ts';
import { FaultRegistry, WORLD_FAULTS } from '../faults/registry.ts';
import { Kernel } from '../kernel/kernel.ts';
import { World } from '../world.ts';
import { smallNetwork, smallNode } from './simulator.ts';

export const registry = new FaultRegistry(WORLD_FAULTS);

/** Four data nodes in two zones, one that calls each of them every 5 ms for a read of its disk, and an idle one. */
export function cluster(faults: readonly FaultSpec[], seed = 'faults', options: FaultInjectorOptions = {}) {
  const kernel = new Kernel(seed);
  const world = new World(kernel, smallNetwork, () => {});
  const beats = new Map<string, Beat>();
  world.addNode(smallNode('beat-1'), (host) => {
    for (let i = 1; i <= 4; i++) beats.set(`data-${i}`, new Beat(host, `data-${i}`));
  });
  for (let i = 1; i <= 4; i++) {
    const place = { zone: i % 2 === 1 ? 'a' : 'b', rack: String(Math.ceil(i / 2)) };
    world.addNode(smallNode(`data-${i}`, place), (host) => new Reader(host));
  }
  world.addNode(smallNode('idle-1'), () => {});
  for (const node of world.nodes()) world.start(node.id);
  const injector = new FaultInjector(world, registry, faults, options);
  injector.arm();
  const beatsOf = (id: string): Beat => {
    const beat = beats.get(id);
    if (beat === undefined) throw new Error(`no beats to ${id}`);
    return beat;
  };
  return { world, kernel, injector, beats: beatsOf };
}

class Beat {
  replies = 0;
  readonly failures: CallFailure[] = [];
  readonly #host: Host;
  readonly #to: string;

  constructor(host: Host, to: string) {
    this.#host = host;
    this.#to = to;
    this.onTimer();
  }

  onTimer(): void {
    this.#host.network.call(this.#to, { kind: 'beat' }, 20, this, 0);
    this.#host.timers.after(5, this, 0);
  }

  onReply(): void {
    this.replies++;
  }

  onCallFailed(_tag: number, failure: CallFailure): void {
    this.failures.push(failure);
  }
}

/** Answers each request with a read of its disk. */
class Reader {
  readonly #host: Host;
  readonly #open: Exchange[] = [];

  constructor(host: Host) {
    this.#host = host;
    host.network.serve(this);
    host.disk.append('log', new Uint8Array(10), 10, { onDisk: () => {} }, 0);
  }

  onRequest(_request: Message, exchange: Exchange): void {
    this.#open.push(exchange);
    this.#host.disk.read('log', 0, 1, 1000, this, 0);
  }

  onDisk(): void {
    this.#open.shift()?.reply({ kind: 'beaten' });
  }

  onMessage(): void {}
}
