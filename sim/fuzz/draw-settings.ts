import type { ScenarioInput } from '../experiment/schema/scenario-schema.ts';
import type { RandomChoices } from '../simulator/kernel/random-choices.ts';

type Settings = NonNullable<ScenarioInput['cluster']['settings']>;
type SettingValues = Readonly<Record<string, unknown>>;

/** Groups of settings of the components, each of which a trial may leave at its defaults. */
export const SETTINGS_GROUPS = [
  'client-limits',
  'client-cache',
  'client-hedging',
  'client-reads',
  'gateway-limits',
  'gateway-policies',
  'gateway-layers',
  'disk-layout',
  'scrub',
  'leases',
  'log',
  'history',
  'collection',
  'transfers',
  'health',
] as const;
type SettingsGroup = (typeof SETTINGS_GROUPS)[number];

/**
 * Timers of the failure detector. They are short, so that a replacement that takes minutes in production fits in a
 * trial.
 */
const DETECTION = [
  { heartbeatMs: 500, leaseMs: 2_000, suspectAfterMs: 1_500, downAfterMs: 2_500, replaceAfterMs: 6_000 },
  { heartbeatMs: 250, leaseMs: 1_000, suspectAfterMs: 700, downAfterMs: 1_200, replaceAfterMs: 2_500 },
  { heartbeatMs: 1_000, leaseMs: 4_000, suspectAfterMs: 3_000, downAfterMs: 5_000, replaceAfterMs: 12_000 },
] as const;

/** The longest deadline of a client. Garbage collection by age must wait longer than this. */
const MAX_DEADLINE_MS = 5_000;

/** Draws the components' settings. Groups that are not among the `features` keep their defaults. */
export function drawSettings(random: RandomChoices, features: ReadonlySet<string>): Settings {
  const ifEnabled = (group: SettingsGroup, part: (random: RandomChoices) => SettingValues): SettingValues =>
    features.has(group) ? part(random) : {};
  return {
    client: {
      ...ifEnabled('client-limits', drawClientLimits),
      ...ifEnabled('client-cache', drawClientCache),
      ...ifEnabled('client-hedging', drawHedging),
      ...ifEnabled('client-reads', () => ({ metadataReads: 'any' })),
    },
    gateway: {
      ...ifEnabled('gateway-limits', drawGatewayLimits),
      ...ifEnabled('gateway-policies', drawHealthPolicies),
      ...ifEnabled('gateway-layers', drawLayers),
    },
    dataNode: {
      ...ifEnabled('disk-layout', drawDiskLayout),
      ...ifEnabled('scrub', drawScrub),
      ...ifEnabled('leases', () => ({ leaseGuards: 'reads-and-writes' })),
    },
    metadata: {
      ...random.pick(DETECTION),
      garbageGraceMs: random.pick([MAX_DEADLINE_MS + 1_000, 10_000, 20_000]),
      tombstoneMs: random.pick([20_000, 60_000]),
      dropGraceMs: random.pick([500, 3_000]),
      ...ifEnabled('log', drawMetadataLog),
      ...ifEnabled('history', drawListHistory),
      ...ifEnabled('collection', drawGarbageCollection),
      ...ifEnabled('transfers', drawTransfers),
      ...ifEnabled('health', drawFailureDetection),
    },
  };
}

function drawClientLimits(random: RandomChoices): SettingValues {
  return {
    blockBytes: random.pick([16_384, 65_536]),
    parallelBlocks: random.integer(2, 4),
    deadlineMs: random.pick([3_000, MAX_DEADLINE_MS]),
    gatewayTimeoutMs: random.pick([400, 1_200]),
    maxAttempts: random.integer(1, 6),
    retryBudget: { ratio: random.pick([0.1, 1]), burst: random.pick([10, 100]) },
    metadataTimeoutMs: random.pick([100, 500]),
  };
}

function drawClientCache(random: RandomChoices): SettingValues {
  return { cacheBytes: random.logUniform(1_000, 1_000_000), cachedBodyBytes: random.logUniform(100, 262_144) };
}

function drawHedging(random: RandomChoices): SettingValues {
  return {
    hedge: { quantile: random.pick([0.5, 0.9]), maxExtra: random.pick([0.05, 1]), burst: random.pick([1, 20]) },
  };
}

function drawGatewayLimits(random: RandomChoices): SettingValues {
  return {
    attemptTimeoutMs: random.pick([50, 250, 1_000]),
    writeTimeoutMs: random.pick([150, 1_000]),
    maxAttempts: random.integer(1, 4),
    retryBudget: { ratio: random.pick([0.2, 1]), burst: random.pick([10, 100]) },
    retryBackoff: { baseMs: random.pick([0, 5]) },
    confirmEveryMs: random.pick([50, 500]),
    maxInFlight: random.pick([16, 4_096]),
  };
}

/** Health policies of the gateway, with short intervals because a trial is short. */
function drawHealthPolicies(random: RandomChoices): SettingValues {
  const all: SettingValues = {
    outlierEjection: {
      intervalMs: random.pick([500, 2_000]),
      baseEjectionMs: random.pick([500, 5_000]),
      maxEjectedShare: random.pick([0.1, 0.5, 1]),
      consecutiveFaults: random.pick([0, 1, 5]),
      failureShare: { threshold: random.pick([0.3, 1]), minimumRequests: 5, minimumBackends: 2 },
    },
    circuitBreaker: {
      consecutiveFaults: random.pick([0, 1, 5]),
      failureShare: random.pick([0.2, 1]),
      minimumCalls: random.pick([2, 20]),
      openMs: random.pick([200, 3_000]),
      probes: random.integer(1, 3),
    },
    backendLimits: { maxRequests: random.pick([8, 1_024]), maxRetries: random.pick([0, 3]) },
    slowStart: { windowMs: random.pick([500, 5_000]), aggression: random.pick([0.5, 2]) },
    panicShare: random.pick([0.3, 0.7]),
    passiveHealth: {
      maxFails: random.integer(0, 3),
      failTimeoutMs: random.pick([500, 10_000]),
      countTimeouts: random.flipCoin(),
    },
  };
  return Object.fromEntries(random.subset(Object.entries(all)));
}

function drawLayers(random: RandomChoices): SettingValues {
  const names = ['access-log', 'deadline', 'max-body', 'max-per-client', 'max-in-flight', 'adaptive-concurrency'];
  return {
    middleware: random.sample(names, random.integer(0, names.length)),
    deadlineMarginMs: random.pick([0, 50]),
    maxInFlightPerClient: random.pick([16, 256]),
    adaptiveConcurrency: { initialLimit: random.pick([16, 100]), minLimit: 4, windowRequests: random.pick([5, 50]) },
    accessLog: { everyNth: 1, entries: random.pick([1, 64]) },
  };
}

function drawDiskLayout(random: RandomChoices): SettingValues {
  return {
    segmentBytes: random.logUniform(65_536, 4_194_304),
    compactionLiveShare: random.pick([0, 0.5, 0.9]),
    compactionPatienceMs: random.pick([5, 50]),
    scanWindowBytes: random.pick([4_096, 262_144]),
    transferWindow: random.integer(1, 4),
    transferTimeoutMs: random.pick([500, 5_000]),
    transferRounds: random.integer(1, 3),
    maxCopiesOut: random.pick([1, 16]),
    unreachableMs: random.pick([1_000, 10_000]),
  };
}

/** Scrub passes that finish within a trial. */
function drawScrub(random: RandomChoices): SettingValues {
  return {
    scrubPassMs: random.pick([1_000, 5_000]),
    scrubBytesPerSecond: random.logUniform(100_000, 100_000_000),
    scrubWindowBytes: random.pick([4_096, 262_144]),
    scrubCheckpointMs: random.pick([200, 3_000]),
    scrubPatienceMs: random.pick([20, 1_000]),
    yieldAboveInFlight: random.pick([0, 4]),
  };
}

/** An idempotency token stays valid while a client may retry, however few revisions are kept. */
function drawMetadataLog(random: RandomChoices): SettingValues {
  return { snapshotBytes: random.logUniform(2_048, 65_536), tokenRevisions: random.logUniform(50, 8_192) };
}

/** Metadata keeps so few revisions that listings of several pages run into compaction. */
function drawListHistory(random: RandomChoices): SettingValues {
  return { listHistory: { versions: random.pick([0, 5, 100]), ms: random.pick([500, 10_000]) } };
}

/** Garbage collection that runs within a trial. */
function drawGarbageCollection(random: RandomChoices): SettingValues {
  return {
    orphans: {
      graceMs: random.pick([MAX_DEADLINE_MS + 1_000, 10_000]),
      mismatchMs: random.pick([500, 3_000]),
      everyMs: random.pick([1_000, 5_000]),
      perRound: random.integer(1, 4),
    },
    tombstoneMs: 20_000,
    garbageGraceMs: MAX_DEADLINE_MS + 1_000,
  };
}

function drawTransfers(random: RandomChoices): SettingValues {
  return {
    transfers: {
      repairs: random.integer(1, 8),
      moves: random.integer(1, 4),
      perNode: random.integer(1, 3),
      bytesPerSecond: random.logUniform(1_000_000, 100_000_000),
      attempts: random.integer(1, 3),
      silenceMs: random.pick([3_000, 10_000]),
      backoffMs: random.pick([500, 3_000]),
      clientP99LimitMs: random.pick([5, 250]),
    },
    settleMs: random.pick([200, 2_000]),
    hysteresisMs: random.pick([5_000, 60_000]),
  };
}

function drawFailureDetection(random: RandomChoices): SettingValues {
  return {
    flapHoldMs: random.pick([500, 5_000]),
    safeMode: { share: random.pick([0.5, 1]), limitMs: random.pick([3_000, 30_000]) },
    suspicion: {
      peers: random.integer(1, 3),
      windowMs: random.pick([1_000, 5_000]),
      holdMs: random.pick([500, 5_000]),
    },
    gray: {
      slowFactor: random.pick([1.5, 4]),
      slowLeastMs: random.pick([2, 20]),
      errorShare: random.pick([0.1, 0.5]),
      leastAttempts: random.pick([2, 8]),
      windows: random.integer(1, 3),
      holdMs: random.pick([500, 10_000]),
    },
  };
}
