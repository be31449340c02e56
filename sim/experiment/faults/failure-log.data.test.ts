import { expect, it } from 'vitest';
import { sharedData } from '../../testdata/shared-data.ts';
import { smallScenario } from '../../testdata/trials.ts';
import { scenarioSchema } from '../schema/scenario-schema.ts';
import { expandFailureLogs } from './expand.ts';

it('the whole failure log of LANL is read', async (context) => {
  const file = sharedData(context, 'lanl-failures/failures.csv.gz');
  const log = { kind: 'failure-log', file, format: 'lanl', only: '20/', from: '1000d', timeScale: 86_400 };
  const { faults } = scenarioSchema.parse(
    (await expandFailureLogs(smallScenario({ duration: '30s', faults: [log] }), process.cwd(), 'x.ts')).raw,
  );
  // System 20 failed 2,478 times in about eight years; this test plays 30 days of them.
  expect(faults.length).toBeGreaterThan(5);
  expect(faults.length).toBeLessThan(200);
});
