import type { ClusterMap } from '../../algorithms/cluster-map.ts';
import { crc32c } from '../../algorithms/hashes/hash.ts';
import type { Cluster } from '../../experiment/cluster/cluster.ts';
import type { LongRun } from '../../experiment/long-run/long-run.ts';
import type { LongRunWatcher } from '../../experiment/long-run/long-trial.ts';
import type { TrialProgressLabel } from '../../experiment/observation/activity.ts';
import type { RunningTrialContext, TrialMilestone } from '../../experiment/observation/watcher.ts';
import type { NodeId, TraceEvent } from '../../host.ts';
import type { ProcessLifecycleEvent, SilentDiskFaultEvent } from '../../simulator/events.ts';
import type { StoreEvent } from '../../store/events.ts';
import type { BlockAt } from '../../store/model.ts';
import { ObjectCensus, type ObjectCounts } from './object-census.ts';

const CENSUS_EVERY_MS = 200;
const NO_MAP: ClusterMap = { epoch: 0, replication: 0, nodes: [], partitions: [] };

/** What happened in a run, read from the simulated world. It shares no code with the recorder that it judges. */
export class Truth {
  /** Three cluster maps: the first that the placement produced, the map at time 0, and the latest. */
  maps = { first: NO_MAP, start: NO_MAP, last: NO_MAP };
  readonly copies: { readonly atMs: number; readonly bytes: number }[] = [];
  /** Data nodes whose process ended, as `data-3 at 4000`. */
  readonly stops: string[] = [];
  /** Every client request, and every read that a data node served. Both are empty in a long run, which models flows. */
  readonly requests: { key: string; op: string; calledMs: number; latencyMs: number; isOk: boolean }[] = [];
  readonly reads: { readonly node: NodeId; readonly atMs: number }[] = [];
  /** Each running data node's cumulative disk busy time, sampled at every hundredth of an ordinary run's traffic. */
  readonly busy: { readonly atMs: number; readonly diskMs: ReadonlyMap<NodeId, number> }[] = [];
  /** At the same times, the partitions with an owner whose disk is unreadable, or no longer has the bytes of time 0. */
  readonly damaged: { readonly atMs: number; readonly partitions: number }[] = [];
  /** The state of the objects that clients have stored, several times a second of an ordinary run, and at its end. */
  readonly objects: ObjectCounts[] = [];
  unreadKeys = 0;
  /** For each partition, the time for which it had too few replicas to be read. Only long runs have it. */
  readonly outageMs = new Map<number, number>();
  /** The periods in which some owner of a partition was stopped or held none of its data. */
  readonly degraded: { readonly startMs: number; endMs: number }[] = [];
  /**
   * The size of one replica of each partition. `held` lists the partitions on each running, reachable data node at the
   * end.
   */
  partitionBytes: readonly number[] = [];
  held = new Map<NodeId, ReadonlySet<number>>();

  updateDegraded(lacks: (node: NodeId, partition: number) => boolean, atMs: number): void {
    const isDegraded = this.maps.last.partitions.some(
      ({ replicas }, at) => this.partitionBytes[at] && replicas.some((id) => lacks(id, at)),
    );
    const open = this.degraded.find(({ endMs }) => endMs === Infinity);
    if (isDegraded && !open) this.degraded.push({ startMs: atMs, endMs: Infinity });
    if (!isDegraded && open) open.endMs = atMs;
  }

  bytesAfter(fromMs: number): number {
    return this.copies.reduce((sum, { atMs, bytes }) => sum + (atMs > fromMs ? bytes : 0), 0);
  }

  /** The non-empty partitions that too few running owners hold to be read. */
  get unreadable(): number[] {
    const { partitions, dataShards = 1 } = this.maps.last;
    return partitions.flatMap(({ replicas }, at) =>
      this.partitionBytes[at] && replicas.filter((id) => this.held.get(id)?.has(at)).length < dataShards ? at : [],
    );
  }

  /** For each node, the bytes that it owns at the end and did not own in the first map. */
  get gainedBytes(): ReadonlyMap<NodeId, number> {
    const gained = new Map<NodeId, number>();
    for (const [at, { replicas }] of this.maps.last.partitions.entries())
      for (const id of replicas.filter((id) => !this.maps.first.partitions[at]?.replicas.includes(id)))
        gained.set(id, (gained.get(id) ?? 0) + (this.partitionBytes[at] ?? 0));
    return gained;
  }
}

export class TruthWatcher implements LongRunWatcher {
  truth = new Truth();
  #originMs = Infinity;
  #isOver = false;
  readonly #stopped = new Set<NodeId>();
  /** For each node whose disk was wiped, the partitions of which it has received a block since. */
  readonly #refilled = new Map<NodeId, Set<number>>();
  #cluster: Cluster | undefined;
  #census: ObjectCensus | undefined;
  readonly #keys = new Set<string>();
  /** The copies at time 0, with the checksums of their bytes on the disk. */
  #copies: readonly (BlockAt & { readonly node: NodeId; readonly checksum: number | undefined })[] = [];
  #long: { readonly run: LongRun; readonly atMs: number; readonly writtenBytes: number } | undefined;

  onEvent(node: NodeId, traced: TraceEvent, nowMs: number): void {
    if (this.#isOver) return;
    const { maps, copies, stops, requests, reads } = this.truth;
    const event = traced as StoreEvent | ProcessLifecycleEvent | SilentDiskFaultEvent;
    const atMs = nowMs - this.#originMs;
    if (event.kind === 'epoch' && event.map.epoch > maps.last.epoch) {
      maps.last = event.map;
      if (!maps.first.partitions[0]?.replicas.length) maps.first = event.map;
    }
    if (event.kind === 'operation' && event.op === 'put') this.#keys.add(event.key);
    if (atMs < 0) return;
    if (atMs >= (this.truth.objects.at(-1)?.atMs ?? 0) + CENSUS_EVERY_MS) this.#countObjects(atMs);
    this.#trackOwners(node, event, atMs);
    if (event.kind === 'copied') copies.push({ atMs, bytes: event.sizeBytes });
    if (event.kind === 'process-ended' && node.startsWith('data')) stops.push(`${node} at ${Math.round(atMs)}`);
    if (event.kind === 'served' && event.op === 'read' && event.ok) reads.push({ node, atMs });
    if (event.kind === 'operation') {
      const { key, op, latencyMs, status } = event;
      requests.push({ key, op, latencyMs, calledMs: atMs - latencyMs, isOk: status === 'ok' });
    }
  }

  #countObjects(atMs: number): void {
    const { objects, maps } = this.truth;
    if (this.#census) objects.push(this.#census.count(this.#keys, maps.last.replication, atMs));
  }

  #trackOwners(node: NodeId, event: StoreEvent | ProcessLifecycleEvent | SilentDiskFaultEvent, atMs: number): void {
    if (event.kind === 'process-ended') this.#stopped.add(node);
    else if (event.kind === 'process-started') this.#stopped.delete(node);
    else if (event.kind === 'disk-wiped') this.#refilled.set(node, new Set());
    else if (event.kind === 'copied') this.#refilled.get(node)?.add(event.partition);
    else if (event.kind !== 'epoch') return;
    this.truth.updateDegraded((id, at) => this.#stopped.has(id) || this.#refilled.get(id)?.has(at) === false, atMs);
  }

  onProgress(activity: TrialProgressLabel): void {
    const cluster = this.#cluster;
    if (activity !== 'playing the traffic' || cluster === undefined) return;
    const { world } = cluster;
    const atMs = world.kernel.nowMs - this.#originMs;
    this.#countObjects(atMs);
    const running = world.nodes().filter(({ spec, state }) => spec.role === 'data' && state === 'up');
    this.truth.busy.push({ atMs, diskMs: new Map(running.map((node) => [node.id, node.gauges().disk.busyMs])) });
    const isUnreadable = (id: NodeId) =>
      world.node(id).disk.overlays.active.some((each) => each.failedReads?.share === 1);
    const damaged = this.#copies
      .filter(({ node, partition }) => this.truth.maps.last.partitions[partition]?.replicas.includes(node))
      .filter((copy) => isUnreadable(copy.node) || checksumOn(cluster, copy.node, copy) !== copy.checksum);
    this.truth.damaged.push({ atMs, partitions: new Set(damaged.map(({ partition }) => partition)).size });
  }

  onStage(stage: TrialMilestone, { kernel, cluster, readBack = [] }: RunningTrialContext): void {
    const { truth } = this;
    if (stage === 'filled') {
      this.#originMs = kernel.nowMs;
      this.#cluster = cluster;
      this.#census = new ObjectCensus(cluster);
      this.#copies = [...cluster.dataNodes].flatMap(([node, process]) =>
        Array.from(process.inventory(), (block) => ({ ...block, node, checksum: checksumOn(cluster, node, block) })),
      );
      truth.maps.start = truth.maps.last;
      truth.partitionBytes = [...cluster.metadataViews.values()][0]?.partitionBytes() ?? [];
    }
    if (stage === 'read-back') truth.unreadKeys = readBack.filter(({ found }) => found === undefined).length;
    if (stage !== 'settled') return;
    this.#countObjects(kernel.nowMs - this.#originMs);
    this.#isOver = true;
    const { world } = cluster;
    const isIsolated = (id: NodeId) =>
      world.fabric.overlays.active.some((cut) =>
        world.nodes().every((peer) => peer.id === id || cut.separates?.(world.node(id), peer)),
      );
    for (const [id, node] of cluster.dataNodes)
      if (world.node(id).state === 'up' && !isIsolated(id))
        truth.held.set(id, new Set(Array.from(node.inventory(), ({ partition }) => partition)));
  }

  onLongStep(run: LongRun): void {
    const { map } = run.metadata.state;
    // A long run is played a second time if the latency limit slows it. The truth then starts afresh.
    if (this.#long?.run !== run) {
      this.#long = { run, atMs: 0, writtenBytes: 0 };
      this.truth = new Truth();
      this.truth.maps = { first: map, start: map, last: map };
      this.truth.partitionBytes = run.start.sizes.all;
    }
    const { truth } = this;
    const before = this.#long;
    const now = { run, atMs: run.kernel.nowMs, writtenBytes: run.copies.writtenBytes };
    if (now.writtenBytes > before.writtenBytes)
      truth.copies.push({ atMs: now.atMs, bytes: now.writtenBytes - before.writtenBytes });
    if (now.atMs > before.atMs)
      for (const at of truth.unreadable) truth.outageMs.set(at, (truth.outageMs.get(at) ?? 0) + now.atMs - before.atMs);
    for (const [id, { process, held }] of run.cluster.nodes) {
      if (process !== 'stopped') truth.held.set(id, new Set(held));
      else if (truth.held.delete(id)) truth.stops.push(`${id} at ${Math.round(now.atMs)}`);
    }
    truth.maps.last = map;
    truth.updateDegraded((id, at) => !truth.held.get(id)?.has(at), now.atMs);
    this.#long = now;
  }
}

function checksumOn({ world, dataNodes }: Cluster, node: NodeId, block: BlockAt): number | undefined {
  const place = dataNodes.get(node)?.locate(block);
  const bytes = place && world.node(node).disk.peek(place);
  return bytes && crc32c(bytes);
}
