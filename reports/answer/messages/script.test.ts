import { expect, it } from 'vitest';
import { nameFault } from './script.ts';

it.each([
  ['', 'crash'],
  ['xyz', 'crash of x, y and z'],
  ['uvwxyz', 'crash of u and 5 more'],
])('names a crash of the nodes "%s"', (nodes, name) => {
  expect(nameFault({ kind: 'crash', targets: [...nodes] })).toBe(name);
});
