import { sumSimple } from 'simple-statistics';
import { lowestEnough } from '../../base/bisection.ts';
import { UserError } from '../../base/errors.ts';
import { ln, log1p } from '../../base/math.ts';
import { DAY_MS } from '../../base/units.ts';
import { notice } from '../../notices/notice.ts';
import type { GrowthRate, WhatIfQuestion } from './question.ts';
import type { DiskFill, Growth, HostShare, Stage, WhatIf } from './result.ts';

/** Forecasts when disks are full. A factor here is how many times the data may grow. */

const CURVE_POINTS = 24;
/** Each bisection may take a maximum flow over all PGs, so they are few. */
const ROOM_BISECTIONS = 12;
/** This much more room makes up for rounding. */
const ROOM_SLACK = 1.000001;

/**
 * The host whose loss is the first that no longer fits as data grows. A factor of 1 or less means that it does not fit
 * today.
 */
export interface HostLoss {
  readonly host: string;
  readonly factor: number;
  /** True if losing the host leaves too few hosts to place all shards, however empty they are. */
  readonly isUnplaced?: boolean;
  /** How many hosts' losses fail in the same way today. Set only if the loss of every host was assessed. */
  readonly share?: HostShare;
}

export interface GrowingDisk extends DiskFill {
  /** What it gains while all data doubles; by default as much as it holds. */
  readonly gainBytes?: number;
}

/** A cluster after all its moves have finished. */
export interface SettledCluster {
  readonly disks: readonly GrowingDisk[];
  /** True if a loss can still fit once a disk is at its limit. */
  readonly hasBystanders?: boolean;
  /** The host whose loss fits worst; undefined for a cluster of one host. */
  readonly hostLoss: HostLoss | undefined;
  /** The bytes that find no place within the failure domains, if each disk has only this share of its room. */
  readonly bytesMissingIn?: (roomShare: number) => number;
}

function storedBytesOn({ capacityBytes, percent, otherPercent = 0 }: DiskFill): number {
  return (capacityBytes * (percent - otherPercent)) / 100;
}

function gainOf(disk: GrowingDisk): number {
  return disk.gainBytes ?? storedBytesOn(disk);
}

/** The factor by which the data on these disks may grow until they all reach their limits, if it is spread ideally. */
export function pooledGrowthFactor(disks: readonly GrowingDisk[]): number {
  const room = disks.map((disk) => storedBytesOn({ ...disk, percent: disk.limitPercent }));
  const stored = sumSimple(disks.map(storedBytesOn));
  const gain = sumSimple(disks.map(gainOf));
  return gain > 0 ? 1 + (sumSimple(room) - stored) / gain : Infinity;
}

/** The disk in service that reaches its limit first. */
export function firstDiskToFill(disks: readonly GrowingDisk[]) {
  const factors = disks.filter(({ isIn }) => isIn).map((disk) => ({ disk, factor: pooledGrowthFactor([disk]) }));
  return factors.reduce((a, b) => (b.factor < a.factor ? b : a));
}

/** The factor by which the data may grow if it is spread as evenly as the failure domains allow. */
function balancedGrowthFactor({ disks, bytesMissingIn }: SettledCluster): number {
  const first = firstDiskToFill(disks);
  const pooled = pooledGrowthFactor(disks.filter(({ isIn, group }) => isIn && group === first.disk.group));
  const lacksRoom = (factor: number) => Boolean(bytesMissingIn?.(ROOM_SLACK / factor));
  return lacksRoom(pooled) ? lowestEnough(first.factor, pooled, lacksRoom, ROOM_BISECTIONS) : pooled;
}

export function daysToGrowBy(factor: number, rate: GrowthRate, storedBytes: number): number {
  if (factor <= 1) return 0;
  return rate.days * ('share' in rate ? ln(factor) / log1p(rate.share) : ((factor - 1) * storedBytes) / rate.bytes);
}

/**
 * Adds a forecast of when disks are full: for the cluster as it is, after the change, and after the plan, where these
 * apply.
 *
 * @param settle - Gives the cluster's final state for one of these stages.
 * @throws UserError for an empty cluster
 */
export async function withGrowthForecast(
  result: WhatIf,
  question: WhatIfQuestion,
  rate: GrowthRate,
  settle: (part: WhatIfQuestion) => Promise<SettledCluster>,
): Promise<WhatIf> {
  const stages: Stage[] = [];
  for (const [name, part] of questionPerStage(question)) stages.push(stageOf(name, await settle(part), rate));
  const [first] = stages;
  const last = stages.at(-1);
  if (first === undefined || last === undefined) throw new RangeError('a question has no part');
  const { name: _, curve: __, ...outlook } = last;
  const growth: Growth = { rate, ...outlook, stages };
  const ms = result.duration?.slow.ms ?? 0;
  const isLate = stages.length > 1 && first.daysToLimit < Math.min(last.daysToLimit, ms / DAY_MS);
  const { system = '', avoidsFullDisks = false } = result.listing ?? {};
  const days = last.daysToAllFull;
  return {
    ...result,
    growth,
    notices: [
      ...result.notices,
      ...(isLate ? [notice('full-before-moved', 'decisive', { days: first.daysToLimit, ms })] : []),
      ...(avoidsFullDisks && days > last.daysToLimit + 1 ? [notice('fills-others', 'decisive', { system, days })] : []),
    ],
  };
}

/** The days until the first of these disks reaches its limit. */
export function daysToLimitOf(disks: readonly GrowingDisk[], rate: GrowthRate): number {
  return stageOf('now', { disks, hostLoss: undefined }, rate).daysToLimit;
}

function questionPerStage(question: WhatIfQuestion): readonly (readonly [Stage['name'], WhatIfQuestion])[] {
  const { balance, ...unplanned } = question;
  const { drain, remove, lose, reweight, add, pgNum, after, ...unchanged } = unplanned;
  const isChanged = [drain, remove, lose, reweight, add, pgNum, after].some(Boolean);
  return [
    ['now', unchanged],
    ...(isChanged ? [['change', balance ? unplanned : question] as const] : []),
    ...(balance ? [['plan', question] as const] : []),
  ];
}

function stageOf(name: Stage['name'], settled: SettledCluster, rate: GrowthRate): Stage {
  const { disks, hostLoss, hasBystanders } = settled;
  const inService = disks.filter(({ isIn }) => isIn);
  const storedBytes = sumSimple(inService.map(storedBytesOn));
  if (storedBytes <= 0)
    throw new UserError('--growth: found no used bytes that could grow; accepted: a cluster with data');
  const days = (factor: number) => daysToGrowBy(factor, rate, storedBytes);
  const { disk, factor } = firstDiskToFill(disks);
  const { percent, limitPercent, capacityBytes } = disk;
  const gainedAt = (grown: number) => Math.max(0, Math.min(grown, factor) - 1) * gainOf(disk);
  const pointAt = (grown: number) => ({
    days: days(grown),
    percent: percent + (100 * gainedAt(grown)) / capacityBytes,
  });
  const hostFactor = hostLoss && Math.max(1, Math.min(hostLoss.factor, hasBystanders ? Infinity : factor));
  const steps = factor > 1 ? CURVE_POINTS : 0;
  return {
    name,
    disk: disk.name,
    percent,
    limitPercent,
    daysToLimit: days(factor),
    daysToAllFull: days(balancedGrowthFactor(settled)),
    hostLoss:
      hostLoss && hostFactor
        ? {
            host: hostLoss.host,
            isUnplaced: hostLoss.isUnplaced ?? false,
            share: hostLoss.share ?? null,
            ...pointAt(hostFactor),
          }
        : null,
    curve: Array.from({ length: steps + 1 }, (_, step) => pointAt(1 + (step / CURVE_POINTS) * (factor - 1))),
  };
}
