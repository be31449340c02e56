import type { ScenarioInput } from '../experiment/schema/scenario-schema.ts';
import type { RandomChoices } from './random-choices.ts';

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
export function drawSettings(draws: RandomChoices, features: ReadonlySet<string>): Settings {
  const ifEnabled = (group: SettingsGroup, part: (draws: RandomChoices) => SettingValues): SettingValues =>
    features.has(group) ? part(draws) : {};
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
      ...draws.pick(DETECTION),
      garbageGraceMs: draws.pick([MAX_DEADLINE_MS + 1_000, 10_000, 20_000]),
      tombstoneMs: draws.pick([20_000, 60_000]),
      dropGraceMs: draws.pick([500, 3_000]),
      ...ifEnabled('log', drawMetadataLog),
      ...ifEnabled('history', drawListHistory),
      ...ifEnabled('collection', drawGarbageCollection),
      ...ifEnabled('transfers', drawTransfers),
      ...ifEnabled('health', drawFailureDetection),
    },
  };
}

function drawClientLimits(draws: RandomChoices): SettingValues {
  return {
    blockBytes: draws.pick([16_384, 65_536]),
    parallelBlocks: draws.integer(2, 4),
    deadlineMs: draws.pick([3_000, MAX_DEADLINE_MS]),
    gatewayTimeoutMs: draws.pick([400, 1_200]),
    maxAttempts: draws.integer(1, 6),
    retryBudget: { ratio: draws.pick([0.1, 1]), burst: draws.pick([10, 100]) },
    metadataTimeoutMs: draws.pick([100, 500]),
  };
}

function drawClientCache(draws: RandomChoices): SettingValues {
  return { cacheBytes: draws.logUniform(1_000, 1_000_000), cachedBodyBytes: draws.logUniform(100, 262_144) };
}

function drawHedging(draws: RandomChoices): SettingValues {
  return { hedge: { quantile: draws.pick([0.5, 0.9]), maxExtra: draws.pick([0.05, 1]), burst: draws.pick([1, 20]) } };
}

function drawGatewayLimits(draws: RandomChoices): SettingValues {
  return {
    attemptTimeoutMs: draws.pick([50, 250, 1_000]),
    writeTimeoutMs: draws.pick([150, 1_000]),
    maxAttempts: draws.integer(1, 4),
    retryBudget: { ratio: draws.pick([0.2, 1]), burst: draws.pick([10, 100]) },
    retryBackoff: { baseMs: draws.pick([0, 5]) },
    confirmEveryMs: draws.pick([50, 500]),
    maxInFlight: draws.pick([16, 4_096]),
  };
}

/** Health policies of the gateway, with short intervals because a trial is short. */
function drawHealthPolicies(draws: RandomChoices): SettingValues {
  const all: SettingValues = {
    outlierEjection: {
      intervalMs: draws.pick([500, 2_000]),
      baseEjectionMs: draws.pick([500, 5_000]),
      maxEjectedShare: draws.pick([0.1, 0.5, 1]),
      consecutiveFaults: draws.pick([0, 1, 5]),
      failureShare: { threshold: draws.pick([0.3, 1]), minimumRequests: 5, minimumBackends: 2 },
    },
    circuitBreaker: {
      consecutiveFaults: draws.pick([0, 1, 5]),
      failureShare: draws.pick([0.2, 1]),
      minimumCalls: draws.pick([2, 20]),
      openMs: draws.pick([200, 3_000]),
      probes: draws.integer(1, 3),
    },
    backendLimits: { maxRequests: draws.pick([8, 1_024]), maxRetries: draws.pick([0, 3]) },
    slowStart: { windowMs: draws.pick([500, 5_000]), aggression: draws.pick([0.5, 2]) },
    panicShare: draws.pick([0.3, 0.7]),
    passiveHealth: {
      maxFails: draws.integer(0, 3),
      failTimeoutMs: draws.pick([500, 10_000]),
      countTimeouts: draws.flipCoin(),
    },
  };
  return Object.fromEntries(draws.subset(Object.entries(all)));
}

function drawLayers(draws: RandomChoices): SettingValues {
  const names = ['access-log', 'deadline', 'max-body', 'max-per-client', 'max-in-flight', 'adaptive-concurrency'];
  return {
    middleware: draws.sample(names, draws.integer(0, names.length)),
    deadlineMarginMs: draws.pick([0, 50]),
    maxInFlightPerClient: draws.pick([16, 256]),
    adaptiveConcurrency: { initialLimit: draws.pick([16, 100]), minLimit: 4, windowRequests: draws.pick([5, 50]) },
    accessLog: { everyNth: 1, entries: draws.pick([1, 64]) },
  };
}

function drawDiskLayout(draws: RandomChoices): SettingValues {
  return {
    segmentBytes: draws.logUniform(65_536, 4_194_304),
    compactionLiveShare: draws.pick([0, 0.5, 0.9]),
    compactionPatienceMs: draws.pick([5, 50]),
    scanWindowBytes: draws.pick([4_096, 262_144]),
    transferWindow: draws.integer(1, 4),
    transferTimeoutMs: draws.pick([500, 5_000]),
    transferRounds: draws.integer(1, 3),
    maxCopiesOut: draws.pick([1, 16]),
    unreachableMs: draws.pick([1_000, 10_000]),
  };
}

/** Scrub passes that finish within a trial. */
function drawScrub(draws: RandomChoices): SettingValues {
  return {
    scrubPassMs: draws.pick([1_000, 5_000]),
    scrubBytesPerSecond: draws.logUniform(100_000, 100_000_000),
    scrubWindowBytes: draws.pick([4_096, 262_144]),
    scrubCheckpointMs: draws.pick([200, 3_000]),
    scrubPatienceMs: draws.pick([20, 1_000]),
    yieldAboveInFlight: draws.pick([0, 4]),
  };
}

/** An idempotency token stays valid while a client may retry, however few revisions are kept. */
function drawMetadataLog(draws: RandomChoices): SettingValues {
  return { snapshotBytes: draws.logUniform(2_048, 65_536), tokenRevisions: draws.logUniform(50, 8_192) };
}

/** Metadata keeps so few revisions that listings of several pages run into compaction. */
function drawListHistory(draws: RandomChoices): SettingValues {
  return { listHistory: { versions: draws.pick([0, 5, 100]), ms: draws.pick([500, 10_000]) } };
}

/** Garbage collection that runs within a trial. */
function drawGarbageCollection(draws: RandomChoices): SettingValues {
  return {
    orphans: {
      graceMs: draws.pick([MAX_DEADLINE_MS + 1_000, 10_000]),
      mismatchMs: draws.pick([500, 3_000]),
      everyMs: draws.pick([1_000, 5_000]),
      perRound: draws.integer(1, 4),
    },
    tombstoneMs: 20_000,
    garbageGraceMs: MAX_DEADLINE_MS + 1_000,
  };
}

function drawTransfers(draws: RandomChoices): SettingValues {
  return {
    transfers: {
      repairs: draws.integer(1, 8),
      moves: draws.integer(1, 4),
      perNode: draws.integer(1, 3),
      bytesPerSecond: draws.logUniform(1_000_000, 100_000_000),
      attempts: draws.integer(1, 3),
      silenceMs: draws.pick([3_000, 10_000]),
      backoffMs: draws.pick([500, 3_000]),
      clientP99LimitMs: draws.pick([5, 250]),
    },
    settleMs: draws.pick([200, 2_000]),
    hysteresisMs: draws.pick([5_000, 60_000]),
  };
}

function drawFailureDetection(draws: RandomChoices): SettingValues {
  return {
    flapHoldMs: draws.pick([500, 5_000]),
    safeMode: { share: draws.pick([0.5, 1]), limitMs: draws.pick([3_000, 30_000]) },
    suspicion: { peers: draws.integer(1, 3), windowMs: draws.pick([1_000, 5_000]), holdMs: draws.pick([500, 5_000]) },
    gray: {
      slowFactor: draws.pick([1.5, 4]),
      slowLeastMs: draws.pick([2, 20]),
      errorShare: draws.pick([0.1, 0.5]),
      leastAttempts: draws.pick([2, 8]),
      windows: draws.integer(1, 3),
      holdMs: draws.pick([500, 10_000]),
    },
  };
}
