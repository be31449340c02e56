import { formatBitRate } from '../../../sim/base/units.ts';
import {
  type DefaultHardware,
  type Resource,
  type ResourcePool,
  ROLES,
  type Role,
} from '../../../sim/notices/resources.ts';
import { allWithNoun, countWithNoun, formatNames } from '../format.ts';

export const ROLE_NOUNS: Readonly<Record<Role, string>> = {
  client: 'client',
  gateway: 'gateway',
  metadata: 'metadata member',
  data: 'data node',
};

export const MAX_LISTED_NODES = 6;

/** Some or all resources of one kind and role, such as the gateways' links, with their owners. */
export interface ResourcesWithOwners extends ResourcePool {
  /** The names of the nodes, hosts or racks that own the resources. */
  readonly names: readonly string[];
  /** The number of owners in the whole pool, named here or not. */
  readonly owners: number;
  /** The ids of the nodes that use the resources. */
  readonly nodes: readonly string[];
}

/** Names a resource in the singular or plural: `processor`, or `links`. */
export function resourceNoun(resource: Resource, count: number): string {
  return `${resource === 'cpu' ? 'processor' : resource}${count === 1 ? '' : 's'}`;
}

/** Names all resources of one kind and role: `the gateways’ links`. */
export function nameResourcePool({ resource, role }: ResourcePool): string {
  return `the ${ownerNoun({ resource, role })}s’ ${resourceNoun(resource, 2)}`;
}

/** Names the owners of some resources: `both gateways`, `9 of 24 data nodes`, or `data-1 and data-2`. */
export function nameOwners({ names, owners, nodes, ...pool }: ResourcesWithOwners): string {
  const noun = pool.role === 'data' && nodes.length > names.length ? 'data host' : ownerNoun(pool);
  if (names.length === owners && owners > 1) return allWithNoun(owners, noun);
  if (names.length > MAX_LISTED_NODES) return `${names.length} of ${countWithNoun(owners, noun)}`;
  const racks = names.length === 1 ? 'rack ' : 'racks ';
  return `${pool.resource === 'uplink' ? racks : ''}${formatNames(names)}`;
}

/** Names resources as a sentence's subject, with its verb: `the links of both gateways are`. */
export function resourcesAsSubjectAndVerb(owned: ResourcesWithOwners): string {
  const count = owned.names.length;
  return `the ${resourceNoun(owned.resource, count)} of ${nameOwners(owned)} ${count === 1 ? 'is' : 'are'}`;
}

/** Names nodes with their resource, `the disks of data-1 and data-2`, or only the nodes if no resource is known. */
export function nameNodeResources(names: readonly string[], resource?: Resource): string {
  const nodes = formatNames(names, MAX_LISTED_NODES);
  return resource === undefined ? nodes : `the ${resourceNoun(resource, names.length)} of ${nodes}`;
}

/** Refers back to nodes or their resource: `their disks`, `its link`, or `they` or `it` if no resource is known. */
export function pronounForNodes(count: number, resource: Resource | undefined): string {
  if (resource === undefined) return count === 1 ? 'it' : 'they';
  return `${count === 1 ? 'its' : 'their'} ${resourceNoun(resource, count)}`;
}

/** Describes the default settings that size these resources: `2 gateways`, `links of 10 Gbit/s`. */
export function describeDefaultHardware(
  pools: readonly ResourcePool[],
  { counts, cores, linkBytesPerS }: DefaultHardware,
): string[] {
  const ofRoles = ROLES.toReversed().flatMap((role) => {
    const own = pools.filter((pool) => pool.role === role);
    return [
      own.length > 0 && counts[role] && countWithNoun(counts[role], ROLE_NOUNS[role]),
      own.some(({ resource }) => resource === 'cpu') &&
        cores[role] &&
        `${countWithNoun(cores[role], 'core')} for each ${ROLE_NOUNS[role]}`,
    ];
  });
  const hasLinks = pools.some(({ resource }) => resource === 'link');
  return [...ofRoles, hasLinks && linkBytesPerS && `links of ${formatBitRate(linkBytesPerS)}`].flatMap(
    (words) => words || [],
  );
}

function ownerNoun({ resource, role }: ResourcePool): string {
  if (role !== null) return ROLE_NOUNS[role];
  return resource === 'uplink' ? 'rack' : 'host';
}
