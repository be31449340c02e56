import type { ParsedScenarioFault, Scenario, ScenarioInput } from '../experiment/schema/scenario-schema.ts';
import type { FocusName } from '../mutants/mutant.ts';
import { RandomChoices } from '../simulator/kernel/random-choices.ts';
import { withDrawnCode } from './draw-code.ts';
import { asMoreCopiesTrial, TRIM_AFTER_MISSED_WRITES, withMoreCopiesFirst } from './draw-copies.ts';
import { asLongTrial, withLongFaults } from './draw-long.ts';
import { asOldShardsTrial, withOldShards } from './draw-old-shards.ts';
import { OLDER_DISK, withOlderMetadata } from './draw-rollback.ts';
import type { FaultSource, Mode } from './fault-source.ts';
import { NUDGED_WEIGHT } from './fault-sources.ts';
import {
  CUT_OFF,
  DISRUPTED_MEMBERS,
  FAILING_SYNCS,
  FLICKERING_POWER,
  FULL_AND_FAILING,
  HIDDEN_BLOCKS,
  HUNG_LEADER,
  LOST_DISK,
  LOST_MEMBER,
  LOST_SOLE_REPLICA,
  OPERATIONS,
  POWER_CUT,
  RESTARTED_MEMBERS,
  RESTARTED_NODES,
  ROTTEN_DISK,
  STAGGERED_RESTART,
  sourcesOfKinds,
} from './focus-faults.ts';
import {
  asReadOnly,
  asSmallTrial,
  withCluster,
  withManyKeys,
  withMinNodes,
  withMix,
  withSettings,
  withSlowDisks,
  withTraffic,
} from './focus-shapes.ts';

/** A bias of the search towards conditions that unbiased trials seldom meet. */
export interface Focus {
  readonly about: string;
  /** The kinds of faults to draw from; by default a random half of all kinds. */
  readonly faults?: readonly FaultSource[];
  /** The mode of every trial; by default most have mode `all`. */
  readonly mode?: Mode;
  /** Whether every trial changes its number of copies, among its other faults. */
  readonly changesCopies?: true;
  /** Changes the scenario before its faults are drawn. */
  shape?(input: ScenarioInput, seed: number): ScenarioInput;
  /** Arranges the drawn faults in a sequence that random draws would rarely produce. */
  script?(drawn: readonly ParsedScenarioFault[], seed: number, cluster: Scenario['cluster']): ParsedScenarioFault[];
}

/** Log segments so small that they fill up and are compacted all the time. */
const SMALL_SEGMENTS = { segmentBytes: 16_384, compactionLiveShare: 0.9 };

/** Leases that outlast an election: the next leader renews them before the old one misses a heartbeat. */
const LONG_LEASES = {
  heartbeatMs: 200,
  leaseMs: 2_500,
  suspectAfterMs: 2_500,
  downAfterMs: 2_600,
  replaceAfterMs: 20_000,
};

/** Metadata compacts as early as it may, so the log entries that a stopped member missed are gone when it returns. */
const EARLY_COMPACTION = {
  heartbeatMs: 200,
  garbageGraceMs: 1_000,
  tombstoneMs: 1_000,
  tokenRevisions: 300,
  listHistory: { versions: 0 },
  snapshotBytes: 1_024,
};

const withThreeMembers = (input: ScenarioInput) =>
  asSmallTrial(withCluster(input, { metadata: { count: 3 }, network: {} }));

/** All foci, by the name that `evenkeel fuzz --focus` takes. */
export const FOCI: Readonly<Record<FocusName, Focus>> = {
  elections: {
    about: 'metadata members, mostly the leader, stop or are cut off during conflicting writes',
    faults: [DISRUPTED_MEMBERS],
    shape: withThreeMembers,
  },
  'hung-leaders': {
    about: 'a metadata group whose leader waits for its disk for longer than a lease lasts',
    faults: [HUNG_LEADER],
    shape: (input) => withSettings(withThreeMembers(input), 'metadata', LONG_LEASES),
  },
  watches: {
    about: 'the map changes while metadata members are cut off, and clients ask any member for it',
    faults: [DISRUPTED_MEMBERS, ...sourcesOfKinds('set-weight', 'add-nodes')],
    shape: (input) => {
      const spread = withMinNodes(withCluster(asSmallTrial(input), { metadata: { count: 3 }, network: {} }), 5, 3);
      return withSettings(spread, 'client', { metadataReads: 'any', mapPollMs: 300 });
    },
  },
  operations: {
    about: 'nodes that join and leave, weights that change, leaders that hand over; no faults',
    faults: OPERATIONS,
    shape: (input) => withMinNodes(input, 6, 3),
  },
  'lossy-operations': {
    about: 'the same on a network that loses one message in ten, and a quiet time in which every process must catch up',
    faults: OPERATIONS,
    shape: (input) => {
      const lossy = withCluster(withMinNodes(asSmallTrial(input), 6, 3), { network: { lossRate: 0.1 } });
      return { ...lossy, checks: { rest: 60_000 } };
    },
  },
  joins: {
    about: 'nodes join or leave under a read-only load, so the bytes that must move are known',
    faults: sourcesOfKinds('add-nodes', 'drain'),
    shape: asReadOnly,
  },
  weights: {
    about: 'small changes of weight under a read-only load',
    faults: [NUDGED_WEIGHT],
    shape: asReadOnly,
  },
  'ignored-weights': {
    about: 'nodes of unequal weight under a rebalancer that evens out their numbers of partitions',
    faults: [NUDGED_WEIGHT],
    shape: (input) => {
      const still = asReadOnly(input);
      const data = { ...still.cluster.data, overrides: { 'data-1': { weight: 4 } } };
      // Moves during the initial fill cannot be judged, so the rebalancer waits until it is over.
      return withSettings(withCluster(still, { data, rebalancer: 'watermarks' }), 'metadata', { settleMs: 5_000 });
    },
  },
  moves: {
    about: 'a single copy of everything, which moves all the time, between nodes that are slow or cut off',
    faults: sourcesOfKinds('add-nodes', 'drain', 'set-weight', 'isolate', 'slow-disk', 'partition'),
    shape: (input) =>
      withMinNodes(withCluster(asSmallTrial(input), { partitions: 16, replication: 1, writeQuorum: 1 }), 6, 3),
  },
  'cut-off': {
    about: 'nodes and gateways that reach each other, but no metadata, while the map changes',
    faults: [CUT_OFF, CUT_OFF, ...sourcesOfKinds('add-nodes', 'set-weight', 'pause')],
    shape: (input) => withCluster(withMinNodes(asSmallTrial(input), 5, 3), { gateways: { count: 3 }, network: {} }),
  },
  'lost-disks': {
    about: 'disks that are lost, and crashes',
    faults: sourcesOfKinds('wipe-disk', 'crash', 'slow-disk'),
    shape: (input) => withCluster(input, { replication: 3, writeQuorum: 2 }),
  },
  'scarce-retries': {
    about: 'reads from nodes that crash or turn slow, through gateways with a small retry budget',
    faults: sourcesOfKinds('crash', 'crash', 'slow-disk', 'pause'),
    shape: (input) => {
      const retryBudget = { ratio: 0.1, burst: 1 };
      const scarce = withSettings(asSmallTrial(input), 'gateway', {
        retryBudget,
        maxAttempts: 4,
        attemptTimeoutMs: 50,
      });
      return withMix(scarce, { get: 10, put: 1 });
    },
  },
  'lost-members': {
    about: 'metadata nodes that come back with empty disks',
    faults: [LOST_MEMBER, ...sourcesOfKinds('slow-disk', 'delay', 'packet-loss')],
    shape: (input) => asSmallTrial(withCluster(input, { metadata: { count: 5 } })),
  },
  'new-machines': {
    about: 'metadata nodes that are replaced by blank machines, while others restart',
    faults: [...sourcesOfKinds('replace-machine', 'replace-machine'), RESTARTED_MEMBERS, DISRUPTED_MEMBERS],
    shape: withThreeMembers,
  },
  'lone-member': {
    about: 'the only metadata node comes back with an empty disk, and so do data nodes',
    mode: 'safety',
    faults: [LOST_MEMBER, ...sourcesOfKinds('wipe-disk', 'crash')],
    shape: (input) => asSmallTrial(withCluster(input, { metadata: { count: 1 } })),
  },
  'power-cuts': {
    about: 'power cuts, failing syncs and slow disks',
    faults: [POWER_CUT, ...sourcesOfKinds('sync-failure', 'slow-disk')],
    shape: (input) => asSmallTrial(withCluster(input, { metadata: { count: 3 } })),
  },
  'late-nodes': {
    about: 'after a power cut, a leader is elected while the data nodes are still down',
    faults: [STAGGERED_RESTART],
    shape: asSmallTrial,
  },
  'failing-syncs': {
    about: 'a single copy of everything, on disks whose syncs take long, and fail before the power does',
    faults: [FAILING_SYNCS, POWER_CUT],
    shape: (input) => withSlowDisks(withManyKeys(withCluster(asSmallTrial(input), { replication: 1, writeQuorum: 1 }))),
  },
  'full-and-failing': {
    about: 'syncs and writes fail on disks that are full, between frequent snapshots and power cuts',
    faults: [FULL_AND_FAILING, FULL_AND_FAILING, POWER_CUT],
    shape: (input, seed) => {
      const small = asSmallTrial(withCluster(input, { metadata: { count: seed % 2 === 0 ? 1 : 3 } }));
      return withSettings(small, 'metadata', { snapshotBytes: 1_024 });
    },
  },
  snapshots: {
    about: 'metadata restarts from frequent snapshots while conditional writes are retried',
    faults: [RESTARTED_MEMBERS, RESTARTED_MEMBERS, DISRUPTED_MEMBERS, ...sourcesOfKinds('wipe-disk')],
    shape: (input) => {
      const small = withThreeMembers(input);
      const cut = withSettings(small, 'metadata', { snapshotBytes: 1_024 });
      const mix = { get: 2, put: 2, putIfAbsent: 3, putIfMatch: 2, delete: 3, list: 1, head: 1 };
      return withTraffic(withMix(cut, mix), { rate: 120, keys: { count: 4 } });
    },
  },
  'torn-snapshots': {
    about: 'metadata loses power again and again while slow disks write its frequent snapshots',
    faults: [FLICKERING_POWER],
    shape: (input) => {
      const slow = withCluster(withThreeMembers(input), { metadata: { count: 3, disk: { sync: 20 } } });
      const cut = withSettings(slow, 'metadata', {
        snapshotBytes: 1_024,
        tokenRevisions: 16,
        listHistory: { versions: 0 },
        garbageGraceMs: 500,
        raft: { tickMs: 30 },
      });
      return withTraffic(cut, { rate: 200, keys: { count: 3 }, mix: { putIfAbsent: 1 } });
    },
  },
  'last-copies': {
    about: 'reads from nodes that have lost their disks, with a small retry budget',
    faults: [LOST_DISK],
    shape: (input) => {
      const replicated = withCluster(asSmallTrial(input), { replication: 3, writeQuorum: 3 });
      return withMix(withSettings(replicated, 'gateway', { retryBudget: { ratio: 0, burst: 1 } }), { get: 10, put: 1 });
    },
  },
  'forgotten-deletes': {
    about: 'members miss deletes whose tombstones expire before they return; any member answers reads',
    faults: [DISRUPTED_MEMBERS],
    shape: (input) => {
      const small = withThreeMembers(input);
      const forgetful = withSettings(withSettings(small, 'metadata', EARLY_COMPACTION), 'client', {
        metadataReads: 'any',
      });
      return withTraffic(forgetful, { rate: 400, keys: { count: 400 }, mix: { put: 1, delete: 1, head: 1 } });
    },
  },
  listings: {
    about: 'listings of several pages while keys come and go',
    faults: [DISRUPTED_MEMBERS],
    shape: (input) =>
      withTraffic(
        withMix(asSmallTrial(withCluster(input, { metadata: { count: 3 } })), { put: 4, delete: 4, listFolders: 6 }),
        { keys: { count: 240 }, rate: 100 },
      ),
  },
  compaction: {
    about: 'a single copy of everything in small segments that are rewritten all the time, slow syncs, and power cuts',
    faults: [POWER_CUT],
    shape: (input) => {
      const slow = withSlowDisks(withCluster(asSmallTrial(input), { replication: 1, writeQuorum: 1 }));
      const metadata = { garbageGraceMs: 1_000 };
      const small = withSettings(withSettings(slow, 'metadata', metadata), 'dataNode', SMALL_SEGMENTS);
      return withMix(withManyKeys(small), { delete: 1 });
    },
  },
  tombstones: {
    about: 'cold blocks of which some are deleted, beside hot ones that are rewritten all the time, and restarts',
    faults: [RESTARTED_NODES],
    shape: (input) => {
      const metadata = { garbageGraceMs: 1_000 };
      const small = withSettings(withSettings(asSmallTrial(input), 'metadata', metadata), 'dataNode', {
        segmentBytes: 16_384,
        compactionLiveShare: 0.5,
      });
      const keys = { count: 200, popularity: { kind: 'zipf', exponent: 1.3 } };
      return withTraffic(small, { keys, rate: 100, mix: { put: 4, delete: 2 } });
    },
  },
  'lone-replicas': {
    about: 'writes while all data nodes but one are out of reach, and then its disk is lost',
    faults: [LOST_SOLE_REPLICA],
    shape: (input) => {
      const { data } = input.cluster;
      const few = withCluster(asSmallTrial(input), {
        network: {},
        data: { ...data, count: 3, standby: 0, overrides: {} },
      });
      return withManyKeys(few);
    },
  },
  orphans: {
    about: 'uploads that fail half-way, and a quick collection of what they leave',
    faults: sourcesOfKinds('packet-loss', 'slow-disk', 'delay', 'isolate', 'pause'),
    shape: (input) =>
      withSettings(input, 'metadata', { orphans: { graceMs: 12_000, mismatchMs: 300, everyMs: 500, perRound: 32 } }),
  },
  leftovers: {
    about: 'a long idle time after the traffic, in which all garbage must be collected',
    faults: sourcesOfKinds('crash', 'drain', 'isolate'),
    shape: (input) => {
      const metadata = { garbageGraceMs: 2_000, orphans: { graceMs: 10_000, mismatchMs: 500, everyMs: 1_000 } };
      const small = withSettings(withSettings(asSmallTrial(input), 'metadata', metadata), 'dataNode', SMALL_SEGMENTS);
      return { ...withMix(small, { put: 4, delete: 3 }), convergeWithin: 20_000, checks: { rest: 120_000 } };
    },
  },
  rot: {
    about: 'bit rot on disks, a frequent scrub, and time enough for it',
    faults: [ROTTEN_DISK],
    shape: (input) => {
      const copies = withCluster(asSmallTrial(input), { replication: 3, writeQuorum: 3, network: {} });
      const scrubbed = withSettings(copies, 'dataNode', {
        scrub: 'on',
        scrubPassMs: 2_000,
        scrubPatienceMs: 20,
        scrubBytesPerSecond: 10_000_000,
        scrubWindowBytes: 262_144,
      });
      return { ...withTraffic(scrubbed, { keys: { count: 60 } }), checks: { rest: 60_000 } };
    },
  },
  'rot-and-moves': {
    about: 'a rotten disk that is never scrubbed, while replicas move between two copies of everything',
    faults: [ROTTEN_DISK, ROTTEN_DISK, ...sourcesOfKinds('add-nodes', 'drain', 'set-weight')],
    shape: (input) => {
      const copies = withCluster(asSmallTrial(input), { partitions: 16, replication: 2, writeQuorum: 2, network: {} });
      const moving = withSettings(withMinNodes(copies, 6, 3), 'dataNode', { scrub: 'off' });
      return withTraffic(moving, { keys: { count: 120 } });
    },
  },
  'small-disks': {
    about: 'disks that are nearly full, and weights that ask for more than fits',
    faults: [...sourcesOfKinds('set-weight', 'set-weight', 'drain', 'add-nodes')],
    shape: (input) => {
      const roomy = withMinNodes(withCluster(asSmallTrial(input), { partitions: 32, network: {} }), 6, 1);
      const { data } = roomy.cluster;
      const full = withCluster(roomy, { data: { ...data, disk: { capacity: 8_000_000 } } });
      const sizes = { kind: 'fixed', bytes: 65_536 };
      return withTraffic(full, { sizes, keys: { count: 160 }, mix: { get: 10, put: 1 }, rate: 30 });
    },
  },
  'short-timeouts': {
    about: 'large objects in many blocks, with time-outs that only a lightly loaded store meets; no faults',
    faults: [],
    shape: (input) => {
      const narrow = withCluster(asSmallTrial(input), { gateways: { count: 1 }, network: {} });
      const hasty = withSettings(narrow, 'gateway', { attemptTimeoutMs: 50, maxAttempts: 1 });
      const cut = withSettings(hasty, 'client', { blockBytes: 16_384, parallelBlocks: 4, maxAttempts: 1 });
      return withTraffic(cut, { rate: 5, keys: { count: 60 }, sizes: { kind: 'fixed', bytes: 262_144 } });
    },
  },
  'slow-metadata': {
    about: 'a network on which metadata takes longer to answer than data nodes wait between two heartbeats',
    faults: sourcesOfKinds('set-weight', 'add-nodes', 'pause'),
    shape: (input) => {
      const latency = { 'cross-zone': { kind: 'fixed' as const, meanMs: 60 } };
      const far = withCluster(asSmallTrial(input), {
        zones: ['a', 'b', 'c'],
        metadata: { count: 3 },
        network: { latency },
      });
      // No read can succeed in less than a round trip.
      const reachable = withSettings(far, 'gateway', { attemptTimeoutMs: 250 });
      return withSettings(withSettings(reachable, 'metadata', LONG_LEASES), 'client', { metadataTimeoutMs: 1_000 });
    },
  },
  'lost-blocks': {
    about: 'disks that are lost with the only copy of some blocks of large objects',
    mode: 'safety',
    faults: [LOST_DISK],
    shape: (input) => {
      const single = withCluster(asSmallTrial(input), { partitions: 16, replication: 1, writeQuorum: 1 });
      const cut = withSettings(single, 'client', { blockBytes: 16_384 });
      return withTraffic(cut, { rate: 20, keys: { count: 120 }, sizes: { kind: 'fixed', bytes: 65_536 } });
    },
  },
  'late-moves': {
    about: 'moves that outlast the traffic, and copies that are dropped soon after',
    faults: sourcesOfKinds('set-weight', 'add-nodes', 'drain'),
    shape: (input) => {
      const spread = withCluster(withMinNodes(asSmallTrial(input), 6, 3), {
        partitions: 32,
        replication: 2,
        network: {},
      });
      const slow = withSettings(spread, 'metadata', {
        dropGraceMs: 200,
        garbageGraceMs: 1_000,
        orphans: { graceMs: 3_500, mismatchMs: 300, everyMs: 300 },
        transfers: { moves: 1, bytesPerSecond: 60_000 },
      });
      const hurried = withSettings(slow, 'client', { deadlineMs: 3_000 });
      const filled = withTraffic(hurried, { keys: { count: 200 }, sizes: { kind: 'fixed', bytes: 16_384 } });
      // Unknown blocks count only after the grace of orphans, so the run ends after that, while data still moves.
      return { ...filled, checks: { rest: 7_000 } };
    },
  },
  copies: { about: 'the number of copies goes up or down, up to three times, under all kinds of faults', changesCopies: true },
  'more-copies': {
    about: 'one copy becomes three, and then come faults that only the higher quorum survives',
    faults: [],
    mode: 'all',
    shape: asMoreCopiesTrial,
    script: withMoreCopiesFirst,
  },
  'fewer-copies': {
    about: 'the number of copies goes down while some replicas lack the writes that they missed',
    faults: [TRIM_AFTER_MISSED_WRITES],
    shape: (input) => withManyKeys(asSmallTrial(input)),
  },
  codes: { about: 'an erasure code from 2+1 to 8+3, under all kinds of faults', shape: withDrawnCode },
  'rot-and-rebuilds': {
    about: 'a rotten disk that is never scrubbed, while the shards of another disk are rebuilt',
    faults: [ROTTEN_DISK, LOST_DISK],
    mode: 'all',
    shape: (input) => {
      const coded = withCluster(asSmallTrial(input), { code: '2+2', writeQuorum: 4, rebalancer: 'none', network: {} });
      return withTraffic(withSettings(coded, 'dataNode', { scrub: 'off' }), { keys: { count: 200 }, rate: 20 });
    },
  },
  'bad-sectors': {
    about: 'bad sectors hide the last copies of blocks for a while, on nodes that restart and are drained',
    faults: [HIDDEN_BLOCKS, HIDDEN_BLOCKS, RESTARTED_MEMBERS, ...sourcesOfKinds('bad-sectors', 'set-weight')],
    mode: 'all',
    shape: (input, seed) => {
      const copies = new RandomChoices(seed, 'copies').pick([1, 1, 2]);
      const few = withCluster(asSmallTrial(input), {
        partitions: 8,
        replication: copies,
        writeQuorum: copies,
        network: {},
      });
      const hasty = withSettings(withMinNodes({ ...few, duration: 25_000 }, 6, 0), 'dataNode', { unreadableMs: 2_000 });
      return withTraffic(hasty, { keys: { count: 120 }, rate: 10, mix: { get: 8, put: 1, delete: 1 } });
    },
  },
  'older-metadata': {
    about: 'all members of metadata run on older disks for longer than the grace of orphans, then on the right ones',
    faults: [RESTARTED_NODES, POWER_CUT, ...sourcesOfKinds('pause', 'isolate', 'duplicate', 'reorder')],
    mode: 'all',
    shape: (input) => {
      const small = withCluster({ ...asSmallTrial(input), duration: 22_000 }, { network: {} });
      const eager = withSettings(small, 'metadata', { orphans: { graceMs: 3_500, mismatchMs: 300, everyMs: 300 } });
      return withTraffic(withSettings(eager, 'client', { deadlineMs: 3_000 }), { keys: { count: 200 }, rate: 40 });
    },
    script: withOlderMetadata,
  },
  'older-disks': {
    about: 'a data node goes on from an older copy of its disk, among restarts, elections and moves',
    faults: [OLDER_DISK, OLDER_DISK, RESTARTED_NODES, DISRUPTED_MEMBERS, ...sourcesOfKinds('set-weight')],
    shape: (input) => withManyKeys(withThreeMembers(input)),
  },
  'old-shards': {
    about: 'old disks are put back under an erasure code, after their nodes have taken other positions',
    faults: [RESTARTED_NODES, DISRUPTED_MEMBERS],
    mode: 'all',
    shape: asOldShardsTrial,
    script: withOldShards,
  },
  'long-faults': {
    about: 'faults of any kind that last for minutes, and so outlast the default timers',
    shape: asLongTrial,
    script: withLongFaults,
  },
  'long-read-errors': {
    about: 'disks fail their reads for minutes or for good, while nodes crash, lose their disks and are drained',
    faults: sourcesOfKinds('read-errors', 'read-errors', 'read-errors', 'crash', 'wipe-disk', 'drain', 'set-weight'),
    shape: asLongTrial,
    script: withLongFaults,
  },
  'played-twice': {
    about: 'trials of any kind, each played again: both runs must be identical',
    shape: (input) => ({ ...input, checks: { determinism: true } }),
  },
};

export function isFocus(name: string): name is FocusName {
  return Object.hasOwn(FOCI, name);
}
