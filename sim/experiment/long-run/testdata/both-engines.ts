/** Scenarios that an ordinary run and a long run can both play, with the same bytes, blocks and throttle. */

const BLOCK = 262_144;
export const BASE = {
  duration: '60s',
  fill: 'bulk',
  cluster: {
    data: { count: 9, disk: { capacity: 1e9 } },
    partitions: 64,
    settings: {
      client: { blockBytes: BLOCK },
      dataNode: { scrub: 'off' },
      metadata: { replaceAfterMs: 10_000, transfers: { bytesPerSecond: 2e6 } },
    },
  },
  traffic: { rate: 30, sizes: BLOCK, keys: { count: 1200, popularity: { kind: 'uniform' } }, mix: { get: 1 } },
  slo: { getP99Ms: '100ms', availability: 0.999 },
};

const at = (time: number, kind: string, target?: unknown, more?: object) => ({
  at: `${time}s`,
  kind,
  ...(target ? { target } : {}),
  ...more,
});
const lose = (time: number, target: unknown) => at(time, 'crash', target, { mode: 'machine' });
const away = (time: number, target: unknown, seconds: number, more?: object) =>
  at(time, 'crash', target, { duration: `${seconds}s`, ...more });
const drain = [at(3, 'drain', 'data-5')];
const join = { 'cluster.data.standby': 3, faults: [at(3, 'add-nodes', ['data-10', 'data-11', 'data-12'])] };
const THREE = ['data-1', 'data-2', 'data-3'];
const writes = { 'traffic.mix': { get: 0.5, put: 0.5 } };
const inserts = { 'traffic.mix': { get: 0.3, insert: 0.7 } };
const oneSmallZone = (capacity: number) => ({
  'traffic.rate': 6,
  'cluster.data.count': 5,
  'cluster.data.disk.capacity': capacity,
});
const TRANSFERS = 'cluster.settings.metadata.transfers';
const noRepairs = { [`${TRANSFERS}.repairs`]: 0 };
/** Disks that serve about 24 reads a second, so that a few requests overload them. */
const slow = { 'cluster.data.disk.seek': '40ms', 'slo.getP99Ms': '500ms', [`${TRANSFERS}.bytesPerSecond`]: 1e6 };
const phase = (spec: object) => ({
  ...slow,
  duration: '120s',
  'traffic.phases': [spec],
  faults: [at(70, 'drain', 'data-5')],
});
const against = (name: string) => ({ variants: { none: { rebalancer: 'none' }, [name]: { rebalancer: name } } });
const hot = (keys: number, share: number, rate: number) => ({
  ...slow,
  [`${TRANSFERS}.bytesPerSecond`]: 32e6,
  warmup: '30s',
  'traffic.rate': rate,
  'traffic.keys': { count: 200, popularity: { kind: 'hot-set', keys: keys / 200, share } },
});
const load = (rate: number, prefix: string, more?: object) => ({
  ...BASE.traffic,
  rate,
  keys: { ...BASE.traffic.keys, count: 600, prefix },
  ...more,
});
const each = (group: string, names: string[], row: (name: string) => object) =>
  Object.fromEntries(names.map((name) => [`${group}/${name}`, row(name)]));

const repairBesideSlowDisk = (blockBytes: number, keys: number, disk = 'data-2') => ({
  duration: '90s',
  'cluster.data.disk.capacity': 4e9,
  'cluster.settings.client.blockBytes': blockBytes,
  'cluster.settings.metadata': { replaceAfterMs: 1_000, transfers: { clientP99LimitMs: 1e6 } },
  traffic: { ...BASE.traffic, rate: 3, sizes: blockBytes, keys: { ...BASE.traffic.keys, count: keys } },
  faults: [at(1, 'slow-disk', disk, { factor: 10 }), at(3, 'crash', 'data-5')],
});

const ZONE_EVENTS = { loss: { faults: [lose(3, 'data-5')] }, drain: { faults: drain }, join };
/** A loss, a drain and a join in three written zones, each of which has a gateway. */
const inZones = (group: string, more: object) =>
  Object.fromEntries(
    Object.entries(ZONE_EVENTS).map(([name, event]) => [
      `zones/${group}-${name}`,
      {
        'cluster.zones': 3,
        'cluster.gateways.count': 3,
        'cluster.balancer': 'zone-aware',
        'traffic.mix': { get: 0.8, put: 0.2 },
        ...event,
        ...more,
      },
    ]),
  );
const nearSenders = { [`${TRANSFERS}.sender`]: 'same-zone' };

/** Each row changes `BASE`, by the paths of its settings. */
export const ROWS: Record<string, object> = {
  'fault/none': {},
  'fault/machine-lost': { faults: [lose(3, 'data-5')] },
  'fault/process-for-good': { faults: [at(3, 'crash', 'data-5')] },
  'fault/restart': { faults: [away(3, 'data-5', 8)] },
  'fault/back-during-repair': { faults: [away(3, 'data-5', 22)] },
  'fault/wipe': { faults: [at(3, 'wipe-disk', 'data-5', { duration: '2s' })] },
  'fault/three-machines': { faults: [lose(3, THREE)] },
  'fault/three-processes': { faults: [at(3, 'crash', THREE)] },
  'fault/three-away': { faults: [away(3, THREE, 12)] },
  'fault/two-away-writes': { ...writes, faults: [away(3, THREE.slice(1), 12)] },
  'fault/three-blink': { faults: [away(3, THREE, 0.2)] },
  'fault/power-loss': { faults: [away(3, THREE, 5, { mode: 'machine', lost: 1 })] },
  'fault/down-then-lost': { faults: [away(3, THREE, 8), away(5, THREE, 2, { mode: 'machine', lost: 1 })] },
  'fault/down-twice': { faults: [away(3, 'data-5', 4), away(5, 'data-5', 30)] },
  'fault/zone-over-restart': {
    'traffic.rate': 10,
    faults: [away(3, 'data-3', 4), away(5, ['data-1', 'data-2', 'data-3'], 30)],
  },
  'fault/overwritten': { ...writes, 'traffic.keys.count': 60, faults: [away(3, 'partition:7', 600)] },
  'fault/zone-a': { 'cluster.metadata.count': 3, 'cluster.gateways.count': 3, faults: [away(3, 'zone:a', 30)] },
  'fault/zone-c': { faults: [away(3, 'zone:c', 30)] },
  'fault/servers': { faults: [away(3, 'servers', 10)] },
  'fault/hottest': { 'traffic.keys.popularity': { kind: 'zipf', exponent: 1.2 }, faults: [lose(10, 'hottest')] },
  'fault/random': { faults: [lose(3, { random: 2, of: 'role:data' })] },
  'fault/partition-7': { faults: [away(3, 'partition:7', 8)] },
  'onset/dark-zone': {
    'cluster.gateways.count': 6,
    'cluster.metadata.count': 3,
    'traffic.rate': 150,
    duration: '20s',
    faults: [away(5, 'zone:a', 12, { mode: 'machine' })],
    'slo.worstAvailability': 0.999,
  },
  'onset/in-burst': {
    'cluster.code': '4+2',
    'cluster.data.disk.kind': 'ssd',
    'traffic.rate': 10,
    'traffic.phases': [{ kind: 'step', at: '100s', duration: '15s', rateFactor: 10 }],
    duration: '240s',
    faults: [away(103, 'data-9', 8, { mode: 'machine' })],
  },
  'onset/stutter': {
    'cluster.data.disk.seek': '10ms',
    'traffic.rate': 100,
    faults: [at(5, 'slow-disk', 'data-1', { factor: 20, duration: '3.5s', every: '10s' })],
  },
  'op/drain': { faults: drain },
  'op/drain-cancelled': { faults: [at(3, 'drain', 'data-5', { duration: '8s' })] },
  'op/drain-refused': { 'cluster.data.count': 3, faults: [at(3, 'drain', 'data-2')] },
  'op/drain-then-lost': { faults: [...drain, lose(8, 'data-5')] },
  'op/leave': { faults: [at(3, 'leave', 'data-5')] },
  'op/join': join,
  'op/set-weight': { faults: [at(3, 'set-weight', 'data-5', { weight: 2 })] },
  'op/fourth-copy': { ...writes, faults: [at(3, 'set-replication', '', { copies: 4 })] },
  'op/two-copies': { ...writes, faults: [at(3, 'set-replication', '', { copies: 2 })] },
  'op/pause-moves': { faults: [...drain, at(7, 'pause-moves', '', { duration: '15s' })] },
  'op/ask': { faults: [...drain, at(7, 'ask-status'), at(8, 'ask-plan')] },
  'op/missed-deadline': {
    duration: '10s',
    convergeWithin: '5s',
    [`${TRANSFERS}.bytesPerSecond`]: 2e5,
    faults: [at(3, 'wipe-disk', 'data-5', { duration: '1s' })],
  },

  'moment/outage-after-drain': {
    ...slow,
    duration: '90s',
    'traffic.rate': 100,
    faults: [
      at(1, 'drain', 'data-9'),
      at(45, 'pause-moves'),
      away(50, ['data-1', 'data-4', 'data-7', 'data-2', 'data-5'], 30),
    ],
  },
  'moment/shrunk-too-far': {
    ...slow,
    duration: '90s',
    'traffic.rate': 160,
    'traffic.keys.count': 300,
    [`${TRANSFERS}.bytesPerSecond`]: 4e5,
    faults: [at(1, 'drain', ['data-7', 'data-8', 'data-9'])],
  },
  'moment/failed-count': { slo: { failed: 0 }, faults: [...drain, away(40, THREE, 12)] },
  'moment/outage-objective': {
    slo: { outageMs: '1s', getP99Ms: '10s' },
    faults: [...drain, away(40, 'role:data', 12)],
  },

  'write/overwrites': { ...writes, faults: drain },
  'write/inserts': { ...inserts, faults: [at(25, 'drain', 'data-5')] },
  'write/inserts-fill-disks': {
    'cluster.data.disk.capacity': 1.8e8,
    ...inserts,
    faults: [at(59, 'ask-status')],
  },
  'write/deletes': { 'traffic.mix': { get: 0.3, delete: 0.7 }, faults: [at(35, 'drain', 'data-5')] },
  'write/catch-up': {
    ...writes,
    duration: '90s',
    'cluster.settings.metadata.replaceAfterMs': 6e5,
    faults: [away(3, 'data-5', 45)],
  },
  'write/full-after-loss': {
    ...writes,
    'traffic.rate': 8,
    'cluster.data.disk.capacity': 1.4e8,
    faults: [lose(3, ['data-5', 'data-6'])],
  },
  'write/other-operations': {
    'traffic.mix': { get: 1, head: 1, list: 1, copy: 1, getRange: 1, putRange: 1, readModifyWrite: 1, putMultipart: 1 },
    faults: drain,
  },

  // Of five nodes, one is alone in its zone. It holds every partition, and is full first.
  'full-disk/overwrites': { ...writes, ...oneSmallZone(3.3e8) },
  // Without repairs, the real store leaves its replicas on a full disk too, so these rows hold only the quorum.
  'full-disk/inserts': { ...inserts, ...oneSmallZone(3.6e8), ...noRepairs },
  'full-disk/beside-a-crash': {
    ...writes,
    ...oneSmallZone(3.3e8),
    ...noRepairs,
    'traffic.rate': 20,
    'cluster.settings.metadata.replaceAfterMs': 6e5,
    faults: [away(3, 'data-1', 50)],
  },
  'full-disk/no-quorum': { ...inserts, ...oneSmallZone(3.6e8), 'cluster.data.count': 4 },
  'full-disk/one-by-one': { ...inserts, ...noRepairs, 'cluster.data.disk.capacity': 1.8e8 },
  'full-disk/4+2': { ...inserts, ...noRepairs, 'cluster.code': '4+2', 'cluster.data.disk.capacity': 1.1e8 },

  // An ordinary run compacts steadily once half its keys were overwritten, and their garbage is a minute old.
  'aged/overwrites': {
    duration: '160s',
    warmup: '100s',
    'cluster.data': { count: 6, disk: { kind: 'hdd', capacity: 1e10 } },
    'cluster.settings.client.blockBytes': 4 * BLOCK,
    traffic: { ...load(100, 'a/'), sizes: 4 * BLOCK, mix: { get: 0.7, put: 0.3 } },
    slo: { putP99Ms: '70ms' },
  },

  'time/step-early': phase({ kind: 'step', at: '10s', duration: '20s', rateFactor: 9 }),
  'time/step': phase({ kind: 'step', at: '70s', duration: '20s', rateFactor: 9 }),
  'time/ramp': phase({ kind: 'ramp', at: '60s', duration: '55s', rateFactor: 9 }),
  'time/flash-crowd': phase({ kind: 'flash-crowd', at: '70s', duration: '20s', rateFactor: 5, hotKey: { share: 0.7 } }),
  'time/hot-key': { ...phase({ kind: 'hot-key', at: '70s', share: 0.95 }), 'traffic.rate': 75 },
  'time/herd': phase({ kind: 'thundering-herd', at: '70s', duration: '20s' }),
  'time/diurnal': { ...phase({ kind: 'diurnal', period: '280s', swing: 1 }), 'traffic.rate': 110 },
  'time/load-ends': {
    ...slow,
    traffic: { loads: { web: load(20, 'w/'), batch: load(240, 'b/', { duration: '10s' }) } },
    faults: [at(20, 'drain', 'data-5')],
  },

  'traffic/zipf': { 'traffic.keys.popularity': { kind: 'zipf', exponent: 1.3 }, faults: drain },
  'traffic/drift': {
    'traffic.keys.popularity': { kind: 'zipf', exponent: 1.3 },
    'traffic.keys.drift': '5s',
    faults: drain,
  },
  'traffic/bursts': { 'traffic.arrivals': { kind: 'mmpp' }, faults: drain },
  'traffic/closed-loop': {
    ...slow,
    'traffic.rate': undefined,
    'traffic.arrivals': { kind: 'closed-loop', users: 3, thinkTime: '5ms' },
    faults: drain,
  },
  'traffic/tenants': {
    traffic: { loads: { web: load(20, 'w/'), batch: load(20, 'b/', { mix: { put: 1 } }) } },
    faults: drain,
  },
  'traffic/busy-disks': { ...slow, 'traffic.rate': 110, faults: drain },
  'cache/drain': { ...slow, 'cluster.data.cacheBytes': '100%', faults: drain },
  'cache/cold-restart': {
    ...slow,
    duration: '20s',
    'traffic.rate': 300,
    'cluster.data.cacheBytes': '200%',
    faults: [
      away(2, ['data-1', 'data-4', 'data-7'], 1),
      away(4, ['data-2', 'data-5', 'data-8'], 1),
      away(6, ['data-3', 'data-6', 'data-9'], 1),
    ],
  },

  'heat/hot-keys': { ...hot(1, 0.9, 85), ...against('hot-keys') },
  ...each('heat', ['leaseholders', 'weighted-move', 'heat-split', 'goals'], (name) => ({
    ...hot(12, 0.95, 90),
    'cluster.balancer': 'primary-first',
    ...against(name),
  })),
  'heat/moving-key': {
    ...hot(1, 0.01, 70),
    'traffic.phases': [{ kind: 'hot-key', at: '0s', share: 0.9, moveEvery: '10s' }],
    'cluster.rebalancer': 'weighted-move',
  },
  ...each(
    'rebalancer',
    ['greedy-exceptions', 'threshold', 'container-balancer', 'watermarks', 'optimal', 'power-of-two', 'none'],
    (name) => ({ ...join, 'traffic.rate': 5, 'cluster.data.disk.capacity': 2e8, 'cluster.rebalancer': name }),
  ),
  ...each('placement', ['ring', 'crush', 'directory', 'copysets', 'ranges'], (name) => ({
    ...join,
    'traffic.rate': 5,
    'cluster.placement': name,
  })),
  'code/4+2-lost': { 'cluster.code': '4+2', 'traffic.rate': 10, faults: [lose(3, 'data-5')] },
  'code/4+2-drain': { 'cluster.code': '4+2', 'traffic.rate': 10, faults: drain },
  'code/4+2-three-lost': { 'cluster.code': '4+2', 'traffic.rate': 10, faults: [lose(3, THREE)] },
  ...inZones('copies', {}),
  ...inZones('4+2', { 'cluster.code': '4+2' }),
  ...inZones('copies-near', nearSenders),
  ...inZones('4+2-near', { 'cluster.code': '4+2', ...nearSenders }),
  'throttle/backfill-rate': { [TRANSFERS]: undefined, 'cluster.backfillRate': 4e6, faults: drain },
  'throttle/latency': {
    ...slow,
    duration: '120s',
    [TRANSFERS]: { bytesPerSecond: 4e6, clientP99LimitMs: 150, leastBytesPerSecond: 1e5, increaseBytesPerSecond: 1e5 },
    faults: [lose(3, 'data-5')],
  },
  // The slow disk brings the rate down to its minimum, from which it needs 39 s to recover.
  'throttle/recovery': {
    'traffic.rate': 60,
    [TRANSFERS]: { bytesPerSecond: 4e6, clientP99LimitMs: 40, leastBytesPerSecond: 1e5, increaseBytesPerSecond: 1e5 },
    faults: [
      at(1, 'slow-disk', 'data-2', { factor: 10, duration: '15s' }),
      at(5, 'wipe-disk', 'data-5', { duration: '2s' }),
    ],
  },
  'throttle/link': {
    [`${TRANSFERS}.bytesPerSecond`]: 32e6,
    'traffic.rate': 3,
    'cluster.network.bandwidthPerS': 4e6,
    faults: drain,
  },
  'throttle/disk': {
    ...slow,
    [`${TRANSFERS}.bytesPerSecond`]: 32e6,
    'cluster.data.disk.sync': '40ms',
    'traffic.rate': 3,
    faults: drain,
  },
  'slow-disk/small-blocks': repairBesideSlowDisk(BLOCK, 4_000),
  'slow-disk/large-blocks': repairBesideSlowDisk(16 * BLOCK, 600),
  'slow-disk/busy': { ...repairBesideSlowDisk(BLOCK, 4_000), 'traffic.rate': 130 },
  'slow-disk/round-robin': {
    ...repairBesideSlowDisk(BLOCK, 4_000),
    'traffic.rate': 130,
    'cluster.balancer': 'round-robin',
  },
  'slow-disk/writes': { ...repairBesideSlowDisk(BLOCK, 4_000), ...writes, 'traffic.rate': 60 },
  'slow-disk/sender': repairBesideSlowDisk(BLOCK, 4_000, 'data-1'),
  'slow-disk/nothing-moves': { faults: [at(3, 'slow-disk', 'data-2', { factor: 30 })] },
  'time/late-load': {
    ...slow,
    duration: '120s',
    traffic: { loads: { web: load(20, 'w/'), batch: load(240, 'b/', { at: '80s', duration: '15s' }) } },
    faults: drain,
  },
  'time/late-puts': {
    duration: '120s',
    slo: { putP99Ms: '3ms' },
    traffic: { loads: { web: load(40, 'w/'), batch: load(15, 'b/', { at: '80s', duration: '20s', mix: { put: 1 } }) } },
    faults: drain,
  },
  'traffic/many-users': {
    ...slow,
    'traffic.rate': undefined,
    'traffic.arrivals': { kind: 'closed-loop', users: 30, thinkTime: '5ms' },
    faults: drain,
  },
  'fault/zone-of-three-members': { 'cluster.metadata.count': 3, faults: [away(3, 'zone:b', 30, { mode: 'machine' })] },
};
