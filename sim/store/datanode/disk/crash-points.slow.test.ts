import assert from 'node:assert/strict';
import { expect, it } from 'vitest';
import { dataNodeConfigSchema } from '../config.ts';
import { type CrashSubject, searchCrashPoints } from '../testdata/crash-points.ts';
import { testBlock } from '../testdata/test-block.ts';
import { ClusterMark } from './cluster-mark.ts';
import { Compactor } from './compactor.ts';
import type { BlockLog } from './log.ts';
import { LogWrite } from './log-write.ts';
import { getU32, RECORD_MAGIC, verifiedBody } from './record-format.ts';
import { type OpenedDisk, StartUp } from './start-up.ts';
import { UpkeepPace } from './upkeep-pace.ts';

const config = dataNodeConfigSchema.parse({ zone: 'z', rack: 'r', host: 'h', metadata: ['m'] });
const UNPACED = { bytesPerSecond: 1e12, maxDelayMs: 0, yieldAboveInFlight: 1 };
const PARTITION = 7;
const ABSENT = 0;

/** The writes of a word are open at once. A small letter puts that block, a capital deletes it. */
const WORKLOAD = 'abc d Ae bf D a gE F Ah C Gb c H';

const blockOf = (id: string, generation: number) => testBlock(id, 40 + generation);

class Write extends LogWrite {
  protected readonly onStored: () => void;

  constructor(onStored: () => void) {
    super();
    this.onStored = onStored;
  }

  protected onNoSpace() {}
  protected undo() {}
}

/** `allowed`: for each block its acknowledged generation, and that of an open write. */
const segments: CrashSubject<BlockLog, { cluster: string; writes: number; allowed: Record<string, number[]> }> = {
  promised: { cluster: '', writes: 0, allowed: {} },
  recordEnds: (bytes) => [...bytes.keys()].filter((at) => getU32(bytes, at) === RECORD_MAGIC),

  *recover(host, promised) {
    let disk = undefined as OpenedDisk | undefined;
    new StartUp(host, { ...config, segmentBytes: 240 }, (opened) => (disk = opened)).start();
    yield () => disk !== undefined;
    assert(disk);
    const { log, health, cluster } = disk;
    assert.equal(cluster, promised.cluster || cluster, 'the name of the cluster is lost');
    assert.equal(health.errors, 0, 'a crash counts as damage');
    for (const [id, allowed] of Object.entries(promised.allowed)) {
      const entry = log.index.get(PARTITION, id);
      const generation = entry?.generation ?? ABSENT;
      assert(allowed.includes(generation), `${id} has generation ${generation}, not one of ${allowed}`);
      // The node reports what it has found to metadata.
      promised.allowed[id] = [generation];
      if (entry === undefined) continue;
      let body: Uint8Array | undefined;
      log.read(
        entry,
        { onDisk: (_, read) => (body = read.ok ? read.bytes && verifiedBody(read.bytes, entry) : body) },
        0,
      );
      yield () => body !== undefined && Buffer.compare(body, blockOf(id, generation).bytes) === 0;
    }
    new Compactor(log, health, new UpkeepPace(host, { inFlight: 0 }, UNPACED)).start();
    new ClusterMark(host, cluster).persist('cluster-1', () => (promised.cluster = 'cluster-1'));
    yield () => promised.cluster !== '';
    return log;
  },

  *work(log, promised) {
    const { allowed } = promised;
    for (const word of WORKLOAD.split(' ')) {
      for (const letter of word) {
        const id = letter.toLowerCase();
        const generation = letter === id ? ++promised.writes : ABSENT;
        allowed[id] = [...(allowed[id] ?? [ABSENT]), generation];
        const write = new Write(() => (allowed[id] = [generation]));
        const { ref, bytes } = blockOf(id, generation);
        if (generation === ABSENT) log.remove([log.index.get(PARTITION, id) ?? assert.fail(id)], write);
        else log.put(ref, generation, bytes, write);
      }
      yield () => Object.values(allowed).every(({ length }) => length === 1);
    }
    yield () => log.compactor?.running === undefined;
  },
};

it('a data node keeps its blocks and deletes through a crash at any disk operation, and a second one after it', () => {
  const states = searchCrashPoints(segments);
  // Compaction has removed the first segments.
  expect(states.join()).toMatch(/segment-1\b/);
  expect(states.at(-1)).not.toMatch(/segment-[12]\b/);
});
