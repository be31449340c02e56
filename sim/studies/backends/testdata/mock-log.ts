import { Kernel } from '../../../simulator/kernel/kernel.ts';

/** Backends with a first-in, first-out queue behind round robin. The second one may be slow from 15 to 27 s. */
export interface Mock {
  readonly perS?: number;
  readonly seconds?: number;
  readonly slots?: number;
  /** The order of the backends in one round of round robin, numbered from 0. */
  readonly round?: readonly number[];
  readonly slowFactor?: number;
  /** True if the troubled backend answers 500 at once instead of being slow. */
  readonly fails?: boolean;
  /** The minimum service time. An exponentially distributed time is added, which brings the mean to 100 ms. */
  readonly floorMs?: number;
  readonly seed?: number;
  /** The second at which the troubled backend's 12 s of trouble begin; 15 by default. */
  readonly slowAtS?: number;
  /** Whether all backends share one set of slots. */
  readonly isShared?: boolean;
  /**
   * With this many requests open, a backend answers 503, or drops the connection so that the client retries after a
   * second.
   */
  readonly limit?: { readonly open: number; readonly beyond: 'refuse' | 'drop' };
  /** Changes a request. `chance` gives numbers from 0 to 1. */
  readonly alter?: (request: MockRequest, chance: () => number) => Partial<MockRequest> | false;
}

interface MockRequest {
  readonly atMs: number;
  readonly backend: number;
  readonly path: string;
  readonly client: number;
  readonly serviceMs: number;
  readonly status?: number;
  readonly bytes?: number;
  /** True if the request occupies no service slot. */
  readonly isIdle?: boolean;
}

const START_MS = Date.UTC(2026, 2, 14, 9);

/** The access log that nginx would write for these mock backends. */
export function mockLog(mock: Mock = {}): string {
  const { perS = 50, seconds = 45, slots = 2, round = [0, 1, 2, 3], slowFactor = 1, floorMs = 60, seed = 1 } = mock;
  const random = new Kernel(String(seed)).stream('mock');
  const slowFromMs = 1_000 * (mock.slowAtS ?? 15);
  const free = round.map(() => new Array<number>(slots).fill(0));
  const openUntil: number[][] = [];
  const lines: [endMs: number, text: string][] = [];
  for (let atMs = 0; atMs < seconds * 1_000; atMs += random.exponential(1_000 / perS)) {
    const plain = {
      atMs,
      backend: round[lines.length % round.length] ?? 0,
      client: 1,
      serviceMs: floorMs + random.exponential(100 - floorMs),
      path: `/item/${random.below(200)}`,
    };
    const request: MockRequest = { ...plain, ...mock.alter?.(plain, () => random.next()) };
    const open = (openUntil[request.backend] ?? []).filter((endMs) => endMs > atMs);
    openUntil[request.backend] = open;
    if (mock.limit !== undefined && open.length >= mock.limit.open) {
      const isRefused = mock.limit.beyond === 'refuse';
      const endMs = Math.round(atMs + (isRefused ? 1 : 1_000 + request.serviceMs));
      lines.push([endMs, lineOf({ ...request, status: isRefused ? 503 : 200 }, endMs)]);
      continue;
    }
    const ends = request.isIdle ? [] : (free[mock.isShared ? 0 : request.backend]?.sort((a, b) => a - b) ?? []);
    const startMs = Math.max(atMs, ends[0] ?? 0);
    const isAffected = request.backend === 1 && startMs >= slowFromMs && startMs < slowFromMs + 12_000;
    const fails = isAffected && mock.fails;
    ends[0] = startMs + (fails ? 1 : request.serviceMs * (isAffected ? slowFactor : 1));
    open.push(ends[0]);
    lines.push([Math.round(ends[0]), lineOf(fails ? { ...request, status: 500 } : request, Math.round(ends[0]))]);
  }
  return lines
    .sort(([a], [b]) => a - b)
    .map(([, text]) => text)
    .join('');
}

function lineOf({ atMs, backend, path, client, status = 200, bytes = 512 }: MockRequest, doneMs: number): string {
  const endMs = START_MS + doneMs;
  const took = ((doneMs - Math.round(atMs)) / 1_000).toFixed(3);
  const iso = new Date(endMs).toISOString();
  const time = `[${iso.slice(8, 10)}/Mar/2026:${iso.slice(11, 19)} +0000]`;
  const upstream = `ua="10.0.0.${backend + 1}:80" us="${status}" ut="${took}" msec=${(endMs / 1_000).toFixed(3)}`;
  return `192.0.2.${client} - - ${time} "GET ${path} HTTP/1.1" ${status} ${bytes} "-" "-" rt=${took} ${upstream}\n`;
}
