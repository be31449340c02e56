import { closestName } from '../../../base/names.ts';
import { OTHER_KINDS, REQUEST_KINDS } from '../../../store/messages/kinds.ts';
import type { ClusterSpec } from '../../schema/scenario-schema.ts';
import { type Warning, warning } from '../../warning.ts';
import type { Rule } from './rule.ts';

/** Warns of processor times for a kind of message that the node never gets. */
export const cpuCostsOfUnknownMessages: Rule = (_scenario, variants) => [
  ...new Map(
    variants.flatMap(({ scenario }) => unknownCostsIn(scenario.cluster)).map((each) => [each.path, each]),
  ).values(),
];

function unknownCostsIn({ data, gateways, metadata, clients }: ClusterSpec): Warning[] {
  const machines = [
    ['data', data, REQUEST_KINDS.data],
    ...Object.entries(data.overrides).map(([id, node]) => [`data.overrides.${id}`, node, REQUEST_KINDS.data] as const),
    ['gateways', gateways, REQUEST_KINDS.gateway],
    ['metadata', metadata, REQUEST_KINDS.metadata],
    ['clients', clients, REQUEST_KINDS.client],
  ] as const;
  return machines.flatMap(([group, { cpu }, requests]) => {
    const kinds = ['default', ...requests];
    const known = [...kinds, ...OTHER_KINDS];
    return Object.keys(cpu?.costs ?? {})
      .filter((kind) => !known.includes(kind))
      .map((kind) =>
        warning(`cluster.${group}.cpu.costs.${kind}`, 'unknown-cost', {
          kind,
          nearest: closestName(kind, known) ?? null,
          kinds,
        }),
      );
  });
}
