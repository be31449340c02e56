/** Where the engines of `both-engines.slow.test.ts` are known to differ. */

/** The highest ratio of the two values, or their highest difference where one is 0 or missing. */
type Bound = number | { readonly difference: number };

export const KNOWN_DIFFERENCES: Record<string, Record<string, Bound>> = {
  // A long run gives p99 of its worst window, and an ordinary run that of all its seconds.
  'fault/three-machines': { getP99Ms: 2.8 },
  'fault/power-loss': { getP99Ms: 2.8 },
  'fault/down-then-lost': { getP99Ms: 3 },
  'fault/zone-over-restart': { getP99Ms: 2.1 },
  'fault/random': { getP99Ms: 2.4 },
  'time/herd': { getP99Ms: 2.4 },
  'time/diurnal': { getP99Ms: 2.9 },
  'time/load-ends': { getP99Ms: 2.3 },
  'code/4+2-drain': { getP99Ms: 2.2 },
  'zones/4+2-loss': { putP99Ms: 2.7 },
  'zones/4+2-drain': { getP99Ms: 2.2 },
  'zones/4+2-near-loss': { putP99Ms: 3 },
  'zones/4+2-near-drain': { getP99Ms: 2.2 },
  'throttle/latency': { getP99Ms: 5.2 },
  'throttle/link': { getP99Ms: 1.9 },
  'slow-disk/writes': { getP99Ms: 1.9, putP99Ms: 3.7 },
  'drawn/drain on ssd, 50 % busy, 100 % gets, round-robin': { getP99Ms: 2.1 },
  'drawn/drain on ssd, 30 % busy, 80 % gets, round-robin': { getP99Ms: 1.8 },
  'drawn/drain on hdd, 80 % busy, 100 % gets, power-of-two': { getP99Ms: 1.9 },

  // A move's sender depends on which other transfers are open just then. The engines differ by one or two replicas.
  'zones/copies-join': { bytesMovedBetweenZones: 1.11 },
  'zones/copies-near-join': { bytesMovedBetweenZones: { difference: 15e6 } },

  // The drawn rows on hard disks mix blocks of 64 KiB and 4 MiB. A long run copies their mean at the full rate, whereas
  // a real transfer slows down on the small ones. So a window's disks are busier, and can saturate.
  'drawn/loss on hdd, 30 % busy, 100 % gets, round-robin': { getP99Ms: 3.1 },

  // Here the worst window's nodes also compact, as after hours of these overwrites. The ordinary run ends before its
  // garbage is deleted.
  'drawn/loss on hdd, 50 % busy, 80 % gets, round-robin': { getP99Ms: 2.3, putP99Ms: 1.9 },
  'drawn/loss on hdd, 50 % busy, 20 % gets, round-robin': { getP99Ms: 3.3, putP99Ms: 3.2 },
  'drawn/drain on hdd, 30 % busy, 80 % gets, round-robin': { getP99Ms: 2.8, putP99Ms: 2.5 },
  'drawn/drain on hdd, 50 % busy, 80 % gets, round-robin': { getP99Ms: 2.4, putP99Ms: 2.6 },
  'drawn/drain on hdd, 50 % busy, 80 % gets, power-of-two': { getP99Ms: 2.5, putP99Ms: 2.6 },
  'drawn/join on hdd, 50 % busy, 20 % gets, round-robin': { getP99Ms: 1.8, putP99Ms: 1.9 },
  'drawn/join on hdd, 50 % busy, 20 % gets, power-of-two': { getP99Ms: 1.9, putP99Ms: 2 },
  'drawn/join on hdd, 80 % busy, 20 % gets, ewma': { putP99Ms: 1.7 },
  // Here compaction makes the latency limit act, as it does in an ordinary run with the join after 150 s of traffic.
  'drawn/join on hdd, 80 % busy, 80 % gets, power-of-two': { timeToBalanceMs: 2.2, putP99Ms: 1.6 },

  // About six of the 600 requests meet the silent node and wait a second, so chance decides on which side p99 falls.
  'code/4+2-lost': { getP99Ms: 52 },

  // Flows take the queue of an overloaded disk as full from the start. The real queue needs a minute or more to fill,
  // so moves of seconds end sooner.
  'moment/shrunk-too-far': { timeToBalanceMs: 14, getP99Ms: 2.3 },
  'time/step': { timeToBalanceMs: 1.5 },
  'time/flash-crowd': { timeToBalanceMs: 1.7 },
  // Its p99 is that of the worst window. The ordinary run's worst seconds are slower still.
  'time/hot-key': { timeToBalanceMs: 16, availability: 2.9, getP99Ms: 1.8 },
  // A window's data nodes have little log to read when they restart, so the requests that waited for metadata succeed.
  // The ordinary run's nodes read for over a second, so those requests fail, and p99 does not count them.
  'fault/servers': { getP99Ms: 430 },

  // A long run says that it does not play this.
  'write/deletes': { bytesMoved: 1.8 },
  'cache/cold-restart': {
    timeToFullRedundancyMs: 7.1,
    availability: { difference: 0.073 },
    getP99Ms: 350,
    cacheHitRatio: 1.9,
  },
  'code/4+2-three-lost': { getP99Ms: 45 },
  'slow-disk/small-blocks': { getP99Ms: 1.8 },
  'slow-disk/large-blocks': { bytesMoved: 1.6, timeToFullRedundancyMs: 3.1 },
  'slow-disk/busy': { getP99Ms: 2.1 },
  'slow-disk/round-robin': { bytesMoved: 1.6, timeToBalanceMs: 2.3, timeToFullRedundancyMs: 8.8 },
  'fault/zone-of-three-members': { getP99Ms: 210 },

  // Heat rebalancers see no noise in a long run, so they move less and rest sooner.
  'heat/hot-keys': { getP99Ms: 15, bytesMoved: 2.6, timeToBalanceMs: 8 },
  'heat/leaseholders': { timeToBalanceMs: 7 },
  'heat/weighted-move': { bytesMoved: 13, timeToBalanceMs: 29 },
  'heat/heat-split': { timeToBalanceMs: 29 },
  'heat/goals': { bytesMoved: 2.5, timeToBalanceMs: 27 },

  // In an ordinary run the traffic's objects are all the data, so overwrites heal the partitions. It also ends before
  // its nodes compact.
  'fault/overwritten': {
    timeToFullRedundancyMs: 30,
    unavailableSeconds: 30,
    availability: 3.2,
    getP99Ms: 3,
    putP99Ms: 4,
  },

  // Of these 12 s, the ordinary run waits 1.4 s longer before its first move, and copies for 1.4 s longer.
  'rebalancer/threshold': { timeToBalanceMs: 1.4 },

  // The real store refills a full disk from its reserve for repairs, and then moves replicas off it. That takes the
  // room of other disks, so more inserts fail.
  'write/inserts-fill-disks': {
    bytesMoved: { difference: 1.4e8 },
    timeToBalanceMs: { difference: 39_000 },
    availability: 1.7,
  },
  'full-disk/overwrites': {
    bytesMoved: { difference: 3.4e8 },
    timeToBalanceMs: { difference: 61_000 },
    timeToFullRedundancyMs: { difference: 35_000 },
    ownedPeakToMean: 1.5,
  },

  // The time to repair of a long run leaves out missed overwrites, which this row's store may not repair.
  'full-disk/beside-a-crash': { timeToFullRedundancyMs: 1.9 },

  // These have not been traced to a cause.
  'full-disk/4+2': { availability: 1.4 },
  'fault/three-processes': { lostPartitions: { difference: 2.3 }, getP99Ms: 3 },
  'op/drain-then-lost': { timeToBalanceMs: 1.8, timeToFullRedundancyMs: 2.3 },
  'time/ramp': { availability: 1.9, getP99Ms: 2.2 },
  'write/full-after-loss': { availability: 28, getP99Ms: 3.4, putP99Ms: { difference: 37 } },
  'cache/drain': { getP99Ms: 2.7, cacheHitRatio: 1.7 },
};

/** What the long run says that it has not played. */
export const NOTES: Record<string, string> = {
  'fault/zone-a': 'servers',
  'fault/servers': 'servers',
  'moment/failed-count': 'counts',
  'moment/shrunk-too-far': 'full-queues',
  'write/deletes': 'unknown-growth',
  'write/inserts-fill-disks': 'full-disk',
  'full-disk/overwrites': 'full-disk',
  'full-disk/inserts': 'full-disk',
  'full-disk/beside-a-crash': 'full-disk',
  'full-disk/one-by-one': 'full-disk',
  'full-disk/4+2': 'full-disk',
  'time/step': 'full-queues',
  'time/flash-crowd': 'full-queues',
  'time/hot-key': 'full-queues',
  'time/diurnal': 'overload',
  'cache/cold-restart': 'cold-caches',
  'heat/hot-keys': 'overload full-queues',
  'slow-disk/small-blocks': 'gray-nodes',
  'slow-disk/large-blocks': 'gray-nodes',
  'slow-disk/busy': 'gray-nodes',
  'slow-disk/round-robin': 'gray-nodes full-queues',
  'slow-disk/writes': 'gray-nodes',
  'slow-disk/sender': 'gray-nodes',
  'fault/zone-of-three-members': 'servers',
  'onset/dark-zone': 'servers',
  'drawn/loss on hdd, 50 % busy, 80 % gets, round-robin': 'gray-nodes',
  'drawn/drain on hdd, 30 % busy, 80 % gets, round-robin': 'gray-nodes',
  'drawn/drain on hdd, 50 % busy, 80 % gets, round-robin': 'gray-nodes',
  'drawn/drain on hdd, 80 % busy, 100 % gets, power-of-two': 'gray-nodes',
};
