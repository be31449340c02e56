import { Kernel } from '../../../simulator/kernel/kernel.ts';

/** Backends with a first-in, first-out queue behind round robin. The second one may be slow from 15 to 27 s. */
interface Mock {
  readonly perS?: number;
  readonly seconds?: number;
  readonly slots?: number;
  /** The backends in one round, from 0. */
  readonly round?: readonly number[];
  readonly slowFactor?: number;
  /** Whether it answers 500 at once instead. */
  readonly fails?: boolean;
  /** Service takes this, and an exponential time that brings the mean to 100 ms. */
  readonly floorMs?: number;
  readonly seed?: number;
}

const START_MS = Date.UTC(2026, 2, 14, 9);

/** The log that nginx would write. */
export function mockLog(mock: Mock = {}): string {
  const { perS = 50, seconds = 45, slots = 2, round = [0, 1, 2, 3], slowFactor = 1, floorMs = 60, seed = 1 } = mock;
  const random = new Kernel(String(seed)).stream('mock');
  const free = round.map(() => new Array<number>(slots).fill(0));
  const lines: [endMs: number, text: string][] = [];
  for (let atMs = 0; atMs < seconds * 1_000; atMs += random.exponential(1_000 / perS)) {
    const backend = round[lines.length % round.length] ?? 0;
    const ends = free[backend]?.sort((a, b) => a - b) ?? [];
    const startMs = Math.max(atMs, ends[0] ?? 0);
    const isStruck = backend === 1 && startMs >= 15_000 && startMs < 27_000;
    const status = isStruck && mock.fails ? 500 : 200;
    const serviceMs = (floorMs + random.exponential(100 - floorMs)) * (isStruck ? slowFactor : 1);
    ends[0] = startMs + (status === 200 ? serviceMs : 1);
    const endMs = START_MS + Math.round(ends[0]);
    const took = ((Math.round(ends[0]) - Math.round(atMs)) / 1_000).toFixed(3);
    const time = `[14/Mar/2026:${new Date(endMs).toISOString().slice(11, 19)} +0000]`;
    const upstream = `ua="10.0.0.${backend + 1}:80" us="${status}" ut="${took}" msec=${(endMs / 1_000).toFixed(3)}`;
    const request = `"GET /item/${random.below(200)} HTTP/1.1" ${status} 512 "-" "-"`;
    lines.push([endMs, `192.0.2.1 - - ${time} ${request} rt=${took} ${upstream}\n`]);
  }
  return lines.sort(([a], [b]) => a - b).map(([, text]) => text).join('');
}
