import { expect, it } from 'vitest';
import { allFigureLabels } from '../../../record/loads.ts';
import { checkFigureNamesInLimits, unknownFigureErrors } from './figure-names.ts';

const suggested = (name: string) =>
  /did you mean '([^']+)'/.exec(unknownFigureErrors('slo', [name], allFigureLabels(['batch'])).join())?.[1];

it.each([
  ['p99', 'getP99Ms'],
  ['P99', 'getP99Ms'],
  ['p99.9', 'getP999Ms'],
  ['p50', 'getP50Ms'],
  ['median', 'getP50Ms'],
  ['write_latency_p99', 'putP99Ms'],
  ['Time to repair', 'timeToFullRedundancyMs'],
  ['timeToRepair', 'timeToFullRedundancyMs'],
  ['repairTime', 'timeToFullRedundancyMs'],
  ['data moved', 'bytesMoved'],
  ['dataImbalance', 'ownedPeakToMean'],
  ['storageImbalance', 'ownedPeakToMean'],
  ['availabilty', 'availability'],
  ['errors', 'failed'],
  ['throughput', 'goodputPerS'],
  ['batch.p99', 'batch.getP99Ms'],
  ['constructor', undefined],
  ['colour of the rack', undefined],
])('suggests for %s: %s', (name, figure) => {
  expect(suggested(name)).toBe(figure);
});

it('refuses the name before its limit is read, unless it may be that of a custom figure', () => {
  const slo = { p99: { max: '100ms' } };
  expect(() => checkFigureNamesInLimits('a.yaml', { slo })).toThrow("a.yaml: slo: found 'p99', which is no figure");
  expect(() => checkFigureNamesInLimits('a.yaml', { slo, figures: ['./p99.ts'] })).not.toThrow();
});
