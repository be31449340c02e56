import { z } from 'zod';
import { hashText } from '../../hashes/hash64.ts';
import { siphash24 } from '../../hashes/siphash24.ts';
import { Word64 } from '../../hashes/word64.ts';
import type { PlacementDefinition } from '../placement.ts';
import { checkEqualWeights, unequalWeights } from '../shared/equal-weights.ts';
import { StreamPlacement } from '../shared/owner-stream.ts';
import { PartitionHashes } from '../shared/partition-hashes.ts';
import { ProbeRing } from './probe-ring.ts';

const options = z.strictObject({
  probes: z
    .int()
    .min(1)
    .max(1000)
    .default(21)
    .describe('Points of a key: the fullest node has about 1 + 1 / (probes − 1) times the mean.'),
  unequalWeights,
});

/** The hash of a node's name onto the circle, as in go-mpchash. */
const hashOfName = siphash24(new Word64(), new Word64());

export const multiProbe: PlacementDefinition<z.infer<typeof options>> = {
  name: 'multi-probe',
  summary: 'Multi-probe consistent hashing: one point a node, many a key, and the nearest nodes own it.',
  source:
    'B. Appleton, M. O’Reilly, "Multi-probe consistent hashing" (2015); points of nodes as in go-mpchash. Replicas behind the first are the next nearest, as on a ring.',
  complexity: 'Lookup O(probes) per replica; memory O(nodes).',
  weakness:
    'Bounds the fullest node and not the spread: the emptiest stay well below the mean. Ignores weights; a lookup costs as many hashes as probes.',
  options,
  create: (nodes, { probes, unequalWeights: choice }) => {
    checkEqualWeights('multi-probe', nodes, choice);
    const points = nodes.map(({ id }, place) => ({ point: hashText(id, hashOfName, new Word64()), place }));
    const ring = new ProbeRing(points, probes);
    const hashes = new PartitionHashes();
    const point = new Word64();
    return new StreamPlacement(nodes, probes * nodes.length, {
      // Probes are evenly spaced: the first hash gives the start and the second the distance.
      start(partition) {
        point.copy(hashes.start(partition).next());
        const step = hashes.next();
        for (let probe = 0; probe < probes; probe++) {
          ring.probe(probe, point);
          point.add(step.high, step.low);
        }
      },
      next: () => ring.nearest(),
    });
  },
};
