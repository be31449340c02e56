import { expect, it } from 'vitest';
import type { CauseFinding } from '../../../sim/record/schema.ts';
import { isSelfEvident } from './causes.ts';

it.each([
  ['timeToFullRedundancyMs', ['faults[0]', 'traffic.phases[0]'], 'faults[0]', true],
  ['timeToFullRedundancyMs', ['faults[0]', 'traffic.phases[0]'], 'traffic.phases[0]', false],
  ['timeToFullRedundancyMs', ['faults[0]', 'faults[1]'], 'faults[0]', false],
  ['getP99Ms', ['faults[0]'], 'faults[0]', false],
])('a miss in %s among %j that %s caused needs no table: %s', (figure, paths, cause, expected) => {
  const effects: CauseFinding['effects'] = [
    { entries: [cause], dependents: [], role: 'cause', with: null, without: null },
  ];
  expect(
    isSelfEvident(
      { figure, effects },
      paths.map((path) => ({ path })),
    ),
  ).toBe(expected);
});
