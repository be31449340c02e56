import { once } from 'node:events';
import { createWriteStream } from 'node:fs';
import { mkdtemp, rm, stat } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { mixPair, toUnit } from '../hash.ts';
import { mapTrace } from '../key-space/map-trace.ts';
import { fitProfile } from '../profile/fit.ts';
import { describeTrace } from './describe-trace.ts';
import { readTrace } from './read-trace.ts';

/** Processor time and memory for reading one log, describing it, and fitting a profile to it. */
export interface LargeLogFigures {
  readonly requests: number;
  readonly keys: number;
  readonly bytes: number;
  readonly readSeconds: number;
  readonly describeSeconds: number;
  readonly profileSeconds: number;
  /** Time for the key map, with its own reading, over the time to read and describe. */
  readonly keyMapRatio: number;
  /** Peak memory of the process so far, including code. */
  readonly peakBytes: number;
}

const DAY_S = 86_400;
const WRITTEN_AT_ONCE = 1 << 20;

/** Generates a day's web log for each number of requests, and measures reading it. */
export async function largeLogs(
  sizes: readonly number[] = [1_000_000, 3_000_000, 10_000_000],
): Promise<LargeLogFigures[]> {
  const folder = await mkdtemp(join(tmpdir(), 'evenkeel-logs-'));
  try {
    const figures: LargeLogFigures[] = [];
    for (const requests of sizes) {
      const file = join(folder, `${requests}.log`);
      await writeLog(file, requests);
      figures.push(await measureLog(file));
      await rm(file);
    }
    return figures;
  } finally {
    await rm(folder, { recursive: true });
  }
}

/** Processor time of this process, which does not depend on the load of the machine. */
function cpuMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1_000;
}

async function measureLog(file: string): Promise<LargeLogFigures> {
  const beforeMs = cpuMs();
  await mapTrace(file);
  const startMs = cpuMs();
  const trace = await readTrace(file);
  const readMs = cpuMs();
  describeTrace(trace, 64);
  const describedMs = cpuMs();
  fitProfile(trace, { name: 'bench', source: '', licence: '' });
  const fittedMs = cpuMs();
  return {
    requests: trace.count,
    keys: trace.keys.length,
    bytes: (await stat(file)).size,
    readSeconds: (readMs - startMs) / 1_000,
    describeSeconds: (describedMs - readMs) / 1_000,
    profileSeconds: (fittedMs - describedMs) / 1_000,
    keyMapRatio: (startMs - beforeMs) / (describedMs - startMs),
    peakBytes: process.resourceUsage().maxRSS * 1_024,
  };
}

/** Every fifth request is for a new key, the others for known ones by a Zipf law; one line in a hundred is late. */
export async function writeLog(file: string, requests: number): Promise<void> {
  const out = createWriteStream(file);
  let text = '';
  for (let i = 0; i < requests; i++) {
    text += lineOf(i, requests);
    if (text.length < WRITTEN_AT_ONCE) continue;
    if (!out.write(text)) await once(out, 'drain');
    text = '';
  }
  out.end(text);
  await once(out, 'finish');
}

function lineOf(i: number, requests: number): string {
  const known = Math.floor(i / 5) + 1;
  const key = i % 5 === 0 ? known - 1 : Math.floor(Math.exp(toUnit(mixPair(i, 1)) * Math.log(known + 1))) - 1;
  const lateS = toUnit(mixPair(i, 2)) < 0.01 ? 2 : 0;
  const second = Math.max(0, Math.floor((i * DAY_S) / requests) - lateS);
  const client = mixPair(i, 3);
  const name = mixPair(key, 4);
  const address = `10.${client & 3}.${(client >>> 2) & 63}.${(client >>> 8) & 63}`;
  const stamp = [Math.floor(second / 3_600), Math.floor(second / 60) % 60, second % 60].map(twoDigits).join(':');
  const path = `/photos/2025/${name.toString(16)}-${key}.jpg`;
  return `${address} - - [01/Aug/2025:${stamp} +0000] "GET ${path} HTTP/1.1" 200 ${1_000 + (name % 200_000)}\n`;
}

function twoDigits(value: number): string {
  return String(value).padStart(2, '0');
}
