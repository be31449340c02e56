import type { Host } from '../../host.ts';
import type { HistoryMark } from '../messages/history-mark.ts';
import type { MetadataReply } from '../messages/metadata.ts';
import type { NodeDescription } from '../messages/node.ts';
import { MetadataChannel } from '../metadata/channel.ts';
import { CommandExecutor } from './command-executor.ts';
import { Departure } from './departure.ts';
import type { ClusterMark } from './disk/cluster-mark.ts';
import { HeartbeatLoop } from './heartbeat.ts';
import { type Registered, Registration } from './registration.ts';
import type { Scrubber } from './scrub/scrubber.ts';
import type { BlockService } from './serving/block-service.ts';

/**
 * The node's side of its membership: registers, keeps its lease alive, carries out orders, registers again when
 * unknown.
 */
export class MetadataAgent {
  readonly #service: BlockService;
  readonly #mark: ClusterMark;
  readonly #registration: Registration;
  readonly #heartbeat: HeartbeatLoop;
  readonly executor: CommandExecutor;
  readonly departure: Departure;

  constructor(host: Host, service: BlockService, scrubber: Scrubber, mark: ClusterMark, node: NodeDescription) {
    const { config } = service;
    const channel = new MetadataChannel(host, config);
    this.#service = service;
    this.#mark = mark;
    this.executor = new CommandExecutor(service, scrubber, channel, this);
    this.departure = new Departure(host, channel, config);
    this.#registration = new Registration(host, channel, node, mark, config, this);
    this.#heartbeat = new HeartbeatLoop(host, channel, this.executor, this);
    service.onOrdersWaiting = () => this.reportNow();
  }

  get openTransfers(): readonly number[] {
    return this.executor.transfers.flatMap(({ report }) => (report.state === 'copying' ? report.transferId : []));
  }

  get served(): HistoryMark {
    return this.#service.history.mark;
  }

  start(): void {
    this.#registration.start();
  }

  onRegistered({ cluster, epoch, leaseMs, heartbeatMs, marks }: Registered, sentAtMs: number): void {
    this.#mark.persist(cluster, () => {
      const { lease, fence, history } = this.#service;
      lease.renew(sentAtMs, leaseMs);
      history.onLease(marks);
      fence.onRegistered(epoch);
      this.#heartbeat.start(heartbeatMs, leaseMs);
    });
  }

  /** `sentAtMs` is when the heartbeat was first sent. */
  onBeat(reply: MetadataReply, sentAtMs: number): void {
    const { lease, fence, history } = this.#service;
    if (reply.kind === 'node.beat') {
      lease.renew(sentAtMs, reply.leaseMs);
      history.onLease(reply.marks);
      fence.learn(reply.epoch);
      if (reply.releasesSegments) this.#service.log.releaseRetained();
      this.executor.execute(reply.commands);
    } else if (reply.kind === 'node.unknown') {
      lease.lose();
      this.#heartbeat.stop();
      // A node that has left must not register again.
      if (this.departure.state !== 'released') this.#registration.start();
    }
  }

  /** Sends a heartbeat early, since metadata has an order, or waits for the end of a transfer or a deletion. */
  reportNow(): void {
    this.#heartbeat.beatNow();
  }
}
