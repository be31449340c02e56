import type { FieldIssue } from '../../../base/errors.ts';
import { didYouMean } from '../../../base/names.ts';
import { OTHER_KINDS, REQUEST_KINDS } from '../../../store/messages/kinds.ts';
import type { ClusterSpec } from '../../schema/scenario-schema.ts';

/** Finds processor times for a kind of message that the node never gets. */
export function unknownCostIssues({ data, gateways, metadata, clients }: ClusterSpec): FieldIssue[] {
  const machines = [
    ['data', data, REQUEST_KINDS.data],
    ...Object.entries(data.overrides).map(
      ([id, node]) =>
        [node.group ? `data.groups.${node.group}` : `data.overrides.${id}`, node, REQUEST_KINDS.data] as const,
    ),
    ['gateways', gateways, REQUEST_KINDS.gateway],
    ['metadata', metadata, REQUEST_KINDS.metadata],
    ['clients', clients, REQUEST_KINDS.client],
  ] as const;
  return machines.flatMap(([group, { cpu }, requests]) => {
    const kinds = ['default', ...requests];
    const known = [...kinds, ...OTHER_KINDS];
    return Object.keys(cpu?.costs ?? {})
      .filter((kind) => !known.includes(kind))
      .map((kind) => ({
        path: `cluster.${group}.cpu.costs`,
        key: kind,
        found: `'${kind}', a message that these nodes never get`,
        accepted: kinds.join(', ') + didYouMean(kind, known),
      }));
  });
}
