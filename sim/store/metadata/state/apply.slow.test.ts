import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { itemAt } from '../../../base/collections.ts';
import { history, options } from '../testdata/random-commands.ts';
import { faultsInCopies, faultsInPartition, faultsInReferences } from '../testdata/state-audit.ts';
import { MetadataMachine } from './apply.ts';
import type { Command } from './commands.ts';
import type { Partition } from './partition.ts';

function replay(commands: readonly Command[], machine = new MetadataMachine(options), done = 0): MetadataMachine {
  commands.slice(done).forEach((one, index) => {
    machine.apply(done + index + 1, one);
  });
  return machine;
}

function textOf(machine: MetadataMachine): readonly string[] {
  return [...machine.snapshot()];
}

const runs = { seed: 1, numRuns: 120 };

describe('the state machine', () => {
  it('comes to the same state from the log as it was written to disk', async () => {
    await fc.assert(
      fc.property(history, (commands) => {
        const read: Command[] = commands.map((one) => JSON.parse(JSON.stringify(one)));
        expect(textOf(replay(read))).toEqual(textOf(replay(commands)));
      }),
      runs,
    );
  });

  it('comes to the same state and the same answers from a snapshot and the rest of the log', async () => {
    await fc.assert(
      fc.property(history, fc.nat(), (commands, cut) => {
        const done = cut % (commands.length + 1);
        const whole = replay(commands.slice(0, done));
        const restored = new MetadataMachine(options);
        restored.restore(textOf(whole));
        expect(restored.state.map).toEqual(whole.state.map);
        commands.slice(done).forEach((one, index) => {
          expect(restored.apply(done + index + 1, one)).toEqual(whole.apply(done + index + 1, one));
        });
        expect(textOf(restored)).toEqual(textOf(whole));
        expect(restored.state.map).toEqual(whole.state.map);
      }),
      runs,
    );
  });

  it('keeps its invariants under any commands', async () => {
    await fc.assert(
      fc.property(history, (commands) => {
        const machine = new MetadataMachine(options);
        const { state } = machine;
        let generation = 0;
        commands.forEach((one, index) => {
          const before = state.map;
          const result = machine.apply(index + 1, one);
          const wrong = state.created
            ? [...state.partitions.flatMap(faultsInPartition), ...faultsInReferences(state), ...faultsInCopies(state)]
            : [];
          if (state.map.epoch - before.epoch !== (state.map === before ? 0 : 1)) wrong.push(`epoch ${state.map.epoch}`);
          if (result.kind === 'object.committed' && result.generation === index + 1) {
            if (result.generation <= generation) wrong.push(`generation ${result.generation} after ${generation}`);
            generation = result.generation;
          }
          const moving = [...state.moves.values()].map((move) => move.partition);
          if (new Set(moving).size !== moving.length) wrong.push(`two moves in one of ${moving.join(', ')}`);
          for (const { number, joining } of state.partitions) {
            if (joining.length !== (moving.includes(number) ? 1 : 0)) wrong.push(`${joining.length} join ${number}`);
          }
          // One comparison a step, for expectations are slow.
          if (wrong.length > 0) expect.fail(`after ${JSON.stringify(one)}: ${wrong.join('; ')}`);
        });
      }),
      runs,
    );
  });

  it('never has fewer good copies because replicas change hands', async () => {
    await fc.assert(
      fc.property(history, (commands) => {
        const machine = new MetadataMachine(options);
        commands.forEach((one, index) => {
          const before = machine.state.partitions.map(copies);
          machine.apply(index + 1, one);
          if (one.kind !== 'moves.change') return;
          machine.state.partitions.forEach((partition, number) => {
            for (const [id, count] of copies(partition)) {
              const kept = before[number]?.get(id) ?? 0;
              // A drop gives up a surplus copy only while every owner has the block.
              if (count < Math.min(kept, partition.replicas.length))
                expect.fail(`${id}: ${count} copies of ${kept} are left`);
            }
          });
        });
      }),
      { seed: 1, numRuns: 400 },
    );
  });

  it('changes widths only towards N, and a quorum only at N', async () => {
    const seen = { copies: 0, trims: 0 };
    await fc.assert(
      fc.property(history, (commands) => {
        const machine = replay(commands.slice(0, 5));
        const { state } = machine;
        commands.slice(5).forEach((one, index) => {
          const before = state.partitions.map((each) => ({
            width: each.replicas.length,
            quorum: state.quorumIn(each),
          }));
          machine.apply(index + 6, one);
          for (const partition of state.partitions) {
            const { number, replicas } = partition;
            const { width, quorum } = itemAt(before, number);
            if (state.quorumIn(partition) !== quorum) expect(replicas).toHaveLength(state.replication);
            if (replicas.length > width) {
              seen.copies += 1;
              expect(replicas.length).toBeLessThanOrEqual(state.replication);
            } else if (replicas.length < width) {
              seen.trims += 1;
              const isFit = (node: string) =>
                state.nodes.isUp(node) && partition.needs(node, state.timeMs).length === 0;
              expect(replicas.filter(isFit)).toHaveLength(state.replication);
            }
          }
        });
      }),
      { seed: 1, numRuns: 400 },
    );
    expect(Math.min(seen.copies, seen.trims)).toBeGreaterThan(10);
  });

  it('answers a repeated token as at first, and refuses it after tokenRevisions', async () => {
    const machine = replay(await history0());
    const commit: Command = {
      kind: 'object.commit',
      atMs: 1,
      key: 'k',
      sizeBytes: 0,
      blocks: [],
      acked: [],
      condition: { kind: 'none' },
      token: 'w.9.1',
    };
    const first = machine.apply(6, commit);
    expect(machine.apply(7, commit)).toEqual(first);
    for (let i = 0; i < 12; i++) machine.apply(8 + i, { ...commit, token: `other.1.${i}` });
    expect(machine.apply(20, commit)).toMatchObject({
      kind: 'object.conflict',
      detail: expect.stringMatching(/^token: found w\.9\.1/),
    });
    expect(machine.state.objects.get('k')?.generation).toBe(19);
  });

  it('keeps a tombstone until its blocks are gone and it is old enough', async () => {
    const machine = replay(await history0());
    const block = { id: 'b', partition: 0, sizeBytes: 1, checksum: 1 };
    const { objects } = machine.state;
    machine.apply(6, {
      kind: 'object.commit',
      atMs: 1,
      key: 'k',
      sizeBytes: 1,
      blocks: [block],
      acked: [['n1']],
      condition: { kind: 'none' },
      token: 't',
    });
    machine.apply(7, { kind: 'object.delete', atMs: 2, key: 'k', condition: { kind: 'none' }, token: 'u' });
    machine.apply(8, { kind: 'garbage.collected', atMs: 50, blocks: [] });
    expect(objects.tombstones.size).toBe(1);
    machine.apply(9, { kind: 'garbage.collected', atMs: 50, blocks: [{ id: 'b', partition: 0 }] });
    expect(objects.tombstones.size).toBe(0);
  });
});

async function history0(): Promise<readonly Command[]> {
  const [commands = []] = await fc.sample(history, { seed: 1, numRuns: 1 });
  return commands.slice(0, 5);
}

/** By block: holders that have it. */
function copies(partition: Partition): Map<string, number> {
  const holders = partition.holders();
  return new Map(
    [...partition.blocks.keys()].map((id) => [id, holders.filter((node) => !partition.lacks(node, id)).length]),
  );
}
