import { z } from 'zod';
import { accepted, strict, text } from '../../input/fields.ts';
import { byteSize } from '../../input/units.ts';

export const CLUSTER_FILES_HELP = 'a listing such as `ceph osd df tree`, a folder of Ceph’s dumps, or a table';

export const clusterImportSchema = strict({
  file: text.describe(`relative to the scenario or to where evenkeel is started: ${CLUSTER_FILES_HELP}`),
  root: text.optional().describe('the CRUSH root to import; by default the one with the most devices'),
  class: text.optional().describe('only disks of this device class, such as `ssd`; by default all'),
  capacity: byteSize
    .refine((bytes) => bytes > 0, 'accepted: more than 0')
    .optional()
    .describe(
      'capacity of a disk of mean weight, if the file gives no capacities. By default a long run assumes ' +
        'that the disks have enough space, and Ceph’s weights are read as TiB',
    ),
  each: z
    .enum(['disk', 'host'], accepted('disk or host'))
    .default('disk')
    .describe('what each data node represents: a disk, or a host with all its disks'),
});

/** `cluster.import`: a path, or a path with filters. */
export type ClusterImportInput = string | z.input<typeof clusterImportSchema>;
export type ClusterImportSpec = z.output<typeof clusterImportSchema>;
