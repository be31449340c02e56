/** The tree and the knobs of CRUSH, in the words of Ceph's crush maps. */

/** A level of the tree: 0 for devices, larger numbers for higher levels. */
export type CrushType = number;

/** An inner node of the tree: a host, a rack, a zone, the root. */
export interface CrushBucket {
  /** Below 0, unlike those of devices. */
  readonly id: number;
  readonly type: CrushType;
  /** Ids of its members: devices from 0 up, buckets below 0. */
  readonly items: Int32Array;
  /** 16.16 fixed point: 65,536 is a weight of 1; 0 is never chosen. */
  readonly weights: Float64Array;
  /** The bucket behind each item; undefined for a device. */
  readonly children: readonly (CrushBucket | undefined)[];
  /** Set in a bucket of the kind `straw`, which draws by these lengths and not by weights. */
  readonly straws?: Uint32Array;
  /** `choose_args`: what straw2 draws by, for each position in the result. The last serves all later positions. */
  readonly weightSets?: readonly Pick<CrushBucket, 'items' | 'weights'>[];
}

/** Retry behaviour after a collision or a device that is out. */
export interface CrushTunables {
  /** Tries again from the top, for each replica. */
  readonly chooseTotalTries: number;
  /** Tries again in the same bucket after a collision; 0 since Ceph's `bobtail` profile. */
  readonly chooseLocalTries: number;
  /**
   * Above 0, a bucket is then searched through in an order of its own, for as many tries more than it has members; 0
   * since `bobtail`.
   */
  readonly chooseLocalFallbackTries: number;
  /** If a leaf is rejected, retry from the top instead of within its bucket. */
  readonly chooseleafDescendOnce: boolean;
  /** Above 0, the search for a leaf starts with the replica's number shifted right by one less than this. */
  readonly chooseleafVaryR: number;
  /** A leaf doesn't depend on its place in the result, so that a lost replica shifts none of those behind it. */
  readonly chooseleafStable: boolean;
}

/** Ceph's current default profile. */
const jewel: CrushTunables = {
  chooseTotalTries: 50,
  chooseLocalTries: 0,
  chooseLocalFallbackTries: 0,
  chooseleafDescendOnce: true,
  chooseleafVaryR: 1,
  chooseleafStable: true,
};
const firefly: CrushTunables = { ...jewel, chooseleafStable: false };

/**
 * Ceph's profiles, as `ceph osd crush tunables` sets them. `hammer` differs from `firefly` only in that it allows
 * straw2.
 *
 * Source: Ceph, `src/crush/CrushWrapper.h`.
 */
export const tunableProfiles = {
  jewel,
  hammer: firefly,
  firefly,
  bobtail: { ...firefly, chooseleafVaryR: 0 },
  argonaut: {
    chooseTotalTries: 19,
    chooseLocalTries: 2,
    chooseLocalFallbackTries: 5,
    chooseleafDescendOnce: false,
    chooseleafVaryR: 0,
    chooseleafStable: false,
  },
} as const satisfies Record<string, CrushTunables>;

/** One step of a rule. */
export type CrushStep =
  | { readonly op: 'take'; readonly bucket: CrushBucket }
  | {
      /** `chooseleaf` goes on from each chosen bucket to one device below it. */
      readonly op: 'choose' | 'chooseleaf';
      /**
       * `indep` keeps each replica at its place and leaves a hole for one that is not found; erasure codes need that.
       */
      readonly mode: 'firstn' | 'indep';
      /** How many items below each taken bucket. 0 or less: that many fewer than the rule is asked for. */
      readonly count: number;
      readonly type: CrushType;
    }
  /** Multi-step retry: restarts from the root at a device that is out. It cannot be mixed with other choices. */
  | { readonly op: 'choosemsr'; readonly count: number; readonly type: CrushType }
  | { readonly op: CrushKnob; readonly value: number }
  | { readonly op: 'emit' };

/** Replaces a tunable for the steps after it. */
export const crushKnobs = [
  'set_choose_tries',
  'set_chooseleaf_tries',
  'set_choose_local_tries',
  'set_choose_local_fallback_tries',
  'set_chooseleaf_vary_r',
  'set_chooseleaf_stable',
  'set_msr_descents',
  'set_msr_collision_tries',
] as const;
export type CrushKnob = (typeof crushKnobs)[number];

export type CrushRule = readonly CrushStep[];

/** A hole in the result of an `indep` step. */
export const noItem = 0x7fffffff;

/**
 * Whether a device is in, as 16.16 fixed point: from 65,536 on always, at 0 never, otherwise for that share of the
 * inputs. Ceph calls it the reweight. Unlike the weight in the tree, it does not change the draws of other devices.
 */
export type CrushReweight = (device: number) => number;
