import { rmSync } from 'node:fs';
import { mkdtemp, statfs } from 'node:fs/promises';
import { totalmem } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import bytes from 'bytes';
import { layOut } from '../experiment/cluster/components.ts';
import { customParts } from '../experiment/custom/load-parts.ts';
import { bytesPerNode } from '../experiment/faults/scaled-repair.ts';
import type { ResolvedVariant } from '../experiment/load.ts';
import { trafficOf } from '../experiment/trial.ts';
import { UserError } from '../experiment/user-error.ts';
import type { RunRecord } from '../record/schema.ts';
import { freePorts } from '../serve/free-ports.ts';
import { timeReferenceTask } from './drift.ts';
import { type ClusterLog, LiveCluster } from './live-cluster.ts';
import { liveFaults, playableSpecs, playFault, startsOf } from './live-faults.ts';
import { type LiveRecord, liveRecord } from './live-record.ts';
import { type MachineUse, wasStolenFrom, watchMachine } from './machine-use.ts';
import { machineMs, type ProbeScope, type ScenarioSource } from './protocol.ts';

/** Node needs about this long to compile the store's hot code. */
export const WARM_UP_MS = 15_000;
/** Between the warm-up and time 0, in which the clients get their traffic ready. */
const SETTLE_MS = 300;
const MOST_SPARES = 16;
const MOST_TRIES = 3;
const PROCESS_BYTES = 100e6;

/** Where and how live trials run. */
export interface LiveSetup {
  readonly root: string;
  /** A temporary folder on the disk that is measured. */
  readonly folder: string;
  /** The scenario's own warm-up counts as part of it. */
  readonly warmUpMs: number;
  readonly interrupt: AbortSignal;
  onProgress(text: string): void;
}

export interface LiveTrial {
  readonly variant: ResolvedVariant;
  /** The same trial in the simulator, which gives the seed and the targets of faults. */
  readonly simulated: RunRecord;
  /** Needed where the scenario has custom parts. */
  readonly source?: ScenarioSource;
  readonly probes?: ProbeScope;
}

export interface LiveResult {
  readonly record: LiveRecord;
  readonly use: MachineUse;
  /** Time of the reference task meanwhile. */
  readonly referenceMs: number;
  /** The reports of the measured time. */
  readonly batches: ClusterLog['batches'];
}

/** The reason to distrust times after such a warm-up, if there is one. */
export function shortWarmUp(warmUpMs: number): string[] {
  return warmUpMs < WARM_UP_MS ? [`the warm-up was shorter than ${WARM_UP_MS / 1_000} s`] : [];
}

/** Runs `work` with a new folder within `parent`, which is removed however the command ends. */
export async function withDataFolder<T>(parent: string, work: (folder: string) => Promise<T>): Promise<T> {
  const folder = await mkdtemp(join(parent, 'evenkeel-live-')).catch((error: NodeJS.ErrnoException) => {
    throw new UserError(`--data: found '${parent}' (${error.code}); accepted: a folder that exists and can be written`);
  });
  const remove = () => rmSync(folder, { recursive: true, force: true, maxRetries: 3 });
  process.on('exit', remove);
  try {
    return await work(folder);
  } finally {
    process.off('exit', remove);
    remove();
  }
}

/** @throws UserError if real processes can't play the variant, or this machine is too small for it. */
export async function checkPlayable(variant: ResolvedVariant, { root, folder }: Pick<LiveSetup, 'root' | 'folder'>) {
  const { scenario, defect } = variant;
  const { cluster, outages } = scenario;
  if (defect !== undefined) throw new UserError(`defect: found ${defect.id}; accepted on real processes: none`);
  if (outages?.repairTime !== undefined)
    throw new UserError('faults: found a failure log with a repairTime; accepted on real processes: one without');
  playableSpecs(scenario);
  const [processes, most] = [layOut(cluster).length, Math.floor(totalmem() / PROCESS_BYTES)];
  if (processes > most)
    throw new UserError(`cluster: found ${processes} nodes and clients; accepted with this machine's memory: ${most}`);
  const storedBytes = cluster.data.count * bytesPerNode(cluster, (await trafficOf(root, variant, 1)).keySpace);
  const { bavail, bsize } = await statfs(folder);
  if (2 * storedBytes > bavail * bsize)
    throw new UserError(
      `traffic: found ${bytes(storedBytes)} to store; accepted: half of the ${bytes(bavail * bsize)} that are free at --data`,
    );
}

/** Plays one variant with one seed on real processes, sockets and files, in real time. */
export function runLiveTrial(trial: LiveTrial, setup: LiveSetup): Promise<LiveResult> {
  const warmUpMs = Math.max(setup.warmUpMs, trial.variant.scenario.warmup);
  return leastStolenFrom(() => runOnce(trial, setup), { ...setup, warmUpMs });
}

/** Repeats a run that the host of a virtual machine disturbed. Only steal time chooses among the tries, never their results. */
export async function leastStolenFrom<Result extends Pick<LiveResult, 'use'>>(
  run: () => Promise<Result>,
  { warmUpMs, onProgress }: Pick<LiveSetup, 'warmUpMs' | 'onProgress'>,
): Promise<Result> {
  let best = await run();
  // After a short warm-up nothing is judged anyway.
  for (let next = 2; next <= MOST_TRIES && warmUpMs >= WARM_UP_MS && wasStolenFrom(best.use); next++) {
    onProgress(`the host of this virtual machine held its cores back; try ${next} of ${MOST_TRIES}`);
    const result = await run();
    if (result.use.stolen < best.use.stolen) best = result;
  }
  return best;
}

function runOnce(trial: LiveTrial, setup: LiveSetup): Promise<LiveResult> {
  const { variant, simulated, source, probes } = trial;
  const nodes = layOut(variant.scenario.cluster);
  const scenario = source !== undefined && customParts(variant.scenario).length > 0 ? source : variant.scenario;
  return withDataFolder(setup.folder, async (folder) => {
    const free = await freePorts(nodes.length);
    const ports = new Map(nodes.map(({ id }, i) => [id, free[i] ?? 0]));
    const start = { root: setup.root, seed: simulated.seed, scenario, folder, ports, probes };
    const cluster = new LiveCluster(nodes, start, setup.interrupt);
    try {
      return await play(cluster, trial, setup);
    } catch (error) {
      throw cluster.signal.reason ?? error;
    } finally {
      await cluster.close();
    }
  });
}

async function play(cluster: LiveCluster, { variant, simulated }: LiveTrial, setup: LiveSetup): Promise<LiveResult> {
  const { duration, warmup } = variant.scenario;
  const planned = liveFaults(variant.scenario, simulated);
  setup.onProgress(`starting ${cluster.nodes.length} processes and filling the store`);
  await cluster.start(Math.min(MOST_SPARES, startsOf(planned)));
  await cluster.askClients({ kind: 'fill' });
  const warmUpMs = Math.max(0, setup.warmUpMs - warmup);
  setup.onProgress(`warming up for ${warmUpMs / 1_000} s, then playing ${duration / 1_000} s`);
  await cluster.askClients({ kind: 'warm-up', durationMs: warmUpMs });
  await cluster.askAll({ kind: 'rewind' });

  const originMs = machineMs() + SETTLE_MS;
  const { log, signal } = cluster;
  const measure = async () => {
    await sleep(SETTLE_MS + warmup, undefined, { signal });
    const [first, endWatch, endReference] = [log.batches.length, watchMachine(), timeReferenceTask()];
    await sleep(duration - warmup, undefined, { signal });
    return { use: endWatch(log.batches), referenceMs: endReference(), batches: log.batches.slice(first) };
  };
  const [measured, faults] = await Promise.all([
    measure(),
    Promise.all(planned.map((fault) => playFault(cluster, fault, originMs, duration))),
    cluster.askClients({ kind: 'play', originMs }),
  ]);
  await cluster.askAll({ kind: 'report' });
  return { ...measured, record: liveRecord(simulated, cluster.nodes, log, originMs, faults) };
}
