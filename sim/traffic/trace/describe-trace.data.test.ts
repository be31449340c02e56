import { expect, it } from 'vitest';
import { sharedData } from '../../testdata/shared-data.ts';
import { describeTrace } from './describe-trace.ts';
import { readTrace } from './read-trace.ts';

// Estimated independently, by maximum likelihood, when the data was collected.
for (const [file, zipf] of [
  ['nasa-http-1995-08-01/nasa_19950801_pseudonymised.clf.log.gz', 1.075],
  ['cloudphysics/cloudPhysicsIO.csv.gz', 0.621],
] as const) {
  it(`the Zipf exponent agrees with what is known of ${file}`, async (context) => {
    const { zipf: found } = describeTrace(await readTrace(sharedData(context, file)), 10);
    expect(found).toBeCloseTo(zipf, 3);
  });
}
