import type { RuleFacts } from '../../../sim/notices/cluster.ts';
import { formatBytes, formatMs, formatName, formatNames, formatPercent } from '../format.ts';
import type { Messages } from './messages.ts';

export const IMPORT_ASSUMPTION_MESSAGES: Messages<RuleFacts> = {
  'shard-sizes-unused': ({ why }) =>
    'All partitions have one size, and not those of the listed shards, because ' +
    (why === 'unusable'
      ? 'the _cat/shards in the listing’s folder cannot be used; `what-if` says why'
      : 'the scenario or one of its variants sets cluster.partitions'),
  'no-capacities': ({ assumedBytes }) =>
    (assumedBytes === null
      ? 'The file gives no capacities, so bytes and times are as if there were room, and it may not fit'
      : `The file lacks capacities, so fill assumes disks of ${formatBytes(assumedBytes)}`) +
    '. Give the size of a disk: --capacity 4TB in what-if, or cluster.import.capacity',
  'evenly-spread': () =>
    'Most disks are evenly filled, so this assumes that Ceph’s balancer evens them out again. Until it has, some ' +
    'disks are fuller, and it waits for repairs. For exact figures, give what-if a folder of dumps',
  'domains-differ': ({ names, bytes, copies }) =>
    `There is less data on ${formatNames(names)} than elsewhere, and the figures assume that none is missing. If the ` +
    `pools have ${copies} copies or shards (--code) and a disk was purged there, ${formatBytes(bytes)} must still be ` +
    'rebuilt: check ceph status for degraded PGs',
  'domain-lacks-data': ({ names, bytes, copies }) =>
    `${formatBytes(bytes)} seem to be missing on ${formatNames(names)}, as after a disk is purged or replaced, ` +
    'and the figures include their rebuild. If ceph status shows no degraded PGs, a pool has another rule or a size ' +
    `other than ${copies}: set that size with --code, or give what-if a folder of dumps`,
  'crush-scatters': () =>
    'The figures hold when the moves end, before Ceph’s balancer evens them out. They assume that --code, by default ' +
    '3, is right for most data. For exact figures, give what-if a folder of dumps',
  'shares-kept': () =>
    'This assumes that the disks stay as uneven as they are, and that new ones fill up by their weight. For exact ' +
    'figures, give what-if a folder of dumps',
  'level-not-kept-apart': ({ level, copies }) =>
    `The ${level}s hold such different amounts that the CRUSH rule seems not to keep them apart, so the figures ` +
    `ignore ${level}s. If a host was just removed, ask again after its rebuild. ` +
    `If a PG does not have ${copies} shards, set --code`,
  'worst-class': ({ name, others }) =>
    [
      `This answer is for class ${formatName(name)} alone; --class selects another`,
      ...others.map(
        ({ name, percent, bytes }) =>
          `In class ${formatName(name)}, the fullest disk ends at ${formatPercent(percent / 100)}` +
          (bytes > 0 ? `, and ${formatBytes(bytes)} move` : ''),
      ),
    ].join('. '),
  'large-node': ({ bytes }) =>
    `A node of ${formatBytes(bytes)} is assumed to copy at the rate of one hard disk; ` +
    'set its real rate with --backfill-rate',
  'store-rule': (facts) => `${describeStoreRule(facts)} (${facts.source ?? 'assumed'})`,
};

const BEYOND_GUARD = {
  nobody: 'So some of your outages are not repaired',
  operator: 'This assumes that an operator marks these disks out at once',
  'late-operator': 'Such a repair is taken to wait a day for an operator',
};

function describeStoreRule(facts: RuleFacts['store-rule']): string {
  const store = facts.system || 'The store';
  switch (facts.rule) {
    case 'limit':
      return facts.maxFreeBytes === undefined
        ? `${store} fills no disk beyond ${formatPercent(facts.fill, 3)}`
        : `${store} fills a disk beyond ${formatPercent(facts.fill)} while ${formatBytes(facts.maxFreeBytes, 1024)} ` +
            `stay free. OpenSearch and older releases do not: what-if takes --limit ${100 * facts.fill}%`;
    case 'wait': {
      const { diskMs, hostMs, isByOperator } = facts;
      const operator = `once an operator says so, which is taken to be after ${formatMs(hostMs)}`;
      if (!isByOperator) return `${store} begins a repair after ${formatMs(diskMs)}`;
      return diskMs === hostMs
        ? `${store} repairs only ${operator}`
        : `${store} replicates an unmounted drive unasked, but a whole host only ${operator}`;
    }
    case 'guard':
      return (
        `${store} marks no whole rack out by itself, and no disk while less than ` +
        `${formatPercent(facts.minInShare)} are in. ${BEYOND_GUARD[facts.by]}`
      );
    case 'quorum':
      return `${store} takes writes with ${facts.needed} of ${facts.copies} copies`;
    case 'handoff':
      return facts.isPlayed
        ? `${store} writes to a handoff disk in place of one that is down, so writes stop only if too few disks remain`
        : `A run has no handoff disks, so it may fail writes that ${store} takes while disks are down`;
    case 'sender':
      return `In ${store} a leaving node sends all its data itself`;
    case 'primary':
      return facts.time === undefined
        ? `In ${store} the primary sends every copy`
        : `Save _cat/shards?v in the listing’s folder: without it the time is a ` +
            `${facts.time === 'range' ? 'range' : 'lower bound'}, since few nodes may hold the primaries that send`;
    case 'at-once':
      return facts.count === 1
        ? `In ${store} nodes join or move one at a time`
        : `${store} rebalances ${facts.count} shards at once in the whole cluster, however many nodes join`;
    case 'untimed':
      return `${store} limits how many blocks the whole cluster begins to copy, so small blocks take longer than this`;
    case 'rate':
      return `${store} throttles a node to ${formatBytes(facts.bytesPerS)}/s by default; --backfill-rate sets yours`;
  }
}
