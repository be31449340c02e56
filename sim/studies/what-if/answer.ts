import {
  counted,
  formatBytes,
  formatList,
  formatMs,
  formatNumber,
  formatSome,
  shorten,
} from '../../../reports/compare/format.ts';
import type { Study } from '../../../reports/page/study.ts';
import { fillPicture, planPicture } from './pictures.ts';
import type { Question } from './question.ts';
import { fullestFirst, type Warning, type WhatIf } from './result.ts';

const MAX_POOL_ROWS = 6;
const MAX_DISKS_NAMED = 4;
const MAX_DISK_ROWS = 12;
const DAY_MS = 86_400_000;

/** @param scripts - The paths of the plan and of its undoing, if there is a plan. */
export function whatIfStudy(result: WhatIf, question: Question, command: string, scripts: readonly string[]): Study {
  const changes = changesOf(question);
  const { plan, warnings } = result;
  return {
    question: `What happens on ${changes}?`,
    sentence: [...lossOf(result), movementOf(result, changes), fitOf(result)].join('. '),
    table: poolTable(result),
    picture: fillPicture(result),
    details: [...(plan ? [planPicture(plan)] : []), diskTable(result)],
    notes: [
      fullestNote(result),
      ...planNotes(result, scripts),
      healthNote(result),
      ...durationNotes(result),
      ...warnings.map((warning) => `Warning: ${warningText(warning)}.`),
    ],
    method: methodOf(result, question),
    command,
  };
}

function changesOf({ drain, lose, reweight = [], add = [], after, balance }: Question): string {
  const weights = reweight.map(({ target, factor }) => `${target} to ${factor}`);
  return formatList(
    [
      after && `changing to the maps in ${after}`,
      ...add.map(({ like, count }) => `adding ${counted(count, 'host')} like ${like}`),
      weights.length > 0 && `reweighting ${formatSome(weights)}`,
      drain && `draining ${formatSome(drain)}`,
      lose && `losing ${formatSome(lose)}`,
      balance && 'balancing',
    ].filter((change) => typeof change === 'string'),
  );
}

function lossOf(result: WhatIf): readonly string[] {
  const { lost } = result.health;
  return lost === 0 ? [] : [`Data is lost: too few shards are left of ${partitions(lost, result)}`];
}

function movementOf({ bytesToMove, shardsToMove, duration, fits }: WhatIf, changes: string): string {
  const subject = changes.replace(/^./, (first) => first.toUpperCase());
  if (shardsToMove === 0) return `${subject} moves nothing`;
  const range = duration && [...new Set([duration.fast.ms, duration.slow.ms].map(time))].join(' to ');
  const taking = range === null ? '' : fits ? ` and takes ${range}` : ` and, given room, takes ${range}`;
  return `${subject} moves ${formatBytes(bytesToMove)} in ${counted(shardsToMove, 'shard')}${taking}`;
}

function fitOf(result: WhatIf): string {
  const { fits, fullest, limitPercent, disksOverLimit, bytesOverLimit, bytesMissing, health, plan } = result;
  const limit = `${formatNumber(limitPercent)} %`;
  const peak = `the fullest disk, ${fullest.name}, ends at ${fill(fullest.percent)}`;
  if (fits) return `It fits below ${limit}: ${peak}`;
  const unplaced =
    health.unplaced > 0 ? `no disk is found for a shard of ${partitions(health.unplaced, result)}, ` : '';
  if (disksOverLimit === 0) return `It does not fit: ${unplaced}and ${peak}`;
  const passing = `${counted(disksOverLimit, 'disk')} ${disksOverLimit === 1 ? 'passes' : 'pass'} ${limit}`;
  const excess = `It does not fit: ${unplaced}${passing} by ${formatBytes(bytesOverLimit)} in all, and ${peak}`;
  if (bytesMissing > 0)
    return `${excess}. Even with equally full disks, room for ${formatBytes(bytesMissing)} is missing`;
  return plan ? excess : `${excess}. Other disks have room: try --balance`;
}

function poolTable({ pools }: WhatIf): Study['table'] {
  const sorted = pools.toSorted((a, b) => b.bytesToMove - a.bytesToMove);
  const rest = sorted.length > MAX_POOL_ROWS ? sorted.splice(MAX_POOL_ROWS - 1) : [];
  const sum = (key: 'shardsToMove' | 'bytesToMove') => rest.reduce((total, pool) => total + pool[key], 0);
  if (rest.length > 0)
    sorted.push({ name: `${rest.length} others`, shardsToMove: sum('shardsToMove'), bytesToMove: sum('bytesToMove') });
  return {
    head: ['pool', 'shards to move', 'data to move'],
    rows: sorted.map((pool) => [shorten(pool.name), formatNumber(pool.shardsToMove), formatBytes(pool.bytesToMove)]),
  };
}

function diskTable({ disks }: WhatIf) {
  return {
    title: 'The fullest disks',
    head: ['disk', 'host', 'size', 'before', 'after'],
    rows: fullestFirst(disks)
      .slice(0, MAX_DISK_ROWS)
      .map((disk) => [
        disk.name,
        disk.host,
        formatBytes(disk.capacityBytes),
        fill(disk.percentBefore),
        fill(disk.percent),
      ]),
  };
}

function fullestNote({ disks }: WhatIf): string {
  const named = fullestFirst(disks)
    .slice(0, MAX_DISKS_NAMED)
    .map(
      ({ name, host, percentBefore, percent }) =>
        `${name} on ${shorten(host)} ${percentBefore.toFixed(1)} → ${fill(percent)}`,
    );
  return `Fullest disks: ${named.join(', ')}.`;
}

function planNotes({ plan, fullest }: WhatIf, [script, undo]: readonly string[]): readonly string[] {
  if (plan === null) return [];
  const { goalPercent, upmapEntries, without } = plan;
  const missed =
    goalPercent !== null && fullest.percent > goalPercent
      ? [
          `The goal of ${formatNumber(goalPercent, 4)} % is not reached: no further move was found that lowers the fullest disk.`,
        ]
      : [];
  if (upmapEntries === 0) return [...missed, 'The plan is empty.'];
  const moved = without.bytesToMove > 0 ? `, after moving ${formatBytes(without.bytesToMove)}` : '';
  return [
    ...missed,
    `Without the plan the fullest disk is at ${fill(without.fullestPercent)}${moved}.`,
    `${script} remaps ${counted(upmapEntries, 'PG')}, and ${undo} undoes that. Turn Ceph’s balancer off first.`,
  ];
}

function healthNote(result: WhatIf): string {
  const { degraded, inactive, unplaced } = result.health;
  const blocked = inactive > 0 ? `, ${formatNumber(inactive)} of them below min_size, which blocks their clients` : '';
  return `Degraded: ${partitions(degraded, result)}${blocked}. Without a place: ${partitions(unplaced, result)}.`;
}

function durationNotes({ duration }: WhatIf): readonly string[] {
  if (duration === null) return [];
  const { fast, slow } = duration;
  const cases = fast.diskBytesPerS === slow.diskBytesPerS ? [fast] : [fast, slow];
  return [
    ...cases.map(({ ms, diskBytesPerS, bottleneck: { name, kind, direction, bytes, ms: busyMs } }) => {
      const who = kind === 'disk' ? name : `the link of ${shorten(name)}`;
      const work = `${direction === 'in' ? 'receives' : 'sends'} ${formatBytes(bytes)}`;
      return `At ${formatBytes(diskBytesPerS)}/s a disk: ${time(ms)}. Bottleneck: ${who} ${work}, which alone takes ${time(busyMs)}.`;
    }),
    `Assumed: these rates (--backfill-rate), ${counted(fast.backfillsPerDisk, 'backfill')} a disk (--max-backfills), ` +
      `${formatNumber((8 * fast.hostBytesPerS) / 1e9)} Gbit/s a host (--network).`,
  ];
}

function warningText(warning: Warning): string {
  switch (warning.kind) {
    case 'backfilling':
      return `the dump has ${counted(warning.count, 'PG')} in backfill; what is left of that is in neither bytes nor fills`;
    case 'mapped-otherwise':
      return `\`ceph pg dump\` has ${counted(warning.count, 'PG')} elsewhere than the maps; take all dumps at one time`;
    case 'down':
      return `nothing moves to ${counted(warning.count, 'OSD')} marked down but in; --lose marks an OSD out`;
    case 'unordered':
      return `CRUSH makes shards trade places in ${counted(warning.count, 'PG')}; such moves keep the rule only together`;
    case 'resizing':
      return `the pool ${warning.pool} is changing its number of PGs, which moves further data`;
    case 'local-code':
      return `the code of the pool ${warning.pool} counts as Reed–Solomon; its rebuilds and losses may differ`;
    case 'sizes-disagree':
      return (
        `the pools account for ${formatBytes(warning.poolBytes)}, but the disks use ${formatBytes(warning.diskBytes)}; ` +
        'if compression or padding is the cause, the bytes to move are off by as much'
      );
    case 'not-hdd':
      return `${warning.disk} is no hard disk, but has the rates of one; set --backfill-rate`;
  }
}

function methodOf({ hasRealSizes }: WhatIf, { add }: Question): readonly string[] {
  return [
    'Each PG is mapped as Ceph maps it, before and after the change. A shard is one copy of a PG, or one of its ' +
      'erasure-coded parts. The data to move counts what is written.',
    hasRealSizes
      ? 'The sizes of PGs are those of ceph pg dump.'
      : 'Each PG holds its share of its pool. Add the output of ceph pg dump for real sizes.',
    'Fills and times are as if no backfill stopped and clients wrote nothing. Ceph stops backfill into a disk at the ' +
      'backfill-full ratio. The times follow from assumed rates, and were not checked against a real backfill.',
    ...(add
      ? ['New hosts and OSDs get the lowest free ids. With other ids about as much moves, but to other disks.']
      : []),
  ];
}

function partitions(count: number, { placement }: WhatIf): string {
  return counted(count, placement === 'ceph' ? 'PG' : 'partition');
}

function fill(percent: number): string {
  return `${percent.toFixed(1)} %`;
}

function time(ms: number): string {
  return ms < 2 * DAY_MS ? formatMs(ms) : `${formatNumber(ms / DAY_MS, 2)} days`;
}
