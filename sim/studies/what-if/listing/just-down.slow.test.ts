import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { WhatIfQuestion } from '../question.ts';
import type { WhatIf } from '../result.ts';
import { ask } from '../testdata/ask-listing.ts';
import { TROUBLED_LISTINGS } from '../testdata/troubled.ts';

const clusters = fc.record({
  // Equally full nodes need racks of equal size.
  shape: fc.constantFrom(...[5, 6, 7, 8, 9].map((count) => [count, 1] as const), [6, 3] as const, [9, 3] as const),
  percent: fc.integer({ min: 40, max: 84 }),
  down: fc.uniqueArray(fc.integer({ min: 0, max: 4 }), { minLength: 1, maxLength: 2 }),
});

/** What a listing that gives no sizes needs besides. */
function sizesFor(store: string, percent: number): Partial<WhatIfQuestion> {
  if (store === 'Swift') return { stored: `${percent}%`, capacity: 1e12 };
  return store === 'Cassandra' ? { capacity: 2 ** 40 } : {};
}

/** Each part of the verdict; undefined where the listing cannot tell. */
function verdictOf({ fits, health, undecided = [] }: WhatIf) {
  const isOpen = (...topics: string[]) => undecided.some(({ about }) => topics.includes(about));
  return {
    fits: fits ?? undefined,
    losesData: isOpen('loss') ? undefined : health.lost > 0,
    stopsWrites: isOpen('loss', 'writes') ? undefined : health.inactive > 0,
  };
}

it.each(Object.entries(TROUBLED_LISTINGS))(
  'a listing of %s with nodes just gone down gets the verdict of their loss, or cannot tell',
  async (store, print) => {
    // These listings are answered by long runs, which take seconds.
    const isPlayed = /Ceph|table|evenkeel/.test(store);
    const property = fc.property(clusters, async ({ shape: [count, racks], percent, down }) => {
      const nodes = (isDown: (i: number) => boolean) =>
        Array.from({ length: count }, (_, i) => ({ name: `n${i}`, rack: `r${1 + (i % racks)}`, isDown: isDown(i) }));
      const question = { code: '3', backfillRate: [6e7, 6e7], ...sizesFor(store, percent) } as const;
      const healthy = print(
        nodes(() => false),
        percent / 100,
      );
      const troubled = print(
        nodes((i) => down.includes(i)),
        percent / 100,
      );
      const lost = await ask(healthy, { ...question, lose: down.map((i) => `host:n${i}`) });
      const listed = await ask(troubled, question);
      const wanted = verdictOf(lost);
      const found = verdictOf(listed);
      expect(listed.reading?.isPlayedOut).toBe(true);
      for (const part of ['fits', 'losesData', 'stopsWrites'] as const)
        if (wanted[part] !== undefined) expect([wanted[part], undefined], part).toContain(found[part]);
    });
    await fc.assert(property, {
      seed: 119,
      numRuns: isPlayed ? 3 : 30,
      endOnFailure: true,
    });
  },
);
