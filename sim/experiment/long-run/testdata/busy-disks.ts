import * as fc from 'fast-check';

/** Drawn repairs, drains and joins on named disks that clients keep busy, at the default rates of transfers. */

const MIB = 2 ** 20;
const BYTES_PER_NODE = 400 * MIB;
/** More requests would make a row slow, so busier rows get larger objects. */
const MAX_RATE = 300;
/** About what one read, one synced write and one MiB cost a disk, in seconds. They only serve to choose a rate. */
const DISKS = {
  hdd: { read: 0.012, write: 0.008, mib: 0.0041 },
  ssd: { read: 0, write: 0, mib: 0.0021 },
};
const EVENTS = {
  loss: { kind: 'crash', target: 'data-2' },
  drain: { kind: 'drain', target: 'data-2' },
  join: { kind: 'add-nodes', target: 'data-10' },
};

const ROW = fc.record({
  disk: fc.constantFrom('hdd', 'hdd', 'ssd'),
  event: fc.constantFrom('loss', 'drain', 'join'),
  busy: fc.constantFrom(0.3, 0.5, 0.7, 0.8),
  gets: fc.constantFrom(1, 0.8, 0.2),
  balancer: fc.constantFrom('power-of-two', 'round-robin', 'ewma'),
});

/** Each row has the changes to the base of `both-engines.ts`, by the paths of its settings. */
export async function drawBusyDisks(seed: number, count: number): Promise<Record<string, object>> {
  const draws = await fc.sample(fc.noBias(ROW), { seed, numRuns: count });
  const rows = draws.map(({ disk, event, busy, gets, balancer }) => {
    const { read, write, mib } = DISKS[disk];
    // A zone that loses one of its three nodes still takes a third of the requests.
    const nodes = event === 'join' ? 9 : 6;
    const rateAt = (size: number) =>
      (busy * nodes) / (gets * read + 3 * (1 - gets) * write + ((3 - 2 * gets) * mib * size) / MIB);
    let sizes = 64 * 1024;
    while (rateAt(sizes) > MAX_RATE) sizes *= 2;
    const blockBytes = Math.max(sizes, 4 * MIB);
    const load = (prefix: string, rate: number, size: number, bytes: number, mix: object) => {
      const keys = { count: Math.min(1_000, Math.ceil(bytes / size)), prefix, popularity: { kind: 'uniform' } };
      return { rate, sizes: size, keys, mix };
    };
    const users = load('u/', Math.round(rateAt(sizes)), sizes, 1024 * MIB, { get: gets, put: 1 - gets });
    const row = {
      duration: '40s',
      slo: {},
      'cluster.balancer': balancer,
      'cluster.data': { count: 9, standby: 1, disk: { kind: disk, capacity: 4e12 }, cpu: { cores: 32 } },
      'cluster.gateways.cpu.cores': 32,
      'cluster.network.bandwidthPerS': 50e9,
      'cluster.settings.client.blockBytes': blockBytes,
      'cluster.settings.metadata': { replaceAfterMs: 1_000 },
      traffic: { loads: { users, archive: load('a/', 0.2, blockBytes, 9 * BYTES_PER_NODE, { get: 1 }) } },
      faults: [{ ...EVENTS[event], at: '1s' }],
    };
    return [`drawn/${event} on ${disk}, ${100 * busy} % busy, ${100 * gets} % gets, ${balancer}`, row] as const;
  });
  return Object.fromEntries(rows);
}
