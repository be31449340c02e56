import { expect, it } from 'vitest';
import { syntheticRecord } from '../testdata/synthetic.ts';
import { asProxyRecord } from './proxy.ts';

it('keeps the hot backends of a proxy, but no key or partition, which the replay made up', () => {
  const record = syntheticRecord('random', 1);
  const subjectsOf = ({ hotspots }: typeof record) => [...new Set(hotspots.map(({ subject }) => subject))];
  expect(subjectsOf(record)).toContain('key');
  expect(subjectsOf(asProxyRecord(record))).toEqual(['node']);
});
