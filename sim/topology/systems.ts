/** What a store does unless its operator says otherwise. No listing of disks shows it. */
export interface System {
  /** '' for a table, which may describe any store. */
  readonly name: string;
  /** Data fits if no disk ends above this share. */
  readonly limit: { readonly fill: number; readonly name: string };
  /** It picks another disk where one is at the limit. A store that places by hash cannot. */
  readonly avoidsFullDisks: boolean;
  /** For how long a machine is down before its data is rebuilt elsewhere. */
  readonly replaceAfterMs: number;
}

/** Bytes a second for one disk: the range of public reports on Ceph with hard disks. */
export const USUAL_BACKFILL_RATES = [11e6, 60e6] as const;

const ANY: System = {
  name: '',
  limit: { fill: 0.9, name: 'the assumed limit' },
  avoidsFullDisks: false,
  replaceAfterMs: 600_000,
};

/** These rebuild nothing until an operator says so, which is assumed to take a day. */
const BY_OPERATOR: System = { ...ANY, replaceAfterMs: 86_400_000 };

export const SYSTEMS = {
  any: ANY,
  /** `mon_osd_backfillfull_ratio` and `mon_osd_down_out_interval`. */
  ceph: { ...ANY, name: 'Ceph', limit: { fill: 0.9, name: 'Ceph’s backfill-full ratio' } },
  /** `cluster.routing.allocation.disk.watermark.low` and `index.unassigned.node_left.delayed_timeout`. */
  elasticsearch: {
    name: 'Elasticsearch',
    limit: { fill: 0.85, name: 'Elasticsearch’s low watermark' },
    avoidsFullDisks: true,
    replaceAfterMs: 60_000,
  },
  /** Twice `dfs.namenode.heartbeat.recheck-interval`, and ten heartbeats. */
  hdfs: { ...ANY, name: 'HDFS', avoidsFullDisks: true, replaceAfterMs: 630_000 },
  cassandra: { ...BY_OPERATOR, name: 'Cassandra' },
  swift: { ...BY_OPERATOR, name: 'Swift' },
  garage: { ...BY_OPERATOR, name: 'Garage' },
  /** The simulator runs this very store, so its own settings give limits and speeds. */
  evenkeel: { ...ANY, name: 'evenkeel', replaceAfterMs: 60_000 },
} as const satisfies Record<string, System>;
