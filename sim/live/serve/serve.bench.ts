import { spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { type IncomingMessage, request } from 'node:http';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { finished, pipeline } from 'node:stream/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import { median, sum } from 'simple-statistics';
import { Bench } from 'tinybench';
import { HOME } from '../../installation.ts';
import { CREDENTIALS, signedRequest } from '../testdata/signed-request.ts';
import { freePorts } from './free-ports.ts';

/** Gets of a large object from `serve`. Needs Linux, for the processor time and memory of the nodes. */

const MEBIBYTES = 1_024;
const ROUNDS = 5;
const TICKS_PER_S = 100;

/** @param against - Another checkout, whose cluster is measured in turns with this one's. */
export async function largeGet(against?: string): Promise<string> {
  const clusters = [HOME, ...(against ? [against] : [])].map((checkout) => new ServedCluster(checkout));
  try {
    for (const cluster of clusters) await cluster.startAndFill();
    for (let round = 0; round < ROUNDS; round++) for (const cluster of clusters) await cluster.measureGet();
    return clusters.map((cluster) => cluster.describe()).join('\n');
  } finally {
    await Promise.all(clusters.map((cluster) => cluster.stop()));
  }
}

class ServedCluster {
  stop = async () => {};
  readonly #checkout: string;
  readonly #wallS: number[] = [];
  readonly #processorS: number[] = [];
  #port: number | undefined;
  #output = '';

  constructor(checkout: string) {
    this.#checkout = checkout;
  }

  async startAndFill(): Promise<void> {
    const folder = mkdtempSync(join(tmpdir(), 'evenkeel-bench-'));
    const [port, basePort, ...ports] = await freePorts(9);
    const nodes = (count: number) => ports.splice(0, count).map((port) => ({ port }));
    const file = { basePort, metadata: nodes(3), dataNodes: nodes(3), gateways: nodes(1), s3: { port } };
    writeFileSync(join(folder, 'cluster.json'), JSON.stringify(file));
    const words = [resolve(this.#checkout, 'sim/cli/start.mjs'), 'serve', 'cluster.json'];
    // The cluster secret is left to its default.
    const env = { ...CREDENTIALS, EVENKEEL_SECRET: '' };
    const child = spawn(process.execPath, words, { cwd: folder, env, stdio: ['ignore', 'pipe', 'inherit'] });
    const ended = once(child, 'close');
    this.#port = port;
    this.stop = async () => {
      child.kill();
      await ended;
      rmSync(folder, { recursive: true });
    };
    child.stdout.on('data', (text) => (this.#output += text));
    while (!this.#output.includes('ready; S3')) {
      if (child.exitCode !== null) throw new Error(`serve ended: ${this.#output}`);
      await sleep(100);
    }
    await this.#send('PUT', '/bench');
    await this.#send('PUT', '/bench/large', Array(MEBIBYTES).fill(randomBytes(1024 * 1024)));
  }

  async measureGet(): Promise<void> {
    const bench = new Bench({ iterations: 1, time: 0, warmup: false, throws: true });
    const before = this.#usedS();
    const [task] = await bench.add('get', () => this.#send('GET', '/bench/large'), { async: true }).run();
    this.#processorS.push(this.#usedS() - before);
    if (task?.result.state === 'completed') this.#wallS.push(task.result.latency.mean / 1_000);
  }

  describe(): string {
    const seconds = (all: number[]) => `${median(all).toFixed(2)} s (${all.map((each) => each.toFixed(1)).join(', ')})`;
    const peakKib = Math.max(...this.#ofNodes('status').map((text) => Number(/VmHWM:\s*(\d+)/.exec(text)?.[1])));
    return [
      `${this.#checkout}: get of ${MEBIBYTES} MiB`,
      `wall time: ${seconds(this.#wallS)}`,
      `processor time of all nodes: ${seconds(this.#processorS)}`,
      `peak memory of the largest node: ${(peakKib / 1_024).toFixed(0)} MiB`,
    ].join('\n  ');
  }

  async #send(method: string, path: string, body: readonly Buffer[] = []): Promise<void> {
    const outgoing = request(signedRequest(this.#port ?? 0, method, path.slice(1)));
    const answered = new Promise<IncomingMessage>((resolve, reject) =>
      outgoing.on('response', resolve).on('error', reject),
    );
    const [response] = await Promise.all([answered, pipeline(body, outgoing)]);
    if (response.statusCode !== 200) throw new Error(`${method} ${path}: status ${response.statusCode}`);
    await finished(response.resume());
  }

  /** User and system time are fields 14 and 15 of proc_pid_stat(5). */
  #usedS(): number {
    return sum(this.#ofNodes('stat').flatMap((text) => text.split(' ').slice(13, 15).map(Number))) / TICKS_PER_S;
  }

  #ofNodes(file: string): string[] {
    return Array.from(this.#output.matchAll(/, pid (\d+)/g), ([, pid]) => readFileSync(`/proc/${pid}/${file}`, 'utf8'));
  }
}
