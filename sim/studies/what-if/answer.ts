import {
  counted,
  formatBytes,
  formatList,
  formatMs,
  formatNumber,
  formatPercent,
  formatSome,
  formatValue,
  shorten,
} from '../../../reports/compare/format.ts';
import type { Study } from '../../../reports/page/study.ts';
import { methodOf, warningText } from './caveats.ts';
import { fillPicture, planPicture } from './pictures.ts';
import type { Question } from './question.ts';
import { type Bottleneck, fullestFirst, type WhatIf } from './result.ts';

const MAX_POOL_ROWS = 6;
const MAX_DISKS_NAMED = 4;
const MAX_DISK_ROWS = 8;

/** @param scripts - The paths of the plan and of its undoing, if there is a plan. */
export function whatIfStudy(result: WhatIf, question: Question, command: string, scripts: readonly string[]): Study {
  const changes = changesOf(question);
  const { plan, warnings, disks } = result;
  const [group = '', ...otherGroups] = new Set(fullestFirst(disks).map((disk) => disk.group));
  return {
    question: `What is the effect of ${changes}?`,
    sentence: [...lossOf(result), movementOf(result, changes), fitOf(result, question)].join('. '),
    table: poolTable(result),
    picture: fillPicture(result, group),
    details: [
      ...(plan ? [planPicture(plan)] : []),
      diskTable(result),
      ...otherGroups.map((other) => fillPicture(result, other)),
    ],
    notes: [
      fullestNote(result),
      ...goalNotes(result, question),
      ...planNotes(result, scripts),
      healthNote(result),
      ...durationNotes(result),
      ...latencyNotes(result),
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

function movementOf({ bytesToMove, shardsToMove, duration, fits, placement }: WhatIf, changes: string): string {
  const isExact = placement === 'ceph';
  const subject = isExact
    ? changes.replace(/^./, (first) => first.toUpperCase())
    : `On evenkeel’s own placement, ${changes}`;
  if (shardsToMove === 0) return `${subject} moves nothing`;
  const range = duration && [...new Set([duration.fast.ms, duration.slow.ms].map(formatMs))].join(' to ');
  const taking = range === null ? '' : fits || !isExact ? ` and takes ${range}` : ` and, given room, takes ${range}`;
  return `${subject} moves ${formatBytes(bytesToMove)} in ${counted(shardsToMove, 'shard')}${taking}`;
}

function fitOf(result: WhatIf, { balance }: Question): string {
  const { fits, fullest, limitPercent, disksOverLimit, bytesOverLimit, bytesMissing, health } = result;
  const limit = `${formatNumber(limitPercent)} %`;
  const peak = `the fullest disk, ${fullest.name}, ends at ${fill(fullest.percent)}`;
  if (result.unfinished)
    return `It stops with ${formatBytes(result.unfinished.leftBytes)} left, and ${peak}. ${result.unfinished.why}`;
  if (fits) return `It fits below ${limit}: ${peak}`;
  const unplaced =
    health.unplaced > 0 ? `no disk is found for a shard of ${partitions(health.unplaced, result)}, ` : '';
  if (disksOverLimit === 0) return `It does not fit: ${unplaced}and ${peak}`;
  const passing = `${counted(disksOverLimit, 'disk')} ${disksOverLimit === 1 ? 'passes' : 'pass'} ${limit}`;
  const excess = `It does not fit: ${unplaced}${passing} by ${formatBytes(bytesOverLimit)} in all, and ${peak}`;
  if (bytesMissing > 0)
    return `${excess}. Even with equally full disks, room for ${formatBytes(bytesMissing)} is missing`;
  return balance ? excess : `${excess}. Other disks have room: try --balance`;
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

function goalNotes({ fullest }: WhatIf, { balance = true }: Question): readonly string[] {
  if (balance === true || fullest.percent <= 100 * balance) return [];
  return [`The goal of ${formatPercent(balance, 4)} is not reached: no further move was found that helps.`];
}

function latencyNotes({ latency }: WhatIf): readonly string[] {
  if (latency === undefined) return [];
  const { before, during, requestsPerS, transfers } = latency;
  const where = `In evenkeel’s store, not yours, at ${formatNumber(requestsPerS)} requests/s`;
  if (before.getP99Ms === null || during.getP99Ms === null) return [`${where}: too few gets for a p99; set --rate.`];
  const change = (figure: keyof typeof before, unit: 'ms' | 'fraction') =>
    `${formatValue(before[figure], unit)} → ${formatValue(during[figure], unit)}`;
  const hasFailures = [before, during].some(({ availability }) => (availability ?? 1) < 1);
  return [
    `${where}, with ${counted(transfers, 'backfill')} running: get p50 ${change('getP50Ms', 'ms')}, ` +
      `p99 ${change('getP99Ms', 'ms')}${hasFailures ? `, successful ${change('availability', 'fraction')}` : ''}.`,
  ];
}

function planNotes({ plan }: WhatIf, [script, undo]: readonly string[]): readonly string[] {
  if (plan === null) return [];
  const { upmapEntries, without } = plan;
  if (upmapEntries === 0) return ['The plan is empty, so no script is written.'];
  const moved = without.bytesToMove > 0 ? `, after moving ${formatBytes(without.bytesToMove)}` : '';
  return [
    `Without the plan the fullest disk is at ${fill(without.fullestPercent)}${moved}.`,
    `${script} remaps ${counted(upmapEntries, 'PG')}, and ${undo} undoes that. Turn Ceph’s balancer off first.`,
  ];
}

function healthNote(result: WhatIf): string {
  const { degraded, inactive, unplaced } = result.health;
  const blocked = inactive > 0 ? `, ${formatNumber(inactive)} of them with too few shards to serve all requests` : '';
  return `Degraded: ${partitions(degraded, result)}${blocked}. Without a place: ${partitions(unplaced, result)}.`;
}

function durationNotes({ duration }: WhatIf): readonly string[] {
  if (duration === null) return [];
  const { fast, slow } = duration;
  const cases = fast.diskBytesPerS === slow.diskBytesPerS ? [fast] : [fast, slow];
  return [
    ...cases.map(
      ({ ms, diskBytesPerS, bottleneck }) =>
        `At ${formatBytes(diskBytesPerS)}/s a disk: ${formatMs(ms)}.${bottleneck ? bottleneckText(bottleneck) : ''}`,
    ),
    `Assumed: these rates (--backfill-rate), ${counted(fast.backfillsPerDisk, 'backfill')} a disk (--max-backfills), ` +
      `${formatNumber((8 * fast.hostBytesPerS) / 1e9)} Gbit/s a host (--network).`,
  ];
}

function bottleneckText({ name, kind, work }: Bottleneck): string {
  const verb = work?.direction === 'in' ? 'receives' : 'sends';
  const load = work ? ` ${verb} ${formatBytes(work.bytes)} (${formatMs(work.ms)})` : '';
  return ` Bottleneck: ${kind === 'link' ? 'the link of ' : ''}${shorten(name)}${load}.`;
}

function partitions(count: number, { placement }: WhatIf): string {
  return counted(count, placement === 'ceph' ? 'PG' : 'partition');
}

function fill(percent: number): string {
  return `${percent.toFixed(1)} %`;
}
