import type { DiskHandler, DiskResult, RandomStream, TimerHandler } from '../../../host.ts';
import type { DiskHealth } from './disk-health.ts';
import { IDENTITY_FILE } from './disk-identity.ts';
import type { BlockLog } from './log.ts';

/** Probes within `unreadableMs`. A disk that still answers one read in twenty fails them all once in 200,000 times. */
const PROBES = 240;

/**
 * Tells a dead disk from bad sectors. After a disk error it reads random places of the log, until one read succeeds.
 * Requests could not tell: they may all want the same bad block, and they avoid a node whose disk is failing.
 *
 * A disk that reads nothing for `unreadableMs` ends the process, as it would at start-up. Metadata then repairs around
 * the node as around any that is down, and the blocks stay on the disk in case it recovers.
 */
export class DiskProbe implements TimerHandler, DiskHandler {
  readonly bypassesCache = true;
  readonly #log: BlockLog;
  readonly #health: DiskHealth;
  readonly #stream: RandomStream;
  /** When the current series of probes began; undefined if there is none. */
  #sinceMs: number | undefined;
  #failures = 0;

  constructor(log: BlockLog, health: DiskHealth) {
    this.#log = log;
    this.#health = health;
    this.#stream = log.host.random.stream('disk-probe');
  }

  /** Does nothing if it is probing already. */
  start(): void {
    if (this.#sinceMs !== undefined) return;
    this.#sinceMs = this.#log.host.clock.nowMs();
    this.#failures = 0;
    this.#schedule();
  }

  onTimer(): void {
    const { file, offset } = this.#drawPlace();
    this.#log.host.disk.read(file, offset, 1, 1, this, 0);
  }

  onDisk(_tag: number, result: DiskResult): void {
    const { host, config } = this.#log;
    if (result.ok || result.error !== 'io-error') this.#sinceMs = undefined;
    if (this.#sinceMs === undefined) return;
    this.#failures += 1;
    this.#health.operationFailed();
    const isDead = this.#failures >= config.failingErrors && host.clock.nowMs() - this.#sinceMs >= config.unreadableMs;
    if (isDead) host.abort(`the disk has read nothing for ${config.unreadableMs / 1_000} s (unreadableMs)`);
    else this.#schedule();
  }

  #schedule(): void {
    this.#log.host.timers.after(this.#log.config.unreadableMs / PROBES, this, 0);
  }

  #drawPlace(): { readonly file: string; readonly offset: number } {
    const { segments, index, config } = this.#log;
    const written = segments.filter(({ lengthBytes }) => lengthBytes > 0);
    const blocks = index.inventories().reduce((sum, inventory) => sum + inventory.blocks, 0);
    // One bad sector may cover a log of very few blocks, so such a log proves nothing about the disk.
    const segment = blocks < config.failingErrors ? undefined : written[this.#stream.below(written.length)];
    if (segment === undefined) return { file: IDENTITY_FILE, offset: 0 };
    return { file: segment.file, offset: this.#stream.below(segment.lengthBytes) };
  }
}
