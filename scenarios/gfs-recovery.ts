import { at, defineScenario } from 'evenkeel';

const SERVERS = 227;
const PARTITIONS = 32_768;
const MINUTE_MS = 60_000;

export default defineScenario({
  name: 'gfs-recovery',
  question:
    'One of 227 chunkservers is killed with 600 GB. How close does the simulated repair come to the measured one?',
  hypothesis: '91 copies at once, of 6.25 MB/s each, need 17.6 minutes for 600 GB. Google measured 23.2 minutes.',
  incident: {
    story:
      'Google killed one chunkserver of a production cluster, with about 15,000 chunks and 600 GB. ' +
      'All chunks were restored in 23.2 minutes.',
    source: 'Ghemawat, Gobioff and Leung, The Google File System, SOSP 2003, section 6.2.5',
  },
  duration: '3s',
  cluster: {
    zones: ['b'],
    data: { count: SERVERS, disk: { capacity: 180e12 / SERVERS } },
    stored: SERVERS * 600e9,
    partitions: PARTITIONS,
    // The master of GFS keeps a table, and gives new replicas to the emptiest servers.
    placement: 'directory',
    rebalancer: 'none',
    // The paper names no wait before the repair. This is the shortest that the store accepts.
    settings: { metadata: { replaceAfterMs: 10_000, transfers: { repairs: 91, bytesPerSecond: 6.25e6 } } },
  },
  traffic: { rate: 200, keys: { count: 500, popularity: { kind: 'uniform' } }, mix: { get: 1 } },
  faults: [at('1s').crash('data-100', { mode: 'machine' })],
  variants: {
    paper: {
      expect: {
        figures: { bytesMoved: { min: 594e9, max: 606e9 }, timeToFullRedundancyMs: { min: 17.5 * MINUTE_MS } },
      },
    },
  },
  seeds: 1,
  answeredBy: ['timeToFullRedundancyMs', 'bytesMoved'],
});
