import type { Resource } from './resources.ts';

type Variants = { variants: readonly string[] };

/** The peak to mean that pure chance gives under a variant. */
export type ChanceLevel = { variant: string; level: number };

/** An assumption behind the figures that does not hold in a run. */
export type FailedAssumption =
  | { kind: 'stuck'; why: string; isRefusal?: true }
  | { kind: 'copying'; why: string }
  | { kind: 'refused'; order: string; why: string }
  /** `before` is absent if the copies were as crowded at the start. */
  | { kind: 'crowded'; level: string; partitions: number; most: number; before?: number; isFatal: boolean }
  | { kind: 'without-fault'; bytes: number; allBytes: number }
  | { kind: 'bound' | 'absent'; labels: readonly string[]; why: string }
  | { kind: 'other-targets'; line: string; rival: string; rivalLine: string }
  | { kind: 'scouted'; scout: string }
  | { kind: 'other-length'; ms: number; longestMs: number };

/** Why a variant ran exactly as another. `chose` and `why` quote the rebalancer's decision. */
export type WhyIdentical = { variant: string } & (
  | { kind: 'rebalancer'; atMs: number; isLongRun?: true; chose: string; why: string }
  | { kind: 'no-transfers' | 'same-picks' }
  | { kind: 'no-effect'; settings: readonly string[] }
);

/** The facts of each kind of notice about a comparison of variants: what limits its figures. */
export type ComparisonFacts = {
  'unlike-log': {
    isSure: boolean;
    times: readonly { op: string; quantile: number; loggedMs: number; simulatedMs: number }[];
    options: readonly string[];
  };
  'stand-in-data': { simulatedBytes: number; realBytes: number; why: string; hasOutages: boolean };
  borrowed: { parts: readonly string[]; isOfBalancers: boolean };
  /** A failed assumption in one example run, all variants that it affects, and how many variants and seeds ran. */
  proviso: FailedAssumption &
    Variants & { variant: string; seed: number; allVariants: number; allSeeds: number; isExample?: true };
  /** `seed` is set if the first variant has room on the shown seed. */
  misfit: Variants & { seed?: number };
  /** The time of the moves, and the longest that it may be. */
  'throttle-sampled': { ms: number; upToMs: number };
  'expected-violation': { variant: string; check: string; seeds: readonly number[]; detail: string };
  'ends-before-moves': Record<never, never>;
  'outlasts-traffic': Variants;
  'stopped-short': Variants;
  overloaded: Variants & {
    resource?: Resource;
    hasColdCaches?: boolean;
    busyShare: number;
    startMs: number;
    endMs: number;
    window?: RunMoment | undefined;
    tenant: string | null;
    seed: number | null;
  };
  'evenness-not-compared': Variants & { hasObjective: boolean };
  /** `share` is the hottest key's share of the requests to data nodes. */
  'default-hot-key': { share: number; busyShare: number };
  /** `ratio` is the highest fair share of a data node over the lowest. */
  'shares-follow-speed': { ratio: number };
  'chance-favours': { low: ChanceLevel; high: ChanceLevel };
  'chance-is-high': { level: number; variant: string | null };
  /** `seeds` is set if other seeds met the objective. */
  'objective-open': Variants & { label: string; why: string; isOfAll: boolean; seeds: readonly number[] | null };
  'objective-missed': Variants & { objective: string };
  /** `reasons` says why the later variants ran as the first. With `onSeed`, only that seed's requests are equal. */
  identical: Variants & { reasons?: readonly WhyIdentical[]; onSeed?: number };
  'may-be-chance': { seeds: number; enoughSeeds: number };
  'moves-refused': { variant: string; seed: number; total: number; count: number; rule: string; isLongRun: boolean };
  'stopped-early': Variants & { seeds: number; allSeeds: number };
};

/** A moment of a long run. One past its end is named by what it comes after. */
export type RunMoment = { atMs: number; after?: 'moves' | 'last fault' };
