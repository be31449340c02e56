/** The scope of a notice: its variants (empty if all), and the seed of its figures (null if only one seed ran). */
export type Under = { variants: readonly string[]; seed: number | null };

type AtNodes = Under & { nodes: readonly string[]; moreNodes: number };

export type Safeguard = 'gateway-budget' | 'client-budget' | 'all-out';

/** The requests that a run lost, and that its replay lost with these safeguards lifted. */
export type Lifted = Under & { lifted: readonly Safeguard[]; lost: number; lostWithout: number };

/** The facts of each kind of notice about the store: where its own logic decided an outcome. */
export type StoreFacts = {
  'balancers-of-writes': { hasReads: boolean };
  'reads-avoided': AtNodes & {
    reason: 'suspect' | 'gray' | 'passive-health' | 'ejected' | 'circuit-open';
    /** The period in which reads avoided the nodes. `toMs` is null if the period lasted to the end of the run. */
    span: { fromMs: number; toMs: number | null } | null;
  };
  'replicas-kept-apart': Under & {
    level: 'zone' | 'rack' | 'host';
    domain: string;
    replicas: number;
    weightShare: number;
    replicaShare: number;
  };
  /** The copies at the start and at the end. Only a long run whose data keeps its size has `storedBytes`. */
  'copies-changed': Pick<Under, 'variants'> &
    Record<'first' | 'ordered' | 'fewest' | 'mean' | 'writeQuorum', number> & { storedBytes: number | null };
  /** What crosses zones in a month of the run's requests, and in all its moves. A list is empty if variants agree. */
  'bytes-between-zones': Record<'requests' | 'moves', readonly { variant: string; bytes: number; atLeast: boolean }[]>;
  'all-left-out': Lifted & { fromMs: number };
  'errors-ignored': AtNodes & { errors: number };
  'tried-anyway': Under & { reads: number };
  'retries-denied': Lifted & { role: 'gateway' | 'client'; retries: number };
};
