import { expect } from 'vitest';
import { assessListing } from '../listing/assess.ts';
import type { WhatIfQuestion } from '../question.ts';
import type { WhatIf } from '../result.ts';
import { folderWith } from './clusters.ts';

export const fileOf = (listing: string) => `${folderWith({ listing })}/listing`;
export const like = (...names: string[]) => names.map((name) => ({ like: name, count: 1, under: undefined }));

export async function ask(listing: string, change: Partial<WhatIfQuestion> = {}) {
  return (await assessListing({ cluster: fileOf(listing), ...change }, '.', async () => {})).result;
}

export function figuresOf({ fits, health, bytesToMove, duration, disks }: WhatIf) {
  const fills = disks.flatMap(({ isIn, percent }) => (isIn ? percent.toFixed(1) : [])).sort();
  return { fits, health, bytesToMove, ms: duration?.fast.ms, fills };
}

export async function expectAlike(a: Promise<WhatIf>, b: Promise<WhatIf>) {
  expect(figuresOf(await a)).toEqual(figuresOf(await b));
}
