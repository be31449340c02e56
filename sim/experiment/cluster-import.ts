import { z } from 'zod';
import { accepted, strict, text } from '../input/fields.ts';

export const importSchema = strict({
  file: text.describe(
    'relative to the scenario or to where evenkeel is started: `ceph osd df tree -f json`, `ceph osd tree -f json`, a decompiled CRUSH map, or a table',
  ),
  root: text.optional().describe('the CRUSH root to import; by default the one with the most devices'),
  class: text.optional().describe('only disks of this device class, such as `ssd`; by default all'),
  each: z
    .enum(['disk', 'host'], accepted('disk or host'))
    .default('disk')
    .describe('what a data node stands for: a disk, or a host with all its disks'),
});

/** `cluster.import`: a path, or a path with filters. */
export type ImportInput = string | z.input<typeof importSchema>;
export type Import = z.output<typeof importSchema>;
