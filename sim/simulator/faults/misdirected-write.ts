import { z } from 'zod';
import { misdirectedWriteCorrupter } from '../disk/disk-damage.ts';
import { defineFault } from './fault.ts';

/**
 * A write that the disk confirmed went to another place of the same file: it overwrote the data there, and where it
 * belongs nothing was written. Checksums of the sectors are right in both places (Bairavasundaram et al., FAST 2008).
 */
export const misdirectedWrite = defineFault({
  kind: 'misdirected-write',
  summary:
    'moves synced sectors to a wrong position in the same file. They overwrite the data there, and leave ' +
    'zeros at the right position',
  counts: 'writes gone astray',
  target: 'nodes',
  duration: 'none',
  params: {
    writes: z.number().int().min(1).default(1).describe('number of misdirected writes on each target'),
    sectorBytes: z.number().int().min(1).default(512).describe('bytes that each write puts in the wrong place'),
    files: z.string().default('').describe('only in files with this prefix; all by default'),
  },
  describe: ({ target, params }) => `misdirected writes × ${params.writes} on ${target}`,
  start: ({ world, targets, params, random }) => {
    let astray = 0;
    for (const { id } of targets) {
      for (let i = 0; i < params.writes; i++) {
        const damage = misdirectedWriteCorrupter(params.sectorBytes);
        if (world.damageDisk(id, damage, random, (file) => file.startsWith(params.files))) astray++;
      }
    }
    return { stop: () => {}, effects: () => astray };
  },
});
