import type { Onset } from '../windows/onsets.ts';
import { RepeatedRequests } from '../windows/repeated-requests.ts';
import type { PlayedOnset } from '../windows/window.ts';

/** Ten seconds with 1,000 gets. The others take 10 ms, and the slow ones a second. */
export function playedOnset({ slow = 0, failed = 0 } = {}): PlayedOnset {
  const requests = new RepeatedRequests();
  for (let i = 0; i < 1_000; i++)
    requests.add('', { op: 'get', status: i < failed ? 'failed' : 'ok', latencyMs: i < failed + slow ? 1_000 : 10 });
  return {
    lengthMs: 10_000,
    requests,
    seconds: [requests],
    worstAvailability: 1 - failed / 500,
    worstP99Ms: 10 + slow,
    checks: [],
  };
}

export function onsetAt(atMs: number, played: PlayedOnset): Onset {
  return { atMs, faultsAtMs: [atMs], requestsPerS: 100, weight: 1, isCopying: false, played };
}
