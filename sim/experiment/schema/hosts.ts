import { z } from 'zod';
import { positive, strict, text, wholeFromOne } from '../../input/fields.ts';
import { scenarioSchema } from './scenario-schema.ts';

/** The fields of `cluster.data` that describe hardware as it is bought. The loader expands them before validation. */

const {
  count: _count,
  standby: _standby,
  overrides: _overrides,
  ...ofEachDisk
} = scenarioSchema.shape.cluster.shape.data.shape;

/** The hosts of a group with one of these names could not be told from other targets. */
const GROUP_NAME = /^(?!(data|gateway|metadata|client|all|servers|leader|hottest)$)[A-Za-z0-9][\w-]*$/;

const group = strict({
  hosts: wholeFromOne.describe('machines of this group, named after it: old-1, old-2, …'),
  disksPerHost: wholeFromOne.optional().describe('disks in each of its hosts; by default `cluster.data.disksPerHost`'),
  standby: z.boolean().optional().describe('the group is switched off until add-nodes names it'),
  zone: text.optional().describe('the zone of all its hosts, instead of those assigned in turn'),
  rack: text.optional().describe('the rack of all its hosts, instead of those assigned in turn'),
  ...ofEachDisk,
  weight: positive.optional().describe('each disk’s share of the data; by default it follows the capacity'),
});

export const hostsSchema = z.object({
  hosts: wholeFromOne
    .optional()
    .describe('machines, in place of `count`: host-1, host-2, …; they are in one zone unless you write `zones`'),
  disksPerHost: wholeFromOne
    .optional()
    .describe('disks in each host, which share its link and fail with it; each is a data node; 1 by default'),
  groups: z
    .record(z.string().regex(GROUP_NAME), group, {
      error: ({ code }) =>
        code === 'invalid_key'
          ? 'accepted: a name of letters, digits and hyphens that is no role or target, such as old'
          : 'accepted: groups by name, such as { old: { hosts: 8 }, new: { hosts: 4, standby: true } }',
    })
    .optional()
    .describe('hosts of different hardware, by name, in place of `count`; a fault may target group:NAME'),
});

export type HostsInput = z.input<typeof hostsSchema>;

export const addedHostsSchema = wholeFromOne.describe(
  'so many new hosts with all their disks; among groups, the next ones of the standby group that `target` names',
);
