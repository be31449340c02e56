import { expect, it } from 'vitest';
import { longRunSchema, scaledDownTrialSchema } from './long-run.ts';

it('takes the bytes of a cluster of 14 PB', () => {
  const { assumed, leftBytes } = longRunSchema.shape;
  for (const field of [assumed.shape.storedBytes, leftBytes, scaledDownTrialSchema.shape.realBytes])
    expect(field.parse(14e15)).toBe(14e15);
});
