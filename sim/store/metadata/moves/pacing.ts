import type { NodeId } from '../../../host.ts';
import type { Leader } from '../leader/leader.ts';
import type { TransferControl } from './transfer-control.ts';

/** Smaller changes of the rate, as a share, are not sent. */
export const MIN_PACE_CHANGE = 0.1;

/** Sends the rate limit to transfer targets whenever it changes. */
export class Pacing {
  readonly #leader: Leader;
  readonly #control: TransferControl;
  /** The rate that was last sent to each node. Unlimited at its start; unknown to a new leader. */
  readonly #sent = new Map<NodeId, number>();
  readonly #commands = new Map<NodeId, number>();

  constructor(leader: Leader, control: TransferControl) {
    this.#leader = leader;
    this.#control = control;
  }

  /** Adapts the rate to the clients' p99. */
  round(): void {
    const { host, settings } = this.#leader;
    const { pace, transfers } = this.#control;
    const why = pace.step(host.clock.nowMs());
    if (why !== undefined && transfers.repairs + transfers.moves > 0) {
      const chose = `${(pace.bytesPerSecond / 1_048_576).toFixed(1)} MiB/s`;
      this.#leader.decide({ by: 'throttle', subject: 'transfers', chose, why });
    }
    const full = settings.transfers.bytesPerSecond;
    for (const { to, commandId } of transfers.all()) {
      // Nothing is being copied before the first order.
      if (commandId !== 0 && this.#differs(to, pace.bytesPerSecond, full)) this.#send(to, pace.bytesPerSecond);
    }
  }

  /** The node has a new process, which knows of no limit. */
  onRestart(node: NodeId): void {
    this.#sent.set(node, this.#leader.settings.transfers.bytesPerSecond);
    this.#commands.delete(node);
  }

  #differs(node: NodeId, rate: number, full: number): boolean {
    const sent = this.#sent.get(node) ?? (this.#leader.log.term === 1 ? full : 0);
    if (sent === rate) return false;
    return rate === full || Math.abs(rate - sent) >= MIN_PACE_CHANGE * sent;
  }

  #send(node: NodeId, bytesPerSecond: number): void {
    const { ids, outbox } = this.#leader;
    const commandId = ids.next();
    const earlier = this.#commands.get(node);
    if (earlier !== undefined) outbox.remove(node, earlier);
    outbox.add(node, { kind: 'pace-transfers', commandId, bytesPerSecond });
    this.#commands.set(node, commandId);
    this.#sent.set(node, bytesPerSecond);
  }
}
