import { expect, it } from 'vitest';
import { changedPartitions, withEntries } from './map-changes.ts';

const on = (node: string) => ({ replicas: [node], joining: [] });

it('finds the changed partitions between any two maps, also of other processes', () => {
  const first = [...'abcd'].map(on);
  const second = withEntries(first, new Map([3, 1].map((number) => [number, on('e')])));
  const third = withEntries(second, new Map([[0, on('e')]]));
  expect(third).toEqual([...'eece'].map(on));
  expect(changedPartitions(first, second)).toEqual([1, 3]);
  expect(changedPartitions(first, third)).toEqual([0, 1, 3]);
  expect(changedPartitions(third, second)).toEqual([0]);
  expect(changedPartitions(third, structuredClone(third))).toEqual([0, 1, 2, 3]);
  expect(changedPartitions([], first)).toEqual([0, 1, 2, 3]);
});
