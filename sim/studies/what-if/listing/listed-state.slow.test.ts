import { describe, it } from 'vitest';
import type { WhatIfQuestion } from '../question.ts';
import { ask, expectAlike, like } from '../testdata/ask-listing.ts';

describe('a table', () => {
  const five = `host,capacity,used,state\n${[...'abcde'].map((host) => `${host},1TB,300GB,up\n`).join('')}`;

  it.each<[string, string, Partial<WhatIfQuestion>]>([
    ['down', five.replace('up', 'down'), { lose: ['a'] }],
    ['leaving', five.replace('up', 'draining'), { drain: ['a', 'b'] }],
    ['joining', five.replace('\n', '\nnew-1,1TB,0GB,joining\n'), { add: like('a') }],
  ])('starts with a disk that is %s', async (_, table, same) => {
    const asked = { drain: ['b'], backfillRate: [6e7, 6e7] } as const;
    await expectAlike(ask(table, asked), ask(five, { ...asked, ...same }));
  });
});
