import { randomBytes } from 'node:crypto';
import { Bench } from 'tinybench';
import { codeOf } from '../../algorithms/codes/code.ts';
import { atOnce } from './stepwise.ts';
import { decode, encode, restore } from './stripe.ts';

/** The size of the S3 endpoint's blocks. */
const BLOCK_BYTES = 1024 * 1024;

function processorMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1_000;
}

/** Megabytes of a block's data per second of processor time at 8+3, by task. */
export function runStripeBench(): readonly (readonly [task: string, megabytesPerS: number])[] {
  const code = codeOf(8, 3);
  const body = { sizeBytes: BLOCK_BYTES, bytes: randomBytes(BLOCK_BYTES) };
  const block = { id: 'b', partition: 0, sizeBytes: BLOCK_BYTES, checksum: 0 };
  const whole = { startBytes: 0, lengthBytes: BLOCK_BYTES };
  const { stripe, shards } = atOnce(encode(code, body));
  const survivors = new Map(shards.map(({ bytes }, position) => [position, bytes] as const).slice(code.parityShards));
  return new Bench({ time: 500, now: processorMs, throws: true })
    .add('encode, with checksums', () => atOnce(encode(code, body)))
    .add('decode without three data shards', () => atOnce(decode(block, stripe, survivors, whole)))
    .add('rebuild one shard', () => atOnce(restore(stripe, survivors, [0])))
    .runSync()
    .map(({ name, result }) => [name, 'latency' in result ? BLOCK_BYTES / 1_000 / result.latency.mean : Number.NaN]);
}
