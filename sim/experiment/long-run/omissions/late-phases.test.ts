import { expect, it } from 'vitest';
import { generatedSchema } from '../../../traffic/schema.ts';
import { changesAfter } from './late-phases.ts';

it.each([
  [{ at: 80, duration: 30 }, [{ atMs: 110, isRise: false }]],
  [{ at: 60, duration: 30 }, []],
  [{ at: 10, duration: 5, every: 40 }, [{ atMs: 130, isRise: true }]],
])('finds what the load %j does after the scenario’s end', (times, changes) => {
  expect(changesAfter(100, generatedSchema.parse({ rate: 1, ...times }), false)).toEqual(changes);
});
