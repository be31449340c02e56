import { describe, expect, it } from 'vitest';
import { map, NODES, stage } from '../testdata/recorder-stage.ts';

describe('moves and repairs', () => {
  it('keeps the ledger of moves, bytes by cause, and whether they helped', () => {
    const { gauges, at, finish } = stage();
    gauges.now.set('data-0', { usedBytes: 400 });
    for (const id of NODES.slice(1)) gauges.now.set(id, { usedBytes: 200 });
    const move = { transferId: 1, cause: 'load', partition: 2, from: 'data-0', to: 'data-1' } as const;
    at(1_500, 'metadata-0', { kind: 'move-started', ...move, blocks: 3, why: 'data-0 is full' });
    at(2_100, 'data-1', { kind: 'copied', id: 'b', ...move, sizeBytes: 100 });
    at(3_100, 'data-1', { kind: 'copied', id: 'b', ...move, sizeBytes: 50 });
    gauges.now.set('data-0', { usedBytes: 250 });
    gauges.now.set('data-1', { usedBytes: 350 });
    at(3_200, 'metadata-0', { kind: 'move-ended', transferId: 1, outcome: 'done', bytes: 150, blocks: 3, why: '' });
    at(4_000, 'metadata-0', {
      kind: 'move-started',
      ...move,
      transferId: 2,
      cause: 'join',
      blocks: 1,
      why: 'new node',
    });
    at(4_500, 'data-1', { kind: 'copied', id: 'b', ...move, transferId: 2, cause: 'join', sizeBytes: 60 });
    const { ledger, figures } = finish({ leastBytes: 50 });
    expect(ledger.entries).toMatchObject([
      { cause: 'load', bytes: 150, startMs: 1_500, endMs: 3_200, outcome: 'done', helped: { before: 1.6, after: 1.4 } },
      { cause: 'join', bytes: 60, endMs: null, outcome: 'open', helped: null },
    ]);
    expect(ledger.movedBytes['load']?.slice(0, 5)).toEqual([0, 0, 100, 50, 0]);
    expect(Object.keys(ledger.movedBytes)).toEqual(['join', 'load']);
    expect(figures['bytesMoved']?.value).toBe(210);
    expect(figures['bytesMovedWithoutFault']?.value).toBe(210);
  });

  it('judges a move by the map that follows it, though the source has freed nothing yet', () => {
    const { gauges, at, finish } = stage();
    Object.assign(gauges, { partitionBytes: () => 100 });
    gauges.now.set('data-0', { usedBytes: 200 });
    const owners = (second: string) => [['data-0'], [second], ['data-2'], ['data-3']];
    const move = { transferId: 1, blocks: 1, why: '' };
    at(0, '', map(1, owners('data-0')));
    at(1_500, '', { kind: 'move-started', ...move, cause: 'load', partition: 1, from: 'data-0', to: 'data-1' });
    at(1_600, '', { kind: 'move-ended', ...move, outcome: 'done', bytes: 100 });
    at(1_600, '', map(2, owners('data-1')));
    at(1_700, '', map(3, owners('data-2')));
    expect(finish().ledger.entries[0]?.helped).toEqual({ before: 2, after: 1 });
  });

  it('adds up who sent how much to whom, and what came back to a node that had given it up', () => {
    const { at, finish } = stage();
    const copy = (atMs: number, partition: number, from: string, to: string, cause: 'load' | 'repair') =>
      at(atMs, to, { kind: 'copied', id: 'b', transferId: atMs, cause, partition, from, sizeBytes: 100 });
    at(0, 'metadata-0', map(1, [['data-0', 'data-1'], ['data-2']]));
    copy(2_000, 0, 'data-0', 'data-3', 'load');
    at(2_100, 'metadata-0', map(2, [['data-3', 'data-1'], ['data-2']]));
    at(2_200, 'metadata-1', map(1, [['data-0', 'data-1'], ['data-2']]));
    copy(3_000, 0, 'data-1', 'data-0', 'load');
    copy(3_100, 1, 'data-2', 'data-0', 'load');
    copy(3_200, 1, 'data-2', 'data-0', 'load');
    copy(3_300, 1, 'data-2', 'data-0', 'repair');
    const { ledger } = finish();
    expect(ledger.flows.map(({ cause, from, to, bytes }) => `${cause} ${from} ${to} ${bytes}`)).toEqual([
      'load data-2 data-0 200',
      'load data-0 data-3 100',
      'load data-1 data-0 100',
      'repair data-2 data-0 100',
    ]);
    expect(ledger.movedBackBytes).toBe(100);
    expect(ledger.toAndFroBytes).toBe(100);
  });

  it('counts a copy that only served reads for a while as having gone to and fro', () => {
    const { at, finish } = stage();
    const entry = (epoch: number, readers: string[]) => map(epoch, [['data-0', 'data-1']], readers);
    const copied = {
      kind: 'copied',
      id: 'b',
      transferId: 1,
      cause: 'heat',
      partition: 0,
      from: 'data-0',
      sizeBytes: 100,
    } as const;
    at(0, 'metadata-0', entry(1, []));
    at(2_000, 'data-2', copied);
    at(2_100, 'metadata-0', entry(2, ['data-2']));
    at(2_500, 'data-3', { ...copied, transferId: 2 });
    at(2_600, 'metadata-0', entry(3, ['data-2', 'data-3']));
    at(3_000, 'metadata-0', entry(4, ['data-2']));
    expect(finish().ledger.toAndFroBytes).toBe(100);
  });
});
