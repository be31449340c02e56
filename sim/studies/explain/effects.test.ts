import { expect, it } from 'vitest';
import { codeIn } from '../../algorithms/codes/code.ts';
import { effectOfPlacement } from './effects.ts';

it('finds the owners that a code refuses, and what each node gains for its weight', () => {
  const nodes = ['a1', 'a2', 'b1', 'c1'].map((id) => ({
    id,
    zone: id.charAt(0),
    rack: 'r',
    host: id,
    weight: id < 'b' ? 1 : 2,
  }));
  const earlier = ['a1', 'b1', 'c1'];
  const partitions = [earlier, ['a1', 'a2', 'b1']].map((owners, partition) => ({ partition, nodes: owners, earlier }));
  const about = { algorithm: 'mine', options: {}, atMs: 1, salt: { ids: '', partitions: 0 }, before: undefined };
  expect(effectOfPlacement({ ...about, nodes, partitions }, codeIn({ replication: 3, dataShards: 2 }))).toMatchObject({
    limit: { level: 'zone', maxShards: 1 },
    refused: [{ partition: 1, id: 'a2' }],
    nodes: [{ share: 2 }, { share: 1, gained: 1 }, { share: 1 }, { share: 0.5, lost: 1 }],
  });
});
