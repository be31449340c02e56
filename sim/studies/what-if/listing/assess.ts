import { resolve } from 'node:path';
import { meanOf } from '../../../collections.ts';
import { UserError } from '../../../experiment/user-error.ts';
import { type Notice, notice } from '../../../notices/notice.ts';
import { storedOn } from '../../../topology/device.ts';
import { readCluster, type Topology } from '../../../topology/read.ts';
import {
  guardNotices,
  isGuarded,
  largeNodeNotices,
  paceNotices,
  ruleNotice,
  waitNotice,
} from '../../../topology/rules.ts';
import { OPERATOR_MS, SYSTEMS } from '../../../topology/systems.ts';
import { withGrowth } from '../growth.ts';
import { blameErrorsOn, type OnStage, type Question } from '../question.ts';
import type { WhatIf } from '../result.ts';
import { type ListingRuns, playListing } from './play.ts';
import { assumedCapacityBytes } from './scenario.ts';
import { settleListing } from './settle.ts';

/**
 * Answers a what-if question for a file that lists disks, by long runs on evenkeel's own placement. @throws UserError
 */
export async function assessListing(question: Question, root: string, onStage: OnStage) {
  const topology = await readListing(question, root);
  const played = await playListing(topology, question, root, onStage);
  const { outcome } = played;
  const result: WhatIf = {
    ...outcome,
    duration: outcome.bytesToMove > 0 ? await played.durations() : null,
    notices: [
      ...readerNotices(topology, question, played),
      ...ruleNotices(topology, question, played),
      ...outcome.notices,
    ],
  };
  // The settled disks already have their sizes and fills, so only the backfill rate and the code carry over from the
  // question.
  const { cluster, code, backfillRate } = question;
  const losing = (settled: Topology, host: string) =>
    playListing(
      settled,
      { cluster, lose: [`host:${host}`], ...(code && { code }), ...(backfillRate && { backfillRate }) },
      root,
      onStage,
    );
  const settle = async (part: Question) =>
    settleListing(topology, part === question ? played : await playListing(topology, part, root, onStage), losing);
  return {
    result: question.growth ? await withGrowth(result, question, question.growth, settle) : result,
    scripts: {},
    scene: played.scene,
  };
}

async function readListing(question: Question, root: string): Promise<Topology> {
  const { cluster, lose = [], drain = [], reweight = [], add = [], limit } = question;
  const named = [...lose, ...drain, ...reweight.map(({ target }) => target), ...add.map(({ like }) => like)];
  const choice = {
    class: question.class,
    hasCode: question.code !== undefined,
    oneClass: { named, setting: '--class' },
  };
  const listed = await blameErrorsOn('--cluster', cluster)(() => readCluster(resolve(root, cluster), choice));
  if (question.stored === undefined && !listed.devices.some(storedOn))
    throw new UserError(`--cluster: ${question.cluster} gives no used bytes; accepted: with --stored, such as 70%`);
  if (question.capacity !== undefined && listed.devices.some(({ capacityBytes }) => capacityBytes))
    throw new UserError(`--capacity: ${cluster} gives capacities; accepted: with a listing that has none`);
  const needsFills = (['growth', 'limit', 'balance'] as const).find(
    (name) => question[name] && question[name] !== true,
  );
  if (needsFills && assumedCapacityBytes(listed, question) !== undefined)
    throw new UserError(`--${needsFills}: ${cluster} gives no capacities; accepted: with --capacity, such as 4TB`);
  if (limit === undefined) return listed;
  if (listed.system.name === SYSTEMS.evenkeel.name)
    throw new UserError(`--limit: ${cluster} is of evenkeel’s own store; accepted: with the listing of another`);
  return { ...listed, system: { ...listed.system, limit: { fill: limit, name: 'your limit' } } };
}

function readerNotices(topology: Topology, question: Question, { outcome }: ListingRuns): readonly Notice[] {
  const { system, devices, notices } = topology;
  const lacksSizes = question.capacity === undefined && devices.some((each) => !each.capacityBytes);
  const isRoomAssumed = assumedCapacityBytes(topology, question) !== undefined;
  const assumedBytes = isRoomAssumed ? null : meanOf(outcome.disks.map(({ capacityBytes }) => capacityBytes));
  return [
    ...notices,
    ...(question.backfillRate ? [] : largeNodeNotices(system, devices)),
    ...(lacksSizes ? [notice('no-capacities', 'decisive', { assumedBytes })] : []),
  ];
}

function ruleNotices({ system, devices }: Topology, question: Question, played: ListingRuns): readonly Notice[] {
  const { outcome, copies, writeQuorum, lost } = played;
  const { disks, health, listing, bytesToMove } = outcome;
  const { fill, maxFreeBytes } = system.limit;
  const usesHeadroom = disks.some(
    (disk) => disk.limitPercent > 100 * fill && (disk.percent > 100 * fill || question.growth),
  );
  const limit = { rule: 'limit', fill, ...(maxFreeBytes && usesHeadroom && { maxFreeBytes }) } as const;
  const isCeph = system.name === SYSTEMS.ceph.name;
  const isOwn = system.name === SYSTEMS.evenkeel.name;
  const quorum = { rule: 'quorum', needed: writeQuorum ?? 0, copies } as const;
  const isCassandra = system.name === SYSTEMS.cassandra.name;
  return [
    ...paceNotices(system, question.drain !== undefined, question.backfillRate !== undefined || bytesToMove === 0),
    ...(outcome.fits === null || question.limit || isOwn
      ? []
      : [ruleNotice(system, limit, usesHeadroom ? 'decisive' : 'detail')]),
    ...(lost.size > 0 && writeQuorum ? [ruleNotice(system, quorum, health.inactive > 0 ? 'decisive' : 'detail')] : []),
    ...(lost.size > 0 ? [waitNotice(system, system.wait.hostMs >= OPERATOR_MS ? 'decisive' : 'detail')] : []),
    ...(isGuarded(system, devices, lost) ? guardNotices(system, 'operator', 'decisive') : []),
    ...(isCassandra && question.add ? [notice('needs-cleanup', 'decisive', {})] : []),
    notice('placement-differs', isCeph || question.growth ? 'decisive' : 'detail', {
      system: system.name,
      seeds: listing?.seeds ?? 1,
    }),
  ];
}
