import { meanOf } from '../../base/collections.ts';
import { maxObjectBytesForTimeout } from '../../experiment/demand/demand.ts';
import { readTracePacing } from '../../experiment/demand/trace-pace.ts';
import type { LongRunSnapshot } from '../../experiment/long-run/moment.ts';
import { playTrafficWindow } from '../../experiment/long-run/windows/window.ts';
import { EFFECTIVELY_UNLIMITED } from '../../experiment/schema/backfill-rate.ts';
import { trafficOf } from '../../experiment/trial.ts';
import { traceFields } from '../../traffic/schema.ts';
import { type OnStage, ratesOf, throttledProgress, type WhatIfQuestion } from './question.ts';
import type { Latency } from './result.ts';
import { nodeId, storeTrial } from './store-trial.ts';

/** The cost of a latency window is its length times the number of disks, and is capped at this product. */
const MAX_WINDOW_DISK_MS = 2_000_000;
const MIN_WINDOW_MS = 4_000;
const MAX_WINDOW_MS = 30_000;
/** Gateways and keys scale with the number of disks, so that neither becomes the bottleneck. */
const DISKS_PER_GATEWAY = 50;
const KEYS_PER_DISK = 20;
export const GET_BYTES = 64_000;

/** One pool at two moments: before the change, and while the most data is moving. */
export interface LatencyScene {
  readonly pool: string;
  readonly code: string;
  /** The host of each data node, in order. */
  readonly hosts: readonly string[];
  readonly before: LongRunSnapshot;
  readonly during: LongRunSnapshot;
}

/** Measures client latency by playing the traffic against evenkeel's full store, before and during the change. */
export async function measureLatency(
  scene: LatencyScene,
  question: WhatIfQuestion,
  root: string,
  onStage: OnStage,
): Promise<Latency> {
  const trial = await latencyTrialOf(scene, question, root);
  const plan = await trafficOf(root, trial.variant, trial.seed);
  const measure = async (moment: 'before' | 'during') => {
    const stage = `measuring latency ${moment} the change`;
    await onStage(stage);
    const { figures } = playTrafficWindow(trial, plan, scene[moment], {
      onProgress: throttledProgress(stage, onStage),
    }).record;
    const read = (name: string) => figures[name]?.value ?? null;
    return { getP50Ms: read('getP50Ms'), getP99Ms: read('getP99Ms'), availability: read('availability') };
  };
  return {
    pool: scene.pool,
    requestsPerS: (1000 * plan.expectedRequests) / plan.durationMs,
    windowMs: plan.durationMs,
    transfers: scene.during.transfers.length,
    before: await measure('before'),
    during: await measure('during'),
  };
}

async function latencyTrialOf({ code, hosts, during }: LatencyScene, question: WhatIfQuestion, root: string) {
  const { diskBytesPerS, hostBytesPerS } = ratesOf(question).fast;
  const duration = Math.round(Math.min(MAX_WINDOW_MS, Math.max(MIN_WINDOW_MS, MAX_WINDOW_DISK_MS / hosts.length)));
  const bytesPerSecond = meanOf(during.transfers.map(({ bytesPerS }) => bytesPerS)) ?? diskBytesPerS;
  const frontEnds = { count: 1 + Math.ceil(hosts.length / DISKS_PER_GATEWAY) };
  const cluster = {
    code,
    zones: ['all'],
    partitions: during.owners.length,
    data: { count: hosts.length, overrides: Object.fromEntries(hosts.map((host, i) => [nodeId(i), { host }])) },
    gateways: frontEnds,
    clients: frontEnds,
    network: { bandwidthPerS: hostBytesPerS },
    settings: { metadata: { transfers: { bytesPerSecond, clientP99LimitMs: EFFECTIVELY_UNLIMITED } } },
  };
  const playing = (traffic: object) => storeTrial(root, { duration, warmup: '1s', cluster, traffic });
  const { rate, trace } = question;
  const keys = { count: KEYS_PER_DISK * hosts.length, popularity: { kind: 'uniform' } };
  const trial = playing(
    trace === undefined
      ? { rate, keys, sizes: { kind: 'fixed', bytes: GET_BYTES }, mix: { get: 1 } }
      : Object.fromEntries(Object.entries(question).filter(([name]) => traceFields.includes(name))),
  );
  const { scenario } = trial.variant;
  if (!('trace' in scenario.traffic)) return trial;
  const { rate: _, ...recorded } = { ...scenario.traffic, largest: maxObjectBytesForTimeout(scenario.cluster) };
  const pacing = await readTracePacing(root, scenario, recorded);
  return playing({ ...recorded, ...pacing.at(rate === undefined ? 1 : pacing.timeScaleFor(rate)) });
}
