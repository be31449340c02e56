import type { Host, NodeId, TimerHandler } from '../../../host.ts';
import { confirmationBytes } from '../../messages/metadata.ts';
import type { MetadataChannel, MetadataHandler } from '../../metadata/channel.ts';

interface Confirmation {
  readonly id: string;
  readonly partition: number;
  readonly node: NodeId;
}

const DEADLINE_MS = 2_000;

/**
 * Reports to metadata, in batches, replicas that had a block durably only after its write was answered. A lost report
 * only causes a needless repair check.
 *
 * A report is sent at least `everyMs` after the write's answer. Metadata learns of a block from its object's commit,
 * which the client sends when all blocks are stored, and ignores confirmations that come before that.
 */
export class StragglerReporter implements TimerHandler, MetadataHandler {
  readonly #host: Host;
  readonly #channel: MetadataChannel;
  readonly #everyMs: number;
  /** For the report after the next. */
  #fresh: Confirmation[] = [];
  /** For the next report. */
  #due: Confirmation[] = [];
  #scheduled = false;
  #openReports = 0;

  constructor(host: Host, channel: MetadataChannel, everyMs: number) {
    this.#host = host;
    this.#channel = channel;
    this.#everyMs = everyMs;
  }

  get isIdle(): boolean {
    return !this.#scheduled && this.#openReports === 0;
  }

  /**
   * `answeredMs`: when the write was answered, on the local monotonic clock.
   */
  confirm(id: string, partition: number, node: NodeId, answeredMs: number): void {
    const isDue = this.#host.clock.nowMs() - answeredMs >= this.#everyMs;
    (isDue ? this.#due : this.#fresh).push({ id, partition, node });
    this.#schedule();
  }

  onTimer(): void {
    this.#scheduled = false;
    const confirmed = this.#due;
    this.#due = this.#fresh;
    this.#fresh = [];
    if (this.#due.length > 0) this.#schedule();
    if (confirmed.length === 0) return;
    const controlBytes = confirmationBytes(confirmed);
    const deadlineMs = this.#host.clock.nowMs() + DEADLINE_MS;
    this.#openReports += 1;
    this.#channel.ask({ kind: 'blocks.confirmed', confirmed, controlBytes }, deadlineMs, this, 0);
  }

  onMetadata(): void {
    this.#openReports -= 1;
  }

  onMetadataFailed(): void {
    this.#openReports -= 1;
  }

  #schedule(): void {
    if (this.#scheduled) return;
    this.#scheduled = true;
    this.#host.timers.after(this.#everyMs, this, 0);
  }
}
