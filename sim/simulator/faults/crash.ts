import { z } from 'zod';
import { percent } from '../../units.ts';
import { defineFault } from './fault.ts';

/** Matches no life of a node, so this fault does not restart it. */
const NEVER = -1;

/** The process ends. After the duration it starts again with what its disk has kept. */
export const crash = defineFault({
  kind: 'crash',
  summary: 'ends the process, or the machine with it; un-synced writes are lost or torn; restarts after the duration',
  counts: 'processes ended',
  target: 'nodes',
  duration: 'optional',
  params: {
    mode: z
      .enum(['process', 'machine'])
      .default('process')
      .describe(
        'process: peers are notified (reset, refused); machine: silence, they time out, and without a duration its data are gone with it',
      ),
    lost: z.number().min(0).max(1).default(0).describe('probability that a target stays down, as after a power loss'),
    cause: z.string().optional().describe('shown in the report'),
  },
  describe: ({ target, params: { mode, lost, cause } }) => {
    const forGood = lost > 0 ? `, ${percent(lost)} for good` : '';
    const why = cause === undefined ? '' : ` (${cause})`;
    return `crash ${mode === 'machine' ? 'the machine of ' : ''}${target}${forGood}${why}`;
  },
  start: ({ world, targets, params: { mode, lost }, endMs, random }) => {
    const ended: { readonly id: string; readonly life: number }[] = [];
    for (const node of targets) {
      const forGood = (node.running && lost > 0 && random.next() < lost) || endMs === Number.POSITIVE_INFINITY;
      // A machine that never comes back is gone with its data: as much is lost as with a disk that is destroyed.
      const isDestroyed = forGood && mode === 'machine' && world.destroy(node.id);
      if (!isDestroyed && !world.crash(node.id, { mode, forGood })) continue;
      ended.push({ id: node.id, life: forGood ? NEVER : node.life });
    }
    return {
      stop: () => {
        // If the process was restarted or has crashed again since, this fault must not restart it.
        for (const { id, life } of ended) if (world.node(id).life === life) world.restart(id);
      },
      effects: () => ended.length,
    };
  },
});
