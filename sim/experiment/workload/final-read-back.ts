import type { CircuitBreakerConfig } from '../../store/gateway/health/config.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { type KeyReadBackResult, prepareReadBack } from './bulk-requests.ts';

/** The time limit of the read-back. Keys that are still unread after it count as unanswered. */
const LIMIT_MS = 3_600_000;
/** A read-back in which no read succeeds for this long has stalled. */
const STALL_MS = 60_000;
/** The timeouts for one node's answer in the read-back's second, third and fourth pass. */
const PATIENCE_MS = [10_000, 100_000, 1_000_000];
/** A caller waits this many times as long as the component that it calls, so that there is time for retries. */
const CALLER_FACTOR = 4;

/** Filters keys down to those that are still reachable, so that reading them must succeed. */
type WithinReach = (keys: readonly string[]) => string[];

/**
 * Reads the keys back after a run. The read-back checks the data, so the scenario's timeouts must not fail it. Without
 * any timeout, a dead node would block a read for ever, so timeouts are lengthened step by step while reads fail.
 */
export function finalReadBack(cluster: Cluster, keys: Iterable<string>, withinReach: WithinReach): KeyReadBackResult[] {
  const { kernel } = cluster.world;
  const endMs = kernel.nowMs + LIMIT_MS;
  const results = new Map<string, KeyReadBackResult>();
  let left = [...keys];
  for (const nextMs of [...PATIENCE_MS, undefined]) {
    const { run, found } = prepareReadBack(cluster.connectedClients, left);
    const failed = () => found.flatMap((each) => (each.found === undefined ? each.key : []));
    const needsPatience = () => nextMs !== undefined && withinReach([...failed(), ...run.retried]).length > 0;
    run.start();
    while (!run.done && kernel.nowMs < endMs) {
      const { succeeded } = run;
      kernel.runUntil(() => run.done, Math.min(endMs, kernel.nowMs + STALL_MS));
      if (run.succeeded === succeeded && needsPatience()) break;
    }
    for (const each of found) results.set(each.key, each);
    left = [...failed(), ...run.abandon()];
    if (nextMs === undefined || kernel.nowMs >= endMs || !needsPatience()) break;
    lengthenTimeouts(cluster, nextMs);
    // A circuit breaker that the shorter timeouts have opened refuses all reads, so its open period is waited out.
    const pauseMs = Math.max(0, ...circuitBreakersOf(cluster).map(({ openMs }) => openMs));
    if (pauseMs > 0) kernel.run(Math.min(endMs, kernel.nowMs + pauseMs));
  }
  const unread = left.filter((key) => !results.has(key));
  for (const key of unread) results.set(key, { key, found: undefined, error: 'timeout' });
  // Unreachable keys may have used up the time limit, so the reachable keys that are still unread get another try.
  const reachable = withinReach(unread);
  if (reachable.length > 0 && reachable.length < unread.length)
    for (const each of finalReadBack(cluster, reachable, withinReach)) results.set(each.key, each);
  return [...results.values()];
}

/**
 * Raises the timeouts of gateways and clients in place. A reload would clear a gateway's state, and so hide a bug in
 * it.
 */
function lengthenTimeouts(cluster: Cluster, answerMs: number): void {
  for (const { config } of [...cluster.gatewayViews.values()].flat()) {
    config.attemptTimeoutMs = Math.max(config.attemptTimeoutMs, answerMs);
    config.metadataTimeoutMs = Math.max(config.metadataTimeoutMs, answerMs);
  }
  for (const breaker of circuitBreakersOf(cluster)) {
    breaker.slowMs = Math.max(breaker.slowMs, answerMs);
    breaker.halfOpenMs = 0;
  }
  for (const { config } of cluster.clients) {
    config.metadataTimeoutMs = Math.max(config.metadataTimeoutMs, answerMs);
    config.gatewayTimeoutMs = Math.max(config.gatewayTimeoutMs, CALLER_FACTOR * answerMs);
    config.deadlineMs = Math.max(config.deadlineMs, CALLER_FACTOR * config.gatewayTimeoutMs);
  }
}

function circuitBreakersOf({ gatewayViews }: Cluster): CircuitBreakerConfig[] {
  return [...gatewayViews.values()].flat().flatMap(({ config }) => config.circuitBreaker ?? []);
}
