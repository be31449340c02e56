import { expect } from 'vitest';
import type { Boot, NodeId, TraceEvent } from '../../host.ts';
import { WAIT_LIMIT_MS } from '../../testdata/time-limit.ts';
import { Probe, type ProbeOptions } from './probe.ts';

/** The interface through which the conformance suite starts nodes. */
export interface HostHarness {
  /** Boots a new node. Resolves once it can be reached, if `serves`. */
  start(id: NodeId, boot: Boot, serves: boolean): Promise<void>;
  /** Ends the process from outside. */
  crash(id: NodeId): Promise<void>;
  /** Boots the node again with the boot that it was started with. */
  restart(id: NodeId): Promise<void>;
  /** Lets time pass until `done` holds; false if it does not within `limitMs`. */
  until(done: () => boolean, limitMs: number): Promise<boolean>;
  /** Lets another program take all free space under a node's disk. @returns what gives it back. */
  fillDisk(id: NodeId): () => void;
  traced(id: NodeId): readonly TraceEvent[];
  close(): Promise<void>;
}

/** Capacity of every disk of a harness, in bytes. */
export const CONFORMANCE_CAPACITY_BYTES = 1_000_000;

/** Gives each case a fresh world, probes in it, and time that passes. */
export class HostBench {
  readonly #makeHarness: () => Promise<HostHarness>;
  #harness: HostHarness | undefined;

  constructor(makeHarness: () => Promise<HostHarness>) {
    this.#makeHarness = makeHarness;
  }

  get harness(): HostHarness {
    if (this.#harness === undefined) throw new Error('the case has not begun');
    return this.#harness;
  }

  async open(): Promise<void> {
    this.#harness = await this.#makeHarness();
  }

  async close(): Promise<void> {
    await this.#harness?.close();
    this.#harness = undefined;
  }

  async probe(id: NodeId, options: Partial<ProbeOptions> = {}): Promise<Probe> {
    const made = new Probe({ serves: true, answer: true, ...options });
    await this.harness.start(id, (host) => made.boot(host), made.options.serves);
    return made;
  }

  async soon(done: () => boolean): Promise<void> {
    expect(await this.harness.until(done, WAIT_LIMIT_MS), 'it did not happen').toBe(true);
  }

  async pass(probed: Probe, ms: number): Promise<void> {
    const untilMs = probed.host.clock.nowMs() + ms;
    await this.soon(() => probed.host.clock.nowMs() >= untilMs);
  }
}
