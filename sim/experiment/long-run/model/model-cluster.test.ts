import { expect, it } from 'vitest';
import { sumOf } from '../../../base/collections.ts';
import { trialOf } from '../../../testdata/trials.ts';
import { trafficOf } from '../../trial.ts';
import { LongRun } from '../long-run.ts';
import { longRunInput } from '../long-trial.ts';
import { type ScenarioChanges, smallVariant } from '../testdata/made-up.ts';

async function clusterAfter(changes: ScenarioChanges) {
  const variant = smallVariant({ duration: '4s', ...changes });
  return new LongRun(longRunInput(trialOf(variant, 1), await trafficOf('.', variant, 1))).play().cluster;
}

it.each([
  [{ balancer: 'primary-first' }, 10],
  [{ code: '2+1' }, 20],
])('ten gets a second read only as many disks as they need under %j', async (cluster, reads) => {
  const { nodes, hardware } = await clusterAfter({ cluster });
  expect(sumOf([...nodes.values()], ({ disk }) => hardware.diskOf(disk).reads.perS)).toBeCloseTo(reads);
});

it('does not count a stopped disk as the fullest', async () => {
  const cluster = await clusterAfter({});
  const { disk } = cluster.fullest;
  for (const node of cluster.nodes.values()) if (node.disk.name === disk) node.process = 'stopped';
  expect(cluster.fullest.disk).not.toBe(disk);
  expect(cluster.fullest.fill).toBeGreaterThan(0);
});
