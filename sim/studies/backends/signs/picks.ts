import { mean, min, quantile, sum } from 'simple-statistics';
import type { Visit } from '../fit/visits.ts';
import { type ByBackend, openRequestCounter, shareOf } from './measures.ts';

/** How the proxy picked its backends, as far as their order in the log shows. */
export type PickPattern =
  /** At low load, least-connections also picks backends in rotation. */
  | { readonly kind: 'rotation'; readonly mayBeLeastOpen: boolean }
  | { readonly kind: 'rotations'; readonly drift: number }
  | { readonly kind: 'by-client'; readonly share: number }
  | { readonly kind: 'by-url' | 'least-open' | 'irregular' };

const MIN_SAMPLES = 50;
/**
 * Repeated URLs or clients count as pinned to a backend if they return to it this far between chance (0) and always
 * (1).
 */
const MIN_AFFINITY = 0.5;
const MIN_LEAST_OPEN_SHARE = 0.93;
/** Each backend's picks are counted in windows of about this many requests. */
const WINDOW = 40;
const MAX_STRICT_DRIFT = 0.5;
const MAX_DRIFT_GROWTH = 4.5;
/**
 * If time stamps can misplace a request by more positions than this, the log does not show which requests were open at
 * a pick.
 */
const MAX_BLUR = 0.5;

/**
 * Classifies the order in which the proxy picked its backends.
 *
 * @param blur - By how many positions a request may be out of order, since the log's times are inexact.
 */
export function classifyPicks(backends: ByBackend, blur: number): PickPattern {
  const turns = backends.flatMap((visits, backend) => visits.map((visit) => ({ visit, backend })));
  turns.sort((a, b) => a.visit.atMs - b.visit.atMs);
  const order = turns.map(({ backend }) => backend);
  const count = backends.length;
  // Many window sizes are tried, so that one of them holds whole rounds of round robin, whatever the weights are.
  const sizes = Array.from({ length: Math.max(21, count) }, (_, i) => Math.max(WINDOW, 4 * count) + i);
  const near = min(sizes.map((size) => pickCountDrift(order, count, size, 0.5)));
  const leastOpen = blur < MAX_BLUR ? leastOpenShare(backends) : undefined;
  const size = Math.floor(order.length / 10);
  const far = pickCountDrift(order, count, size, 0.3);
  const chance = sum(backends.map(({ length }) => (length * length) / (order.length * order.length)));
  const byChance = (2 * size * (1 - chance)) / count;
  // Under round robin, counts are off by less than one round however long the window is. Under other policies they keep
  // drifting.
  const isBounded = far < Math.min(MAX_DRIFT_GROWTH * near, byChance / 3);
  if (near <= MAX_STRICT_DRIFT + (far < byChance / 3 ? (1.25 * blur) / count : 0))
    return { kind: 'rotation', mayBeLeastOpen: (leastOpen ?? 1) > 0.7 };
  const visits = turns.map(({ visit }) => visit);
  const byUrl = affinityShare(visits, 'target');
  const byClient = affinityShare(visits, 'client');
  if (Math.max(byUrl, byClient) >= chance + MIN_AFFINITY * (1 - chance))
    return byUrl >= byClient ? { kind: 'by-url' } : { kind: 'by-client', share: byClient };
  if ((leastOpen ?? 0) >= MIN_LEAST_OPEN_SHARE) return { kind: 'least-open' };
  return isBounded ? { kind: 'rotations', drift: Math.sqrt(near) } : { kind: 'irregular' };
}

/** The squared change of the backends' pick counts from one window to the next. Taking a quantile ignores outages. */
function pickCountDrift(order: readonly number[], backends: number, size: number, share: number): number {
  const windows = Array.from({ length: Math.floor(order.length / size) }, (_, i) => {
    const counts = new Array<number>(backends).fill(0);
    for (const backend of order.slice(i * size, (i + 1) * size)) counts[backend] = (counts[backend] ?? 0) + 1;
    return counts;
  });
  const changes = windows.slice(1).map((counts, i) => {
    const steps = counts.map((count, backend) => count - (windows[i]?.[backend] ?? 0));
    return mean(steps.map((step) => step * step));
  });
  return changes.length === 0 ? Infinity : quantile(changes, share);
}

/**
 * The share of picks that went to a least busy backend, among the picks at which at least half of the backends were
 * busier.
 */
function leastOpenShare(backends: ByBackend): number | undefined {
  const counters = backends.map(openRequestCounter);
  const picks = backends.flatMap((visits, own) =>
    visits.flatMap(({ atMs }) => {
      const open = counters.map((at) => at(atMs));
      const least = min(open);
      return shareOf(open, (count) => count > least) >= 0.5 ? open[own] === least : [];
    }),
  );
  return picks.length < MIN_SAMPLES ? undefined : shareOf(picks, Boolean);
}

/** The share of a URL's or a client's requests that went to the same backend as its previous request. */
function affinityShare(visits: readonly Visit[], key: 'target' | 'client'): number {
  const last = new Map<string | number, string>();
  const repeats = visits.flatMap(({ request, backend }) => {
    const before = last.get(request[key]);
    last.set(request[key], backend);
    return before === undefined ? [] : before === backend;
  });
  return repeats.length < MIN_SAMPLES || last.size < 2 ? 0 : shareOf(repeats, Boolean);
}
