import { expect, it } from 'vitest';
import type { MetadataState } from '../state/state.ts';
import { Reservations } from './reservations.ts';
import type { TransferTable } from './transfer-table.ts';

it('reserves what a node lacks of each move and refill once, and what a plan adds', () => {
  const move = { kind: 'move', partition: 1, to: 'a' };
  const state = { moves: new Map([[1, move]]), partition: (number: number) => ({ lackedBytes: () => 10 * number }) };
  const transfers = { all: () => [move, { kind: 'refill', partition: 4, to: 'a' }] };
  const reservations = new Reservations(state as unknown as MetadataState, transfers as TransferTable);
  reservations.add('a', 3);
  expect([reservations.bytes('a'), reservations.bytes('b')]).toEqual([10 + 40 + 3, 0]);
});
