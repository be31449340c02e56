import { expect, it } from 'vitest';
import { RandomChoices } from '../../simulator/kernel/random-choices.ts';
import { smallScenario, variantOf } from '../../testdata/trials.ts';
import { drawIncident } from './draw.ts';

it('ends the passing faults of an incident within the traffic, so that requests see the recovery', () => {
  const { scenario } = variantOf(smallScenario(), 'only');
  const faults = Array.from({ length: 50 }, (_, seed) => drawIncident(new RandomChoices(seed, ''), scenario).faults);
  const ends = faults
    .flat()
    .flatMap((fault) => ('duration' in fault ? Number(fault['at']) + Number(fault['duration']) : []));
  expect(ends.length).toBeGreaterThan(5);
  expect(Math.max(...ends)).toBeLessThan(scenario.duration);
});
