import { sum } from 'simple-statistics';
import type { ClusterMap } from '../../algorithms/cluster-map.ts';
import { blockName, partitionOf } from '../../algorithms/hashes/hash.ts';
import { mergeMachineSpec } from '../../experiment/cluster/machines.ts';
import { lastByteMsOf, sumOfStepsMs } from '../../record/schema.ts';
import { meanOf } from '../../simulator/queueing/sampler.ts';
import { drawSilentDamage } from './draw.ts';
import {
  type AuditedRun,
  checkAtLeast,
  checkEqual,
  checkSame,
  figureValue,
  figureValueOf,
  followsPlacement,
  hasWrites,
  isExact,
  type Property,
} from './property.ts';

const DISK = mergeMachineSpec('data').disk;
/** The resolution of a histogram of latencies. */
const HISTOGRAM_TOLERANCE = 0.02;

/** Properties that check one record against what really happened in its run. */
export const PROPERTIES_OF_ONE_RUN: readonly Property[] = [
  {
    name: 'bytes-moved',
    judge(run) {
      const moved = figureValue(run, 'bytesMoved');
      const arrived = run.truth.bytesAfter(-1);
      const late = run.record.longRun ? 0 : run.truth.bytesAfter(run.scenario.duration);
      // A partition that is lost or has no running source changes its owners without a copy.
      const isCopied = !hasWrites(run) && figureValue(run, 'lostPartitions') + run.truth.unreadable.length === 0;
      return [
        // A lower bound may leave out the bytes that arrived after the traffic, and nothing else.
        checkEqual('bytesMoved against the bytes that arrived', moved, arrived, 1) &&
          checkEqual(
            'bytesMoved, as a bound, against the bytes in the traffic',
            moved,
            figureValueOf(run, 'bytesMoved').atLeast ? arrived - late : arrived,
            1,
          ),
        isCopied &&
          checkAtLeast(
            'the bytes that arrived against the new owners',
            arrived,
            sum([...run.truth.gainedBytes.values()]),
          ),
      ];
    },
  },
  {
    name: 'over-least',
    judge(run) {
      // The minimum of a join or a new weight is an even share, which a hash layout may miss by luck.
      const isShare = run.scenario.faults.some(({ kind }) => kind === 'add-nodes' || kind === 'set-weight');
      if (isShare || hasWrites(run) || !isExact(run, 'bytesMovedOverLeast')) return undefined;
      return [checkAtLeast('bytesMovedOverLeast', figureValue(run, 'bytesMovedOverLeast'), 1)];
    },
  },
  {
    name: 'sums',
    judge(run) {
      const { operations, phases, ledger, longRun, moveSteps = [] } = run.record;
      const read = (name: string) => figureValueOf(run, name).value ?? 0;
      const { ok = 0, failed = 0, unknown = 0, requests = 0 } = operations[0] ?? {};
      const listed = longRun?.moves?.entries ?? ledger.flows;
      const total = read('timeToBalanceMs');
      const answered = measuredRequests(run).filter(({ isOk }) => isOk).length;
      return [
        checkEqual('outcomes against requests', ok + failed + unknown, requests),
        checkEqual('answers by phase', sum(phases.map((phase) => (phase.name === 'warm-up' ? 0 : phase.ok))), ok),
        !longRun &&
          requests > 0 &&
          checkEqual('availability', read('availability'), answered / measuredRequests(run).length),
        checkEqual('listed bytes', sum(listed.map(({ bytes }) => bytes)), run.truth.bytesAfter(-1), 1),
        checkEqual(
          'bytes of the steps',
          sum(moveSteps.map(({ bytes }) => bytes)),
          run.truth.bytesAfter(-1),
          moveSteps.length,
        ),
        checkEqual('copying and waiting', read('balanceCopyingMs') + read('balanceWaitingMs'), total),
        checkAtLeast('timeToBalanceMs against its longest step', total, read('balanceLongestStepMs')),
      ];
    },
  },
  {
    name: 'fills',
    judge({ record: { longRun }, scenario: { cluster }, truth }) {
      // An imported disk also holds a remainder of bytes that belong to no replica, and inserts make replicas unequal.
      if (longRun === undefined || cluster.stored === 'imported' || longRun.addedBytes) return undefined;
      const { capacityBytes } = mergeMachineSpec('data', cluster.data).disk;
      const bytesOn = (id: string) => sum(Array.from(truth.held.get(id) ?? [], (at) => truth.partitionBytes[at] ?? 0));
      return longRun.disks.map(
        ({ id, after }) => after !== null && checkEqual(`fill of ${id}`, after, bytesOn(id) / capacityBytes),
      );
    },
  },
  {
    name: 'busy-time',
    judge({ record: { nodes, buckets, scenario, longRun }, truth }) {
      if (longRun !== undefined) return undefined;
      return nodes.flatMap(({ id, series: { utilisation, queueMean } }) => {
        const reads = truth.reads.filter(({ node, atMs }) => node === id && atMs < scenario.durationMs).length;
        return [
          checkAtLeast(`busy time of ${id}`, sum(utilisation) * buckets.widthMs, reads * meanOf(DISK.seekMs)),
          checkAtLeast(`queue of ${id} against its utilisation`, sum(queueMean), sum(utilisation)),
        ];
      });
    },
  },
  {
    name: 'worst-p99',
    judge(run) {
      const latencies = measuredRequests(run).flatMap(({ isOk, latencyMs }) => (isOk ? latencyMs : []));
      if (latencies.length < 100) return undefined;
      const p99 = (some: number[]) => some.toSorted((a, b) => a - b)[Math.ceil(0.99 * some.length) - 1] ?? 0;
      const worst = figureValue(run, 'worstP99Ms');
      const whole = p99(latencies);
      return [
        checkEqual('allP99Ms', figureValue(run, 'allP99Ms'), whole, HISTOGRAM_TOLERANCE * whole),
        checkAtLeast('worstP99Ms against allP99Ms', worst, figureValue(run, 'allP99Ms')),
        checkAtLeast(
          'the slowest answer against worstP99Ms',
          Math.max(...latencies),
          worst,
          HISTOGRAM_TOLERANCE * worst,
        ),
      ];
    },
  },
  {
    name: 'disk-speed',
    judge(run) {
      // Moves that even out the initial layout are not timed, and lost data changes its owners without a copy.
      if (!followsPlacement(run) || hasWrites(run) || !isExact(run, 'timeToBalanceMs')) return undefined;
      const leastMs = (1_000 * Math.max(0, ...run.truth.gainedBytes.values())) / DISK.bandwidthBytesPerS;
      return [
        checkAtLeast("balanceCopyingMs against a disk's new bytes", figureValue(run, 'balanceCopyingMs'), leastMs),
      ];
    },
  },
  {
    name: 'last-byte',
    judge(run) {
      const { scenario, truth } = run;
      const starts = scenario.faults.map(({ at }) => Number(at));
      if (!isExact(run, 'timeToBalanceMs') || starts.length === 0) return undefined;
      const firstMs = Math.min(...starts);
      const time = figureValue(run, 'timeToBalanceMs');
      const lastMs = Math.max(firstMs, truth.copies.at(-1)?.atMs ?? 0);
      const charged = figureValue(run, 'bytesMoved') - figureValue(run, 'bytesMovedWithoutFault');
      const isHarmless = scenario.faults.every(({ kind }) => /^(slow-|pause-moves)/.test(kind)) && !hasWrites(run);
      // Other rebalancers, and writes that miss a replica, move data without any fault.
      const isAllCharged = followsPlacement(run) && !hasWrites(run) && truth.copies.length > 0;
      const causes = scenario.faults.flatMap(({ at, duration = 0 }) => [Number(at), Number(at) + Number(duration)]);
      const steps = (run.record.moveSteps ?? []).flatMap(({ atMs, endMs }) => (atMs === null ? [] : { atMs, endMs }));
      const isAtFault = (atMs: number) => causes.some((ms) => !checkEqual('', atMs, ms, 0.01));
      const stray = steps.find(({ atMs }) => !isAtFault(atMs));
      return [
        checkAtLeast('the time from the first fault to the last byte', lastMs - firstMs, time),
        checkAtLeast('the bytes after the first fault', truth.bytesAfter(firstMs), charged, 2),
        isHarmless && checkEqual('timeToBalanceMs of a harmless fault', time, 0),
        checkEqual('timeToBalanceMs against its steps', time, sumOfStepsMs(steps), 0.01 * (1 + steps.length)),
        isAllCharged && checkEqual('the end of the last step', lastByteMsOf(steps), lastMs, 0.01),
        isAllCharged && stray !== undefined && `no fault struck at ${stray.atMs} ms, where a step begins`,
      ];
    },
  },
  {
    name: 'reasons',
    judge: (run) => [
      run.scenario.faults.length > 0 &&
        figureValueOf(run, 'timeToBalanceMs').value === null &&
        'a fault has no time to balance',
      ...Object.entries(run.record.figures).map(
        ([name, { value, atLeast: checkAtLeast, why }]) =>
          (value === null || checkAtLeast === true) && !why && `${name} gives no reason`,
      ),
    ],
  },
  {
    name: 'unavailable',
    judge(run) {
      const { truth, record } = run;
      const { unreadable, outageMs } = truth;
      if (unreadable.length + outageMs.size === 0) return undefined;
      const lastFaultMs = Math.max(...run.scenario.faults.map(({ at }) => Number(at)));
      const isUnreadable = (key: string) =>
        unreadable.includes(partitionOf(blockName(key, 0), record.scenario.partitions));
      // An ordinary run's availability counts real requests, which may never touch the unreadable partitions or may
      // overwrite them.
      const isAsked =
        !hasWrites(run) &&
        measuredRequests(run).some(({ key, calledMs }) => calledMs > lastFaultMs && isUnreadable(key));
      const availability = figureValue(run, 'availability');
      const seconds = figureValue(run, 'unavailableSeconds');
      const isLong = record.longRun !== undefined;
      // The first seconds of a fault fail requests too, so only the time after the run shows that the outage lasts.
      const afterwards = record.longRun?.availabilityAfter?.['availability'];
      return [
        (isLong || isAsked) && !(availability < 1) && `availability is ${availability}, though data was out of reach`,
        unreadable.length > 0 && afterwards === 1 && 'no request fails after the run, though data stays out of reach',
        !(seconds > 0) && `unavailableSeconds is ${seconds}`,
        isLong && checkAtLeast('availability against its worst', availability, figureValue(run, 'worstAvailability')),
        unreadable.length > 0
          ? isExact(run, 'unavailableSeconds') && 'unavailableSeconds is exact, though it never ends'
          : checkAtLeast('unavailableSeconds', seconds, Math.max(...outageMs.values()) / 1_000),
      ];
    },
  },
  {
    name: 'missing-replicas',
    judge(run) {
      // A write can fill a replica without a copy.
      if (run.truth.degraded.length === 0 || hasWrites(run)) return undefined;
      const untilMs = run.record.longRun?.servedMs ?? run.scenario.duration;
      const lengths = run.truth.degraded.map(({ startMs, endMs }) => Math.max(0, Math.min(endMs, untilMs) - startMs));
      return [
        checkAtLeast('timeToFullRedundancyMs', figureValue(run, 'timeToFullRedundancyMs'), Math.max(...lengths), 1),
        checkAtLeast('underReplicatedSeconds', figureValue(run, 'underReplicatedSeconds'), sum(lengths) / 1_000, 0.001),
      ];
    },
  },
  {
    name: 'silent-damage',
    share: 0.4,
    async judge(run) {
      // A write can turn a damaged block into garbage.
      if (run.record.longRun !== undefined || hasWrites(run)) return undefined;
      const { record, truth } = await run.followUp(drawSilentDamage(run.random, run.scenario));
      const damaged = truth.damaged.filter(({ partitions }) => partitions > 0);
      if (damaged.length === 0) return undefined;
      return damaged.map(({ atMs, partitions }) => {
        const counted = record.durability.underReplicated[Math.floor(atMs / record.buckets.widthMs)] ?? 0;
        return checkAtLeast(`under-replicated partitions at ${atMs} ms`, counted, partitions);
      });
    },
  },
  {
    name: 'unfinished',
    judge(run) {
      const { scenario, truth } = run;
      const drained = scenario.faults.filter(
        ({ kind, duration }) => /drain|leave/.test(kind) && duration === undefined,
      );
      // A drain with a duration cancels every drain of its node when it ends, and a node with a wiped disk joins again.
      const isKept = (id: string) =>
        scenario.faults.some((each) => /drain|wipe-disk/.test(each.kind) && each['target'] === id && each['duration']);
      const isGone = (id: string) =>
        !truth.held.has(id) || (drained.some(({ target }) => target === id) && !isKept(id));
      const owed = truth.maps.last.partitions.flatMap(({ replicas }, at) =>
        truth.partitionBytes[at] && replicas.some(isGone) ? at : [],
      );
      if (owed.length === 0) return undefined;
      // A partition without a source has no bytes left to move.
      const names = ['timeToBalanceMs', ...(owed.some((at) => !truth.unreadable.includes(at)) ? ['bytesMoved'] : [])];
      return names.map(
        (name) =>
          !figureValueOf(run, name).atLeast && `${name} is no lower bound, though a node that is gone owns data`,
      );
    },
  },
  {
    name: 'crowding',
    judge({ record, truth: { maps } }) {
      const { dataShards = 1, replication } = maps.last;
      // A stripe survives the loss of as many shards as it has parity.
      const harmless = Math.max(maxReplicasInZone(maps.start), dataShards > 1 ? replication - dataShards : 0);
      if (maxReplicasInZone(maps.last) <= harmless) return undefined;
      return [
        checkSame(
          'replicas in one zone',
          record.crowding?.find(({ level }) => level === 'zone')?.most,
          maxReplicasInZone(maps.last),
        ),
      ];
    },
  },
  {
    name: 'saturation',
    judge({ record: { hotspots, overloads = [], nodes, buckets }, truth: { busy } }) {
      const sharesIn = (startMs: number, endMs: number) => {
        const samples = busy.filter(({ atMs }) => atMs >= startMs && atMs <= endMs);
        const from = samples[0];
        const to = samples.at(-1);
        // Both "hotspot" and "overload" are right while peers stop or start.
        const isSteady = samples.every(({ diskMs }) => diskMs.size === from?.diskMs.size);
        const shares = Array.from(from?.diskMs ?? [], ([id, ms]) => {
          return { id, share: ((to?.diskMs.get(id) ?? 0) - ms) / ((to?.atMs ?? 0) - (from?.atMs ?? 0)) };
        });
        return { isSteady, shares };
      };
      const findings = busy.flatMap(({ atMs }) => {
        // Heat must last two seconds. The extra 200 ms cover the buckets in which it begins and ends.
        const to = busy.find((later) => later.atMs >= atMs + 2_200);
        if (to === undefined) return [];
        const middleMs = (atMs + to.atMs) / 2;
        const covers = ({ startMs, endMs }: { startMs: number; endMs: number | null }) =>
          startMs <= middleMs && middleMs <= (endMs ?? Infinity);
        return sharesIn(atMs, to.atMs)
          .shares.filter(({ share }) => share > 0.96)
          .map(({ id }) => {
            const hotspot = hotspots.find((each) => each.id === id && covers(each));
            const period = hotspot ?? overloads.find(covers);
            if (period === undefined) return `${id} is saturated at ${middleMs} ms, but is neither hot nor overloaded`;
            const endMs = period.endMs ?? buckets.count * buckets.widthMs;
            const { isSteady, shares } = sharesIn(period.startMs, endMs);
            const peers = shares.flatMap((each) => (each.id === id ? [] : each.share));
            const queues = nodes.flatMap(({ id: other, role, series }) => {
              const queue = sum(series.queueMean.slice(period.startMs / buckets.widthMs, endMs / buckets.widthMs));
              return role === 'data' ? { other, queue } : [];
            });
            const hasLongestQueue = queues.sort((a, b) => b.queue - a.queue)[0]?.other === id;
            const isRight = hotspot
              ? sum(peers) < 0.8 * peers.length || hasLongestQueue
              : sum(peers) >= peers.length / 2;
            return isSteady && !isRight && `${id} is ${hotspot ? 'a hotspot' : 'overloaded'} beside peers at ${peers}`;
          });
      });
      return findings.length === 0 ? undefined : findings;
    },
  },
  {
    name: 'store-heals',
    judge({ record }) {
      // The drawn faults exceed what the store must survive, so its other checks may rightly report lost data.
      const checks = record.checks.filter(({ id }) => id === 'I8' || id === 'I8-leftovers');
      return checks.length === 0
        ? undefined
        : checks.map(({ id, verdict, detail }) => verdict === 'violated' && `${id}: ${detail}`);
    },
  },
];

function measuredRequests({ truth, scenario: { warmup, duration } }: AuditedRun) {
  return truth.requests.filter(({ calledMs }) => calledMs >= warmup && calledMs < duration);
}

function maxReplicasInZone({ nodes, partitions }: ClusterMap): number {
  const zones = partitions.map(({ replicas }) => replicas.map((owner) => nodes.find(({ id }) => id === owner)?.zone));
  return Math.max(...zones.flatMap((all) => all.map((zone) => all.filter((other) => other === zone).length)));
}
