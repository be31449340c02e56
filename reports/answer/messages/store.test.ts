import { expect, it } from 'vitest';
import { notice } from '../../../sim/notices/notice.ts';
import { formatNotice } from '../notices.ts';

it.each([
  ['zone', 'the same zone (cluster.zones)'],
  ['rack', 'the same rack (cluster.racksPerZone)'],
  ['host', 'use more hosts'],
] as const)('says how to let weight decide where a %s overrides it', (level, advice) => {
  const facts = { level, domain: 'a', weightShare: 0.2, replicaShare: 0.33, replicas: 3, variants: [], seed: null };
  expect(formatNotice(notice('replicas-kept-apart', 'decisive', facts))).toContain(advice);
});
