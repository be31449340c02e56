import { sumOf } from '../../base/collections.ts';
import { type Device, storedOn } from '../device.ts';
import { domainsAt } from '../domains.ts';
import { type Level, SYSTEMS } from '../systems.ts';

/** Used bytes include Ceph's own overhead, so a domain may seem to hold this share more or less than its copies. */
const OVERHEAD = 0.05;

/**
 * The levels that the CRUSH rule may keep apart. The tree does not show the rule, but a rack or zone that holds more
 * or less than its copies disproves it. Hosts are Ceph's default, and always count.
 *
 * @param mostOn - The most that a disk may have held, if it reports nothing.
 */
export function levelsKeptApart(disks: readonly Device[], copies: number, mostOn = storedOn): readonly Level[] {
  const oneCopy = sumOf(disks, mostOn) / copies;
  return SYSTEMS.ceph.levels.filter((level, depth, all) => {
    const domains = domainsAt(disks, all.slice(0, depth + 1));
    const most = (1 + OVERHEAD) * Math.ceil(copies / domains.length) * oneCopy;
    const least = domains.length === copies ? ((1 - OVERHEAD) * sumOf(disks, storedOn)) / copies : 0;
    return level === 'host' || domains.every((own) => sumOf(own, storedOn) <= most && sumOf(own, mostOn) >= least);
  });
}

/** The domains of the first of these levels that has one for each copy, or else those of the last. */
export function widestDomains(disks: readonly Device[], levels: readonly Level[], copies: number) {
  const byLevel = levels.map((_, depth) => domainsAt(disks, levels.slice(0, depth + 1)));
  return byLevel.find(({ length }) => length >= copies) ?? domainsAt(disks, levels);
}

export function pgsOn(disks: readonly Device[]): number {
  return sumOf(disks, ({ assigned = 0 }) => assigned);
}
