import { styleText } from 'node:util';
import { countWithNoun } from '../../../reports/answer/format.ts';
import { compactTable } from '../../../reports/export/terminal.ts';
import { formatBytes } from '../../base/units.ts';
import { hostAndPort } from '../../live/host/connection.ts';
import { printable } from '../../live/serve/monitoring/access-log.ts';
import { describeCopiesChange } from '../../live/serve/monitoring/copies-change.ts';
import { describeFatalLoss } from '../../live/serve/monitoring/fatal-loss.ts';
import { describeNeededAgain } from '../../live/serve/monitoring/needed-again.ts';
import type { ClusterStatus, Problem, ServedNodeStatus } from '../../live/serve/monitoring/status.ts';
import { describeHalt } from '../../live/serve/warnings.ts';

/** The most lines that `status` prints of each list; `--json` has more. */
const MAX_LINES = 5;
const COLOURS = { healthy: 'green', degraded: 'yellow', down: 'red' } as const;

export function formatClusterStatus(status: ClusterStatus): string {
  const { health, leader, partitions, partitionsShort, nodes, moves, hotKeys, fatalLoss, copiesChange } = status;
  const verdict = styleText(['bold', COLOURS[health]], health);
  if (leader === null && nodes.every(({ state }) => state === 'unreachable')) {
    const members = nodes.filter(({ role }) => role === 'metadata').map(addressOf);
    return `${verdict}: no node answers (metadata at ${members.join(', ')}). Does evenkeel serve run with this file?`;
  }
  const summary =
    moves === null
      ? [leader === null ? 'no leader' : 'metadata has halted']
      : [
          `${leader} leads`,
          `${partitionsShort} of ${partitions} partitions short of copies`,
          `${countWithNoun(moves.length, 'move')} under way`,
        ];
  const notes = nodes.flatMap(({ name, notes }) => (notes.length === 0 ? [] : `${name}: ${notes.join('; ')}`));
  const transfers = (moves ?? []).map(
    ({ partition, from, to, cause }) => `partition ${partition}: ${from} → ${to} (${cause})`,
  );
  const keys = hotKeys
    .slice(0, MAX_LINES)
    .map(({ key, requests }) => `${String(requests).padStart(7)}  ${printable(key)}`);
  return [
    `${verdict}: ${summary.join('; ')}`,
    ...indentedShortList(status.problems.map((problem) => describeProblem(problem, status))),
    ...indentedShortList(fatalLoss?.isAvoidable === false ? [`with these nodes, ${describeFatalLoss(fatalLoss)}`] : []),
    ...indentedShortList(copiesChange === null ? [] : [describeCopiesChange(copiesChange, partitions)]),
    compactTable(['node', 'address', 'zone', 'state', 'used', 'fill', 'disk free', 'partitions'], nodes.map(nodeRow)),
    ...formatSection('Reasons', notes),
    ...formatSection('Moves', transfers),
    ...formatSection('Hottest keys, by requests in the last minute', keys.length === 0 ? ['none'] : keys),
  ].join('\n');
}

function describeProblem(problem: Problem, { replication, code, copiesChange }: ClusterStatus): string {
  switch (problem.kind) {
    case 'no-leader':
      return 'metadata has no leader: a majority of its nodes must run and reach each other';
    case 'no-map':
      return 'the cluster is new, and waits for all its data nodes';
    case 'older-metadata':
      return describeHalt(problem.nodesAhead).join('\n  ');
    case 'crowded':
      return `${describeFatalLoss(problem)} (${countWithNoun(problem.partitions, 'partition')})`;
    case 'file-system-full':
      return `the file system of ${problem.node} is full: ${formatBytes(problem.freeBytes, 1024)} free`;
    case 'needed-again':
      return describeNeededAgain(problem.node);
    case 'none-up':
      return `no ${problem.role} node is up`;
    case 'safe-mode':
      return `safe mode holds repairs back: ${problem.waitsFor}`;
    case 'lost-blocks':
      return `${countWithNoun(problem.blocks, 'block')} lost`;
    case 'short-partitions': {
      // Partitions differ in their number of copies then, so only the lack is known.
      if (copiesChange?.stage === 'under-way')
        return `${countWithNoun(problem.partitions, 'partition')} with ${problem.lacking} of their copies missing`;
      const left = `${replication - problem.lacking} of ${replication} ${code === null ? 'copies' : 'shards'}`;
      return `${countWithNoun(problem.partitions, 'partition')} with ${left}`;
    }
    case 'node':
      return `${problem.node} is ${problem.state}`;
  }
}

function nodeRow(node: ServedNodeStatus): readonly (string | number)[] {
  const { name, zone, state, membership, fullness, usedBytes, capacityBytes, fileSystem, partitions } = node;
  const states = [state, membership, fullness].filter((each) => each !== null && each !== 'active' && each !== 'ok');
  const disk =
    usedBytes === null || capacityBytes === null
      ? ['', '']
      : [
          `${formatBytes(usedBytes, 1024)} of ${formatBytes(capacityBytes, 1024)}`,
          `${(100 * fillOf(usedBytes, capacityBytes, fileSystem?.freeBytes)).toFixed(1)} %`,
        ];
  const free = fileSystem === null ? '' : formatBytes(fileSystem.freeBytes, 1024);
  return [name, addressOf(node), printable(zone), states.join(', '), ...disk, free, partitions ?? ''];
}

/** A node's fill, relative to its capacity or to the space that its file system really has, whichever is less. */
function fillOf(usedBytes: number, capacityBytes: number, freeBytes = Infinity): number {
  return freeBytes === 0 ? 1 : usedBytes / Math.min(capacityBytes, usedBytes + freeBytes);
}

function addressOf({ address, port }: ServedNodeStatus): string {
  return hostAndPort({ host: address, port });
}

function formatSection(title: string, lines: readonly string[]): readonly string[] {
  return lines.length === 0 ? [] : [styleText('bold', title), ...indentedShortList(lines)];
}

function indentedShortList(lines: readonly string[]): readonly string[] {
  const more = lines.length > MAX_LINES ? [`and ${lines.length - MAX_LINES} more`] : [];
  return [...lines.slice(0, MAX_LINES), ...more].map((line) => `  ${line}`);
}
