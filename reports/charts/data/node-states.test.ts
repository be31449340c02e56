import { expect, it } from 'vitest';
import { NODE_STATES } from '../../../sim/record/schema.ts';
import { sampledStateSpans, sharedStateSpans } from './node-states.ts';

const UP = NODE_STATES.indexOf('up');
const DOWN = NODE_STATES.indexOf('down');
const down = (fromMs: number, toMs: number) => ({ fromMs, toMs, state: 'down' });

it('puts a change of state at the event before its sample, or else at the sample', () => {
  const samples = { atMs: [0, 100, 200, 300] };
  expect(sampledStateSpans([UP, DOWN, DOWN, UP], samples, [40], 400)).toEqual([down(40, 300)]);
  expect(sampledStateSpans([UP, UP, DOWN, DOWN], samples, [40], 400)).toEqual([down(200, 400)]);
});

it('gives a shared row a state only while all its nodes have it', () => {
  expect(sharedStateSpans([[down(0, 50)], [down(10, 20), down(40, 90)]])).toEqual([down(10, 20), down(40, 50)]);
  expect(sharedStateSpans([[down(0, 50)], [{ ...down(0, 50), state: 'paused' }]])).toEqual([]);
});
