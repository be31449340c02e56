import { expect, it } from 'vitest';
import { smallScenario, variantOf } from '../../testdata/trials.ts';
import { layOutClusterNodes } from './components.ts';

it.each(['gateways', 'metadata'] as const)('names the setting that puts %s in a rack without data nodes', (group) => {
  const { cluster } = variantOf(smallScenario(), 'only').scenario;
  const misplaced = { ...cluster, [group]: { ...cluster[group], racks: ['r9'] } };
  expect(() => layOutClusterNodes(misplaced)).toThrow(`cluster.${group}.racks: found 'r9'`);
});
