import { describe, expect, it } from 'vitest';
import type { WhatIfQuestion } from '../question.ts';
import { ask } from '../testdata/ask-listing.ts';
import { headlineAndReason } from '../words/headline.ts';
import { describeListedState } from '../words/listed-state.ts';

const TB = 1e12;

interface Report {
  /** The used TB of the nodes that stay, leave and are dead. Each has 10 TB, and 10,000 blocks for each used TB. */
  readonly staying: readonly number[];
  readonly leaving?: readonly number[];
  readonly dead?: readonly number[];
  readonly short: number;
  readonly last?: number;
  readonly hasBlockCounts?: boolean;
}

function report({ staying, leaving = [], dead = [], short, last, hasBlockCounts = true }: Report): string {
  const nodes = (prefix: string, used: readonly number[], status = 'Normal') =>
    used.flatMap((tb, i) => [
      `Name: ${prefix}${i}:9866`,
      `Decommission Status : ${status}`,
      `Configured Capacity: ${10 * TB}`,
      `DFS Used: ${Math.round(tb * TB)}`,
      ...(hasBlockCounts ? [`Num of Blocks: ${prefix === 'dead' ? 0 : Math.round(10_000 * tb)}`] : []),
    ]);
  return [
    `Configured Capacity: 1\nUnder replicated blocks: ${short}`,
    ...(last === undefined ? [] : [`Low redundancy blocks with highest priority to recover: ${last}`]),
    ...nodes('stays', staying),
    ...nodes('leaves', leaving, 'Decommission in progress'),
    `Dead datanodes (${dead.length}):`,
    ...nodes('dead', dead),
  ].join('\n');
}

async function outcomeOf(listing: Report, question: Partial<WhatIfQuestion> = {}) {
  const { fits, bytesToMove } = await ask(report(listing), question);
  return [fits, Number((bytesToMove / TB).toFixed(1))];
}

describe('dead nodes', () => {
  const twoDead = { staying: [6.2, 6.2, 6.2, 6.2], dead: [6.2, 6.2], short: 100_000 };

  it('leave a block of the highest priority two copies short', async () => {
    expect(await outcomeOf({ ...twoDead, last: 24_000 })).toEqual([false, 12.4]);
  });

  it('leave it one short if only one node is away, or there are only two copies', async () => {
    expect(await outcomeOf({ ...twoDead, dead: [6.2], short: 62_000, last: 9_000 })).toEqual([true, 6.2]);
    expect(await outcomeOf({ ...twoDead, last: 100_000 }, { code: '2' })).toEqual([true, 10]);
  });

  it('leave the fit open without that counter, but only if it matters', async () => {
    const open = await ask(report(twoDead));
    expect(open).toMatchObject({ fits: null, undecided: [{ about: 'counters', leastPercent: expect.closeTo(87, 0) }] });
    expect(headlineAndReason(open, { cluster: '' }).headline).toBe('The listing cannot tell whether the data fits');
    expect(await outcomeOf({ ...twoDead, short: 20_000 })).toEqual([true, 4]);
    expect(await outcomeOf({ ...twoDead, staying: [7, 7, 7, 7] })).toEqual([false, 12.4]);
  });

  it('lack no more than they held, if blocks are of unknown size', async () => {
    const listing = { staying: Array(7).fill(6), dead: [6], short: 900_000, hasBlockCounts: false };
    expect(await outcomeOf(listing)).toEqual([true, 6]);
    expect(await outcomeOf({ ...listing, staying: Array(7).fill(8.5) })).toEqual([null, 6]);
  });
});

describe('leaving nodes', () => {
  const draining = { staying: Array(6).fill(7.9), leaving: [6, 6] };

  it('move only what is still counted', async () => {
    expect(await outcomeOf({ ...draining, short: 3_000, last: 1_000 })).toEqual([true, 0.4]);
  });

  it('have just begun if nothing is counted', async () => {
    expect(await outcomeOf({ ...draining, short: 0, last: 0 })).toEqual([false, 12]);
  });

  it('may hold every copy of a block', async () => {
    const listing = { staying: Array(4).fill(3.15), leaving: Array(8).fill(3.15), short: 123_700, last: 96_200 };
    expect(await outcomeOf(listing)).toEqual([null, 25.2]);
  });

  it('may hold several shards of a group that still has one to spare', async () => {
    const listing = { staying: Array(10).fill(8), leaving: [8, 8], short: 101_800, last: 0 };
    expect(await outcomeOf(listing, { code: '6+3', limit: 0.93 })).toEqual([null, 16]);
  });

  it('say how far the counters put them', async () => {
    const doubtsOf = async (short: number) =>
      describeListedState(await ask(report({ ...draining, short, last: 0 }))).filter(({ label }) => label === 'doubt');
    expect(await doubtsOf(30_000)).toMatchObject([{ text: expect.stringContaining('handed over 75 % of their data') }]);
    expect(await doubtsOf(0)).toEqual([]);
  });

  it('share the count with dead nodes', async () => {
    const listing = { staying: Array(6).fill(5), leaving: [5], dead: [5], short: 90_000, last: 10_000 };
    expect(await outcomeOf(listing)).toEqual([true, 10]);
  });
});
