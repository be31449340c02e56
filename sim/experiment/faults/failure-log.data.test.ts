import { expect, it } from 'vitest';
import { sharedData } from '../../testdata/shared-data.ts';
import { smallScenario } from '../../testdata/trials.ts';
import { scenarioSchema } from '../schema/scenario-schema.ts';
import { expandFailureLogs } from './expand.ts';

it('the whole failure log of LANL is read', async (context) => {
  const file = sharedData(context, 'lanl-failures/failures.csv.gz');
  const log = { kind: 'failure-log', file, format: 'lanl', only: '20/', from: '1000d', timeScale: 86_400 };
  // Each node stands for one machine, and the system has 512.
  const cluster = { data: { count: 512 } };
  const { faults } = scenarioSchema.parse(
    (await expandFailureLogs(smallScenario({ duration: '30s', cluster, faults: [log] }), process.cwd(), 'x.ts')).raw,
  );
  // System 20 failed 2,478 times in about eight years; this test plays 30 days of them.
  expect(faults.length).toBeGreaterThan(5);
  expect(faults.length).toBeLessThan(200);
});
