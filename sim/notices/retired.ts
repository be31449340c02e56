import type { InState, Named } from './input.ts';

type None = Record<never, never>;
/** The zones and racks that faults target, as written, such as `zone:a`. */
type AtDomains = { variants: readonly string[]; domains: readonly string[] };

/** The facts of the kinds of notice that only results of earlier releases hold. Nothing issues them any more. */
export type RetiredFacts = {
  /** This notice occurs only in records of earlier releases. */
  'copies-unlisted': None;
  /** This notice occurs only in records of earlier releases. */
  'several-datacenters': None;
  'listing-cut-short': { found: number; announced: number; of: 'devices' | 'live nodes' };
  'sole-metadata-struck': AtDomains;
  'gateways-spared': AtDomains;
  /** `variants` is empty for an only variant. */
  'missed-by-rests': { variants: readonly string[] };
  'disks-as-healthy': InState;
  'disks-repeated': Named;
  'zones-from-attribute': { file: string; attribute: string };
  'copies-from-ownership': { copies: number };
  'ring-replicas-unused': { replicas: number };
  'hosts-over-capacity': Named;
  'shares-as-percent': { title: string };
  'dates-as-ms': { example: number };
  'column-unreadable': { error: string };
  'free-without-capacity': { title: string };
  'nodes-renumbered': { nodes: readonly { name: string; id: string }[] };
  'weights-unread': Named;
  'fewer-nodes-than-replicas': { replication: number; writeQuorum: number };
  'outages-in-turns': { machines: number; nodes: number };
  'repair-not-scaled': { timeScale: number; replacedMs: number };
  'backfill-rate-unused': { instead: string };
  'backfill-beyond-disk': { backfillRate: number; diskBytesPerS: number };
  /** `differs`: the variants get different disks, of which `diskBytesPerS` is the fastest. */
  'disks-from-backfill': { diskBytesPerS: number; differs: boolean };
  /** In these variants the setting `by` takes precedence. */
  'replaced-by-setting': { setting: string; by: string; variants: readonly string[] };
  /** `kinds` are the requests that the node does get. */
  'unknown-cost': { kind: string; nearest: string | null; kinds: readonly string[] };
  'binary-size': { reading: string; others: readonly string[] };
  'sub-second-duration': { durationMs: number };
  'equal-weights': { weights: readonly { weight: number; nodes: readonly string[] }[] };
  'no-blocks': None;
  'mixed-fill': { byClients: string; inBulk: string };
  'fill-as-heat': { variant: string; puts: number };
  'added-node-runs': { node: string; firstStandby: string };
  'fraction-of-count': { figure: string; limit: number };
  /** This notice occurs only in comparisons that earlier releases stored. */
  'objective-unsampled': { op: string; needed: number; expected: number };
  'shared-processes': { variant: string };
  'one-seed': None;
  'bulk-fill': Record<never, never>;
  'after-last-bucket': { operations: number };
};
