import { z } from 'zod';
import { ACCEPTED_CODES, type Code, codeOf, parseCode } from '../../algorithms/codes/code.ts';
import { accepted } from '../../input/fields.ts';

/** How `code` in a scenario or a cluster file decides replication and write quorum. */

export const DEFAULT_WRITE_QUORUM = 2;

export const erasureCodeSchema = z
  .union([z.string(), z.number()], accepted(ACCEPTED_CODES))
  .refine((written) => parseCode(written) !== undefined, accepted(ACCEPTED_CODES))
  .transform((written) => parseCode(written)?.name ?? '')
  .describe("Reed–Solomon data+parity shards such as '8+3', or a number of copies; overrides replication");

interface Redundancy {
  readonly code?: string | undefined;
  readonly replication: number;
  readonly writeQuorum: number;
}

export function redundancySchemeOf({ code = '', replication }: Omit<Redundancy, 'writeQuorum'>): Code {
  return parseCode(code) ?? codeOf(1, replication - 1);
}

/**
 * Sets replication and write quorum from the cluster's code. Replication is the code's width; the default quorum is one
 * more than a read needs, k + 1.
 */
export function withRedundancyResolved<Cluster extends Redundancy>(cluster: Cluster): Cluster {
  const { width, dataShards } = redundancySchemeOf(cluster);
  const isDefault = cluster.writeQuorum === DEFAULT_WRITE_QUORUM;
  const writeQuorum = isDefault ? Math.min(width, dataShards + 1) : cluster.writeQuorum;
  return { ...cluster, replication: width, writeQuorum };
}
