import { join } from 'node:path';
import {
  bootFunctionOf,
  type ClusterNode,
  layOutClusterNodes,
  machineSpecOfNode,
  roleAndConfigOf,
} from '../../experiment/cluster/components.ts';
import { withSaltedPlacement } from '../../experiment/cluster/seeded-layout.ts';
import type { TrialScenario } from '../../experiment/schema/scenario-schema.ts';
import type { Host, NodeId } from '../../host.ts';
import type { StoreEvent } from '../../store/events.ts';
import { LiveHost } from '../host/host.ts';
import type { Parent } from '../serve/node-process.ts';
import { LoadGenerator } from './load-generator.ts';
import { LatencyProbe } from './probe.ts';
import { type ClusterPlan, type LiveNodeCommand, machineMs, processorMs, type Report } from './protocol.ts';
import { SimulatedDraws } from './simulated-draws.ts';
import { TimedDisk } from './timed-disk.ts';

/** A killed process loses at most this interval of events. */
const REPORT_EVERY_MS = 200;

/** No live figure needs these, and they are many or large. */
const UNREPORTED = new Set<StoreEvent['kind']>(['attempt', 'block-accepted', 'raft-applied', 'map-seen', 'lease']);

/** One node or client of a live trial. */
export class LiveNode {
  readonly #root: string;
  readonly #plan: ClusterPlan;
  readonly #scenario: TrialScenario;
  readonly #parent: Parent<Report>;
  readonly #probe: LatencyProbe | undefined;
  readonly #events: [number, StoreEvent][] = [];
  #host: LiveHost | undefined;
  #disk: TimedDisk | undefined;
  #draws: SimulatedDraws | undefined;
  #load: LoadGenerator | undefined;
  #reporting: NodeJS.Timeout | undefined;
  #reportedProcessorMs = processorMs();

  constructor(root: string, plan: ClusterPlan, scenario: TrialScenario, parent: Parent<Report>) {
    this.#root = root;
    this.#plan = plan;
    this.#scenario = scenario;
    this.#parent = parent;
    this.#probe = plan.probes && new LatencyProbe(plan.probes);
  }

  async close(): Promise<void> {
    clearTimeout(this.#reporting);
    this.#report();
    this.#probe?.close();
    await this.#host?.close();
  }

  async carryOut(command: LiveNodeCommand): Promise<void> {
    switch (command.kind) {
      case 'close':
        return this.close();
      case 'rehearse':
        return this.#load?.rehearse(command.durationMs);
      case 'boot':
        return this.#boot(command.node, command.slowdown);
      case 'slow-disk':
        return this.#disk?.slowDown(command.slowdown);
      case 'report':
        return this.#report();
      case 'fill':
        return this.#load?.fill();
      case 'warm-up':
        return this.#load?.warmUp(command.durationMs);
      case 'rewind':
        return this.#draws?.rewind();
      case 'play':
        return this.#load?.play(command.originMs);
      case 'order':
        return this.#load?.order(command.request);
    }
  }

  #boot(node: ClusterNode, slowdown: number): void {
    const { id } = node;
    const { folder, ports, seed } = this.#plan;
    const { cluster } = withSaltedPlacement(this.#scenario, seed);
    const { disk } = machineSpecOfNode(node, cluster);
    const addressOf = (peer: NodeId) => ({ host: '127.0.0.1', port: ports.get(peer) ?? 0 });
    const live = new LiveHost({
      id,
      directory: join(folder, id),
      seed: `${seed}/${id}`,
      listen: addressOf(id),
      capacityBytes: disk.capacityBytes - (disk.foreignBytes ?? 0),
      addressOf: (peer) => (ports.has(peer) ? addressOf(peer) : undefined),
      onTrace: (event) => this.#onEvent(event as StoreEvent),
      onAborted: (reason) => this.#parent.report({ kind: 'failed', reason }),
    });
    this.#host = live;
    this.#disk = new TimedDisk(live.disk, disk, live.random.stream('slow-disk'), this.#probe);
    this.#disk.slowDown(slowdown);
    const draws = new SimulatedDraws(seed, `${id}/balancer`);
    this.#draws = draws;
    // An object that begins with a spread gets a new shape each time, at which V8 discards the code that it compiled in
    // a rehearsal.
    const host: Host = {
      id,
      incarnation: live.incarnation,
      clock: live.clock,
      trace: live.trace,
      ...(this.#probe?.ports(live) ?? { network: live.network, timers: live.timers }),
      disk: this.#disk,
      random: { stream: (purpose) => (purpose === 'balancer' ? draws : live.random.stream(purpose)) },
      abort: (reason) => live.abort(reason),
    };
    bootFunctionOf(roleAndConfigOf(node, layOutClusterNodes(cluster), cluster), {
      client: (client) => {
        this.#load = new LoadGenerator(client, this.#scenario, this.#root, seed);
      },
    })(host);
    // Processes that all reported at one moment would delay requests together.
    this.#reporting = setTimeout(() => {
      this.#reporting = setInterval(() => this.#report(), REPORT_EVERY_MS);
    }, Math.random() * REPORT_EVERY_MS);
  }

  #onEvent(event: StoreEvent): void {
    if (UNREPORTED.has(event.kind)) return;
    const lateMs = event.kind === 'operation' ? (this.#load?.latenessOf(event.startedMs) ?? 0) : 0;
    this.#events.push([
      machineMs(),
      event.kind === 'operation' ? { ...event, latencyMs: event.latencyMs + lateMs } : event,
    ]);
  }

  #report(): void {
    const usedMs = processorMs() - this.#reportedProcessorMs;
    this.#reportedProcessorMs += usedMs;
    const batch = {
      atMs: machineMs(),
      events: this.#events.splice(0),
      samples: this.#probe?.takeSamples() ?? [],
      processorMs: usedMs,
      storedBytes: this.#disk?.usedBytes ?? 0,
    };
    this.#parent.report({ kind: 'batch', batch });
    this.#probe?.skip();
  }
}
