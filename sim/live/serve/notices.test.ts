import { expect, it } from 'vitest';
import { Notices } from './notices.ts';

it('counts moves, and logs the reason for the first', () => {
  const lines: string[] = [];
  const notices = new Notices((line) => lines.push(line));
  const move = { kind: 'move-started', transferId: 1, cause: 'repair', from: 'a', to: 'b', blocks: 2 } as const;
  for (const partition of [4, 5]) notices.onEvent({ ...move, partition, why: 'b lacks 2 blocks' });
  notices.flush();
  expect(lines).toEqual(['moves started (repair): 2 (first for partition 4: b lacks 2 blocks)']);
});

it('counts the copies that it adopts or drops', () => {
  const lines: string[] = [];
  const notices = new Notices((line) => lines.push(line));
  const decision = { kind: 'decision', by: 'inventory', partition: 1, subject: 's', why: 'w', rejected: [] } as const;
  for (const chose of ['adopt', 'drop', 'drop']) notices.onEvent({ ...decision, chose });
  notices.flush();
  expect(lines).toEqual(['inventory (adopt): 1 (s: w), inventory (drop): 2 (first for s: w)']);
});

it('leaves out decisions about one partition, and a rebalancer at rest, however they are worded', () => {
  const lines: string[] = [];
  const notices = new Notices((line) => lines.push(line));
  const decision = { kind: 'decision', by: 'rebalance', subject: 's', chose: 'c', why: 'w', rejected: [] } as const;
  for (const facts of [{ partition: 0 }, { isAtRest: true }, {}] as const) notices.onEvent({ ...decision, ...facts });
  expect(lines).toEqual(['rebalance (s): c; w']);
});
