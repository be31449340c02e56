/** The facts of each kind of notice about `capacity`. */
export type CapacityFacts = {
  'capacity-check-violated': { check: string; command: string };
  'capacity-faults-left-out': Record<never, never>;
  /** The busiest second asks for more than the data nodes can serve. */
  'capacity-peak-queues': { peakRate: number };
  'capacity-lengthened': { fromMs: number; toMs: number };
  'capacity-failover-skipped': { lost: string; skippedMs: number };
  'capacity-three-metadata': Record<never, never>;
  'capacity-unlike-variants': { part: 'codes' | 'data nodes'; first: string };
};
