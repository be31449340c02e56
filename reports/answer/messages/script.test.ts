import { expect, it } from 'vitest';
import { nameFault, nameTargets } from './script.ts';

it.each([
  ['', 'crash'],
  ['xyz', 'crash of x, y and z'],
  ['uvwxyz', 'crash of u and 5 more'],
])('names a crash of the nodes "%s"', (nodes, name) => {
  expect(nameFault({ kind: 'crash', targets: [...nodes] })).toBe(name);
});

it('names whole hosts and groups in place of their disks', () => {
  const nodes = ['old-1', 'old-1', 'old-2', 'old-2'].map((host, i) => ({ id: `data-${i + 1}`, host, group: 'old' }));
  const ids = nodes.map(({ id }) => id);
  expect(nameTargets(ids.slice(0, 3), nodes)).toEqual(['old-1', 'data-3']);
  expect(nameTargets(ids, nodes)).toEqual(['group old']);
});
