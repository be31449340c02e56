import { resolve } from 'node:path';
import { hasCephDumps } from '../../topology/read.ts';
import { assessCeph } from './dumps/assess.ts';
import { assessListing } from './listing/assess.ts';
import type { WhatIfQuestion } from './question.ts';

/** The repair times that `what-if` finds for a loss; null if the repair never completes. @throws UserError */
export async function repairTimes(question: WhatIfQuestion, root: string) {
  const assess = (await hasCephDumps(resolve(root, question.cluster))) ? assessCeph : assessListing;
  const { duration, unfinished, health, fits } = (await assess(question, root, async () => {}, 'healthy')).result;
  return duration === null || unfinished || health.unplaced > 0 ? null : { ...duration, fits: fits !== false };
}
