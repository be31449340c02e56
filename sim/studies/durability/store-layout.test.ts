import { expect, it } from 'vitest';
import { codeOf } from '../../algorithms/codes/code.ts';
import { folderWith } from '../what-if/testdata/clusters.ts';
import { cassandraRing, garageLayout, hdfsReport } from '../what-if/testdata/listings.ts';
import { assessDurability } from './durability.ts';
import { questionOf } from './question.ts';

const FEW_HOSTS = { outages: [{ scope: 'zone', perYear: 1, share: 0.001 }] } as const;
const WHOLE_ZONE = { outages: [{ scope: 'zone', perYear: 0.01, share: 1 }] } as const;

// A set of three is destroyed once in 10⁹ outages of a few hosts.
it.each([
  ['all 54 sets on two racks of HDFS', hdfsReport([3, 3, 3]), FEW_HOSTS, 54e-9, 1 / 54],
  ['the 9.2 sets that ten blocks have', hdfsReport([3, 3, 3]), { ...FEW_HOSTS, partitions: 10 }, 9.2e-9, 1 / 9.2],
  // Of 84 triples, 3 lie in one rack. A stripe has 20 of them.
  ['the 81 triples of a code', hdfsReport([3, 3, 3]), { ...FEW_HOSTS, code: [codeOf(4, 2)] }, 81e-9, 20 / 81],
  ['the 8 ranges of a ring', cassandraRing('aaaaaaaa'), FEW_HOSTS, 8e-9, 1 / 8],
  ['any zone of Garage with a redundancy of 1', garageLayout('aaabbbccc', 1), WHOLE_ZONE, 1 / 34, 1 / 9],
])('data is lost with %s', async (_, listing, options, probability, lostShare) => {
  const cluster = folderWith({ listing });
  const question = await questionOf({ cluster, afr: 0, code: [codeOf(1, 2)], repairTime: [1], ...options }, '.');
  const { result } = await assessDurability(question, { years: 100, seed: 1 }, '.', async () => {});
  const [base] = result.durability;
  expect((base.probability ?? 0) / probability).toBeCloseTo(1, 1);
  expect(base.lostShare / lostShare).toBeCloseTo(1, 0.4);
});
