import { expect, it } from 'vitest';
import { legendColumnCount } from './layers.ts';

it('gives long names fewer columns of a legend on a phone', () => {
  const columns = (name: string) => legendColumnCount(['a', name], 360);
  expect(['default', 'bytesPerSecond=16000000', 'x'.repeat(300)].map(columns)).toEqual([3, 1, 1]);
});
