import { z } from 'zod';
import { flipRandomBit } from '../disk/disk-damage.ts';
import { defineFault } from './fault.ts';

/** Durable bytes change by themselves; the reader learns it from a checksum or not at all. */
export const bitRot = defineFault({
  kind: 'bit-rot',
  summary: 'flips single bits in the synced data of each target, at positions drawn evenly over all bytes of its files',
  counts: 'bits flipped',
  target: 'nodes',
  duration: 'none',
  params: {
    flips: z.number().int().min(1).default(1).describe('bits on each target'),
    files: z.string().default('').describe('only in files with this prefix; all by default'),
  },
  describe: ({ target, params }) => `bit rot × ${params.flips} on ${target}`,
  start: ({ world, targets, params, random }) => {
    let flipped = 0;
    for (const { id } of targets) {
      for (let i = 0; i < params.flips; i++) {
        if (world.damageDisk(id, flipRandomBit, random, (file) => file.startsWith(params.files))) flipped++;
      }
    }
    return { stop: () => {}, effects: () => flipped };
  },
});
