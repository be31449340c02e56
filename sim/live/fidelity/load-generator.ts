import { randomFillSync } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { layOutClusterNodes } from '../../experiment/cluster/components.ts';
import { AdminCommandSender } from '../../experiment/faults/operations/operator-orders.ts';
import type { TrialScenario } from '../../experiment/schema/scenario-schema.ts';
import { fillStore } from '../../experiment/workload/bulk-requests.ts';
import { TrafficDriver } from '../../experiment/workload/driver.ts';
import type { Body } from '../../host.ts';
import { Kernel } from '../../simulator/kernel/kernel.ts';
import type { StoreClient } from '../../store/client/client.ts';
import type { MetadataRequest } from '../../store/messages/metadata.ts';
import { openTraffic } from '../../traffic/open.ts';
import type { Load, TrafficPlan } from '../../traffic/plan.ts';
import type { StoredObject, TrafficRequest } from '../../traffic/request.ts';
import { machineMs } from './protocol.ts';
import { atCapacity, type Request, readsAndWrites, readsOf, rehearseMoves } from './rehearsal.ts';
import { WallSchedule } from './wall-schedule.ts';

const READY_LIMIT_MS = 120_000;
const LEAD_MS = 1;

/** One client's share of the traffic, in real time. */
export class LoadGenerator {
  readonly #client: StoreClient;
  readonly #seed: number;
  readonly #share: Share;
  readonly #plan: Promise<TrafficPlan>;
  readonly #orders: AdminCommandSender;
  #objects: readonly StoredObject[] = [];
  #loads: readonly Load[] = [];
  #schedule: WallSchedule | undefined;

  constructor(client: StoreClient, { cluster, traffic, duration }: TrialScenario, root: string, seed: number) {
    const clients = layOutClusterNodes(cluster).filter(({ role }) => role === 'client');
    this.#client = client;
    this.#seed = seed;
    this.#share = { position: clients.findIndex(({ id }) => id === client.host.id), of: clients.length };
    this.#plan = openTraffic(traffic, { root, seed, durationMs: duration });
    this.#orders = new AdminCommandSender({ console: client });
  }

  async rehearse(durationMs: number): Promise<void> {
    await this.#untilReady();
    if (this.#share.position === 0) rehearseMoves(this.#client, this.#orders, durationMs);
    await this.#playAtCapacity(readsAndWrites(this.#client.host.id), durationMs);
  }

  async fill(): Promise<void> {
    const { position, of } = this.#share;
    const plan = await this.#plan;
    this.#objects = [...plan.keySpace].filter((_, i) => i % of === position);
    this.#loads = shareOf(plan, this.#seed, this.#share);
    await this.#untilReady();
    const run = fillStore([this.#client], this.#objects, realBody);
    run.start();
    await until(() => run.done);
  }

  /** A new cluster makes Node compile some code again. */
  warmUp(durationMs: number): Promise<void> {
    return this.#playAtCapacity(readsOf(this.#objects.map(({ key }) => key)), durationMs);
  }

  /** Resolves when every request has its outcome. */
  async play(originMs: number): Promise<void> {
    const plan = await this.#plan;
    const schedule = new WallSchedule(plan.isClosed ? 0 : LEAD_MS);
    const untilOriginMs = originMs - machineMs();
    const driver = this.#driverOf(schedule, this.#loads, performance.now() + untilOriginMs);
    driver.start();
    await sleep(untilOriginMs + plan.durationMs);
    await until(() => driver.answered >= driver.sent && (plan.isClosed || schedule.pending === 0));
  }

  order(request: MetadataRequest): void {
    this.#orders.give(request);
  }

  latenessOf(startedMs: number): number {
    return this.#schedule?.latenessOf(startedMs) ?? 0;
  }

  async #playAtCapacity(requests: Iterator<Request, never>, durationMs: number): Promise<void> {
    const schedule = new WallSchedule(LEAD_MS);
    const originMs = performance.now();
    const open = (): number => driver.sent - driver.answered;
    const load = atCapacity(requests, durationMs, () => performance.now() - originMs, open);
    const driver = this.#driverOf(schedule, [load], originMs);
    driver.start();
    await until(() => schedule.pending === 0 && open() <= 0);
  }

  #driverOf(schedule: WallSchedule, loads: readonly Load[], originMs: number): TrafficDriver {
    this.#schedule = schedule;
    return new TrafficDriver(schedule, [this.#client], loads, originMs, undefined, undefined, realBody);
  }

  async #untilReady(): Promise<void> {
    const limitMs = performance.now() + READY_LIMIT_MS;
    await until(() => this.#client.ready || performance.now() > limitMs);
    if (!this.#client.ready) throw new Error(`the cluster did not come up within ${READY_LIMIT_MS / 1_000} s`);
  }
}

interface Share {
  readonly position: number;
  readonly of: number;
}

/**
 * The requests that the simulator gives to this client. They are drawn ahead, since each client draws those of all, on
 * the cores that are measured. In a closed loop their order depends on the answers of all clients, so there each client
 * draws its own for its users.
 */
export function shareOf(plan: TrafficPlan, seed: number, { position, of }: Share): Load[] {
  const loadsOf = (kernel: Kernel) => plan.loads((purpose) => kernel.stream(purpose));
  const open = loadsOf(new Kernel(String(seed))).flatMap((load) => {
    if (load.closedLoop !== undefined) return [];
    const own: TrafficRequest[] = [];
    for (let request = load.source.next(); request !== undefined; request = load.source.next())
      if (request.client % of === position) own.push(copyOf(request));
    own.reverse();
    return [{ ...load, source: { next: () => own.pop() } }];
  });
  const closed = (plan.isClosed ? loadsOf(new Kernel(`${seed}/${position}`)) : []).flatMap(({ closedLoop, ...load }) =>
    closedLoop
      ? [{ ...load, closedLoop: { ...closedLoop, users: Math.ceil((closedLoop.users - position) / of) } }]
      : [],
  );
  return [...open, ...closed];
}

/** A plain request gets the shape of those of the rehearsal, for which Node has compiled the client. */
function copyOf({ atMs, op, key, sizeBytes, client, detail }: TrafficRequest): TrafficRequest {
  return detail ? { atMs, op, key, sizeBytes, client, detail } : { atMs, op, key, sizeBytes, client };
}

const BODY_OFFSETS = 65_536;
let noise = new Uint8Array(0);

/** A body with all its bytes, cut from shared noise: making it must not cost the client time. */
function realBody(sizeBytes: number, stamp: number): Body {
  if (noise.length < sizeBytes + BODY_OFFSETS) noise = randomFillSync(new Uint8Array(sizeBytes + 16 * BODY_OFFSETS));
  const offset = Math.abs(8 * stamp) % BODY_OFFSETS;
  return { sizeBytes, bytes: noise.subarray(offset, offset + sizeBytes) };
}

async function until(holds: () => boolean): Promise<void> {
  while (!holds()) await sleep(20);
}
