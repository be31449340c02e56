/** Something that flows share, such as a disk or one direction of a link. Resources are told apart by identity. */
export interface FlowResource {
  /** The capacity per second: bytes for a link, or seconds of work for a disk. May be 0 or `Infinity`. */
  readonly capacity: number;
}

export interface ResourceDemand<R extends FlowResource> {
  readonly resource: R;
  /** Units of the resource for each byte of the flow: 8 on a link that takes in 8 shards to rebuild one. */
  readonly factor: number;
}

export interface Flow<R extends FlowResource> {
  readonly loads: readonly ResourceDemand<R>[];
  /** The flow's own limit, such as a throttle. May be `Infinity` if a resource is finite. */
  readonly maxBytesPerS: number;
}

export interface FlowRate<R extends FlowResource> {
  readonly bytesPerS: number;
  /** The saturated resource that holds the flow back; undefined if it runs at its own limit. */
  readonly bottleneck: R | undefined;
}

/** Flows within this factor of the slowest are fixed in the same pass, which bounds the number of passes. */
const SAME_LEVEL = 1.001;

interface Account<R> {
  readonly resource: R;
  left: number;
  /** The sum of the factors of the flows whose rates are still open. */
  demand: number;
}

/**
 * Max-min fair rates, in the order of `flows`, by progressive filling (Bertsekas and Gallager, Data Networks, 6.5.2).
 * No resource is ever overdrawn.
 */
export function fairRates<R extends FlowResource>(flows: readonly Flow<R>[]): FlowRate<R>[] {
  const accounts = new Map<R, Account<R>>();
  const charge = ({ resource, factor }: ResourceDemand<R>) => {
    const account = accounts.get(resource) ?? { resource, left: resource.capacity, demand: 0 };
    accounts.set(resource, account);
    account.demand += factor;
    return { account, factor };
  };
  const all = flows.map(({ loads, maxBytesPerS }) => ({
    charges: loads.filter(({ resource, factor }) => factor > 0 && resource.capacity < Infinity).map(charge),
    maxBytesPerS,
    bytesPerS: 0,
    bottleneck: undefined as R | undefined,
  }));
  for (let open = all; open.length > 0;) {
    let level = Infinity;
    for (const flow of open) {
      flow.bytesPerS = flow.maxBytesPerS;
      flow.bottleneck = undefined;
      for (const { account } of flow.charges) {
        const share = Math.max(0, account.left) / account.demand;
        if (share >= flow.bytesPerS) continue;
        flow.bytesPerS = share;
        flow.bottleneck = account.resource;
      }
      level = Math.min(level, flow.bytesPerS);
    }
    open = open.filter(({ bytesPerS, charges }) => {
      if (bytesPerS > level * SAME_LEVEL) return true;
      for (const { account, factor } of charges) {
        account.left -= bytesPerS * factor;
        account.demand -= factor;
      }
      return false;
    });
  }
  return all.map(({ bytesPerS, bottleneck }) => ({ bytesPerS, bottleneck }));
}
