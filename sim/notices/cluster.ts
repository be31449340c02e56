type Count = { count: number };
type Pool = { pool: string };
type None = Record<never, never>;

/** A rule of the user's store, with the values that an answer has used. */
export type StoreRule =
  | { rule: 'limit'; fill: number; maxFreeBytes?: number }
  | { rule: 'wait'; diskMs: number; hostMs: number; isByOperator: boolean }
  /** `by` says who starts a repair that this rule keeps the store from starting by itself. */
  | { rule: 'guard'; minInShare: number; by: 'nobody' | 'operator' | 'late-operator' }
  | { rule: 'quorum'; needed: number; copies: number }
  /** `isPlayed` is false in a run, since evenkeel's store writes only to a partition's owners. */
  | { rule: 'handoff'; isPlayed: boolean }
  | { rule: 'sender' }
  /** `time` says what became of it for lack of a table of shards; it is absent if that made no difference. */
  | { rule: 'primary'; time?: 'range' | 'bound' }
  | { rule: 'at-once'; count: number }
  | { rule: 'untimed' }
  | { rule: 'rate'; bytesPerS: number };

/** The facts of notices about what is assumed of a cluster that was read from a listing. */
export type RuleFacts = {
  /** `assumedBytes` is null if the disks were given unlimited room. */
  'no-capacities': { assumedBytes: number | null };
  'shard-sizes-unused': { why: 'unusable' | 'own-partitions' };
  'evenly-spread': Record<never, never>;
  'crush-scatters': Record<never, never>;
  'shares-kept': Record<never, never>;
  'domains-differ': { names: readonly string[]; bytes: number; copies: number };
  'domain-lacks-data': { names: readonly string[]; bytes: number; copies: number };
  'level-not-kept-apart': { level: string; copies: number };
  'worst-class': { name: string; others: readonly { name: string; percent: number; bytes: number }[] };
  'large-node': { bytes: number };
  'store-rule': { system: string; source: string | null } & StoreRule;
};

/** The facts of notices about contradictions in Ceph's dumps, and about what `what-if` assumes. */
type DumpFacts = {
  'mapped-otherwise': Count;
  peering: Count;
  recovering: Count;
  'no-states': Count;
  straws: Count;
  down: Count;
  blocked: Count;
  'old-copies': { disks: string[]; percent: number };
  resizing: Pool;
  'local-code': Pool;
  'sizes-disagree': { poolBytes: number; diskBytes: number };
  unsized: Count;
  paused: { flags: string[] };
  'not-hdd': { disk: string };
  mclock: None;
  splitting: Pool;
  autoscaled: Pool;
  backfilling: Count;
  'guessed-size': Count;
  unordered: Count;
  'no-fsid': None;
};

type WhatIfFacts = {
  crowded: Count;
  'crowded-domain': Count;
  unmatched: Count;
  'placement-differs': { system: string; seeds: number };
  awareness: { isOn: boolean; code: string };
  'start-unsettled': { system: string; code: string; bytes: number };
  'start-overfull': { disk: string; percent: number };
  'balance-by-hand': { system: string };
  'racks-ignored': None;
  'needs-cleanup': None;
  'full-before-moved': { days: number; ms: number };
  'sooner-unless-rebuilt': { days: number };
  'fills-others': { system: string; days: number };
  'second-wave': { bytes: number; shards: number };
  'scripts-aside': { folder: string };
};

/** `probability` and `low` are null where only an upper bound is known. */
type Risk = { probability: number | null; low: number | null; high: number };

/** The facts of notices about `durability`. `lost` counts the logged outages that destroyed data. */
export type DurabilityFacts = {
  'pools-left-out': { names: string[] };
  'causes-guessed': { causes: { cause: string; count: number }[] };
  'machines-guessed': { machines: number };
  'failures-cluster': { seen: number; expected: number; high: number };
  'log-too-short': { lost: number; afr: number | null; atLogRate: Risk | null };
  'rate-from-log': { lost: number; outages: number } & Omit<Risk, 'probability'>;
  'rates-assumed': { afr: number };
  'repair-misfit': { disk: string };
  'repair-untimed': { disk: string };
  'other-classes-outages': { names: string[] };
  'design-refused': { reason: string };
};

/** The facts of each kind of notice about `what-if`, `durability` and long runs on real bytes. */
export type ClusterFacts = DurabilityFacts & DumpFacts & WhatIfFacts;
