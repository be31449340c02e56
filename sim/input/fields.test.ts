import { expect, it } from 'vitest';
import { show } from './fields.ts';

it('shows a value whole up to 60 characters with its quotes, and cuts a longer one', () => {
  expect(show('x'.repeat(58))).toBe(`"${'x'.repeat(58)}"`);
  expect(show('x'.repeat(59))).toBe(`"${'x'.repeat(56)}...`);
});
