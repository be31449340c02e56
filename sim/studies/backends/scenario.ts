import type { ParsedScenarioFault, ScenarioInput } from '../../experiment/schema/scenario-schema.ts';
import { MAX_KEY_BYTES } from '../../store/client/validate.ts';
import type { BackendFit, Fit } from './fit/fit.ts';
import type { Period } from './log/period.ts';
import type { ProxyLog } from './log/read-log.ts';

/**
 * Every backend stores every key. Keys times backends are capped at this number, which takes about a second to fill.
 */
const MAX_COPIES = 120_000;
/** A trial ends by reading every key back, 16 at a time, and gives up after twice this time. */
const MAX_READ_BACK_MS = 1_800_000;
const MAX_SLOTS = 4_096;
/** A value so large that it turns off a limit or detector which the store has but a proxy does not. */
const NEVER = 1e9;
const NO_TIME = { kind: 'fixed', meanMs: 0.001 } as const;

export function backendNodeId(position: number): string {
  return `data-${position + 1}`;
}

/**
 * Turns a fit into a scenario: the gateway plays the proxy, and each backend is a data node whose disk models its
 * queue.
 */
export function scenarioOf({ backends, rules, durationMs }: Fit): Omit<ScenarioInput, 'traffic' | 'variants'> {
  const maxAttempts = rules.retries ? Math.min(rules.tries, backends.length) : 1;
  const deadlineMs = maxAttempts * rules.timeoutMs + 1_000;
  const overrides = backends.map(({ name, weight, slots, service }, i) => {
    const disk = {
      queueDepth: Math.min(slots, MAX_SLOTS),
      seek: { kind: 'quantiles', ms: service.percentiles },
    } as const;
    return [backendNodeId(i), { name, weight, disk }] as const;
  });
  return {
    name: 'backends',
    question: 'Which balancing policy suits your backends?',
    hypothesis: 'A policy that counts open requests helps if a backend is slow, and changes little if all are equal.',
    duration: durationMs,
    answeredBy: ['getP99Ms', 'getP50Ms'],
    fill: 'fastest',
    checks: { idleFaults: true },
    cluster: {
      zones: ['a'],
      partitions: 1,
      replication: backends.length,
      writeQuorum: 1,
      rebalancer: 'none',
      data: { count: backends.length, cpu: { speed: 1_000 }, overrides: Object.fromEntries(overrides) },
      gateways: { count: 1, cpu: { speed: 1_000 } },
      clients: { count: 1 },
      network: { latency: { rack: NO_TIME } },
      settings: {
        client: { deadlineMs, gatewayTimeoutMs: deadlineMs, maxAttempts: 1 },
        gateway: {
          attemptTimeoutMs: rules.timeoutMs,
          maxAttempts,
          retryBudget: { ratio: 1, burst: NEVER },
          passiveHealth:
            rules.failTimeoutMs > 0 ? { failTimeoutMs: rules.failTimeoutMs, countTimeouts: true } : { maxFails: 0 },
          maxInFlight: NEVER,
        },
        dataNode: { scrub: 'off', maxInFlight: NEVER },
        metadata: { gray: { leastAttempts: NEVER }, suspicion: { peers: NEVER }, orphans: { graceMs: NEVER } },
      },
    },
    faults: backends.flatMap((backend, i) => faultsOf(backend, backendNodeId(i), durationMs)),
  };
}

function faultsOf(
  { service, outages, errors, absences }: BackendFit,
  target: string,
  endMs: number,
): ParsedScenarioFault[] {
  const during = ({ fromMs, untilMs }: Period) => ({
    target,
    at: Math.floor(fromMs),
    duration: Math.ceil(untilMs - fromMs),
  });
  const rounded = (value: number) => Number(value.toPrecision(3));
  const faults = [
    ...service.slowPeriods.map((period) => ({
      kind: 'slow-disk',
      called: 'slow spell',
      ...during(period),
      factor: Math.max(1.01, rounded(period.factor)),
    })),
    ...[...outages, ...errors].map((failing) => ({
      kind: 'fast-errors',
      ...during(failing),
      requests: 'block.read',
      rate: rounded(failing.share),
      ...(failing.afterMs > 0 ? { afterMs: rounded(failing.afterMs) } : {}),
    })),
    ...absences.map((absence) => ({ kind: 'disable', ...during(absence) })),
  ];
  return faults.filter(({ at }) => at < endMs);
}

/**
 * Formats the log's arrivals as a trace of JSON lines. All become gets, since a proxy sends a write to only one backend
 * too. If there are too many URLs, the rarest share keys, which matters only to hash policies.
 */
export function formatArrivals({ proxy, requests }: ProxyLog, { backends }: Fit): string {
  // HAProxy hashes the path without its query. Keys are cut so that they fit even at three bytes a character.
  const keyOf = (target: string) =>
    (proxy === 'HAProxy' ? target.replace(/\?.*/, '') : target).slice(0, MAX_KEY_BYTES / 3).trim() || '/';
  const keys = requests.map(({ target }) => keyOf(target));
  const ranked = [...Map.groupBy(keys, (key) => key)].sort(([, a], [, b]) => b.length - a.length).map(([key]) => key);
  const readable = backends.map(({ slots, service }) => (MAX_READ_BACK_MS * Math.min(slots, 16)) / service.meanMs);
  const half = Math.ceil(Math.min(MAX_COPIES / backends.length, ...readable) / 2);
  const standIns = new Map(ranked.map((key, rank) => [key, rank < half ? key : ranked[half + (rank % half)]]));
  const lines = requests.map(({ atMs }, i) => ({
    time_ms: Number(atMs.toFixed(3)),
    op: 'get',
    key: standIns.get(keys[i] ?? ''),
    size: 1,
  }));
  return lines.map((line) => `${JSON.stringify(line)}\n`).join('');
}
