import { expect, it } from 'vitest';
import { smallScenario, variantOf } from '../../testdata/trials.ts';
import { canLengthenRun } from './run-length.ts';

it('lengthens a run only for figures that do not grow with its length', () => {
  const { scenario } = variantOf(smallScenario({ variants: { a: {} } }), 'a');
  const levels = ['getP99Ms', 'web.availability', 'busyPeakToMean', 'myP95Ms'];
  const totals = ['failed', 'harmedRequests', 'hotspotSeconds', 'myCost'];
  expect([...levels, ...totals].filter((figure) => canLengthenRun(scenario, [{ figure, limit: 1 }]))).toEqual(levels);
});
