import type { PartialRecord } from '../../../sim/record/schema.ts';
import { findNotableBottlenecks } from '../../compare/answer.ts';

/** The links and uplinks that were saturated, each with the utilisation of its two directions. */
export function fullLinks(record: PartialRecord) {
  const { resources = [] } = record;
  return findNotableBottlenecks(record).flatMap(({ resource: role, names }) => {
    if (role !== 'link' && role !== 'uplink') return [];
    return names.map((name) => ({
      id: `${role} of ${name}`,
      name,
      role,
      directions: resources
        .filter(({ resource, owner }) => resource === role && owner === name)
        .map(({ utilisation }) => utilisation),
    }));
  });
}

/** A link's utilisation at each time, in whichever direction is busier then. */
export function busierDirection(directions: readonly (readonly number[])[]): number[] {
  return (directions[0] ?? []).map((_, i) => Math.max(...directions.map((values) => values[i] ?? 0)));
}
