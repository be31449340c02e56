import { z } from 'zod';
import { percent } from '../../base/units.ts';
import { defineFault } from './fault.ts';
import { holdingFault } from './shared/holding.ts';

/** The process ends. After the duration it starts again with what its disk has kept. */
export const crash = defineFault({
  kind: 'crash',
  summary:
    'ends the process or its whole machine, and restarts it after the duration. Writes that were not ' +
    'synced are lost or torn',
  counts: 'processes ended',
  target: 'nodes',
  duration: 'optional',
  params: {
    mode: z
      .enum(['process', 'machine'])
      .default('process')
      .describe(
        'process: peers see reset and refused connections; machine: silence, so peers time out. A ' +
          'machine that never returns loses its data',
      ),
    lost: z.number().min(0).max(1).default(0).describe('probability that a target stays down, as after a power loss'),
    diskFailed: z
      .boolean()
      .optional()
      .describe('a target that never returns loses its data, even if only its process ends'),
    cause: z.string().optional().describe('shown in the report'),
  },
  detail: ({ lost }) => (lost > 0 ? `${percent(lost)} for good` : ''),
  describe: ({ target, params: { mode, cause }, detail }) => {
    const forGood = detail && `, ${detail}`;
    const why = cause === undefined ? '' : ` (${cause})`;
    return `crash ${mode === 'machine' ? 'the machine of ' : ''}${target}${forGood}${why}`;
  },
  start: ({ world, targets, params: { mode, lost, diskFailed }, endMs, random }) => {
    const releases = targets.flatMap(({ id, life }) => {
      const forGood = (life > 0 && lost > 0 && random.next() < lost) || endMs === Number.POSITIVE_INFINITY;
      const release = world.holdDown(id, { mode, forGood });
      // A machine that never comes back is gone with its data: as much is lost as with a disk that is destroyed.
      if (release && forGood && (mode === 'machine' || diskFailed)) world.wipeDisk(id);
      return release ?? [];
    });
    return holdingFault(releases);
  },
});
