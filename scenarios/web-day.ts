import { at, defineScenario } from 'evenkeel';

/** Six balancers that a team would consider for its gateways. */
const variants = {
  random: { balancer: 'random' },
  'round-robin': { balancer: 'round-robin' },
  'smooth-weighted': { balancer: 'smooth-weighted-round-robin' },
  'ring-hash': { balancer: 'ring-hash' },
  'least-outstanding': { balancer: 'least-outstanding' },
  'power-of-two': { balancer: 'power-of-two' },
};

export default defineScenario({
  name: 'web-day',
  question:
    "Which balancer keeps a web site's reads fast through a busy day on which one node crashes and another one's disk turns slow?",
  hypothesis:
    "The slow disk is a gray failure: its node answers everything, late. Balancers that look at open requests (least-outstanding, power-of-two) steer around it at once; random, round robin and the ring keep sending it its share until its errors let the failure detector mark it gray, some seconds later, and meanwhile p99 rises toward the gateway's timeout of one second. The ring also puts each hot page on one node, so its peak load is the highest even when all is well.",
  predictions: [
    { figure: 'getP99Ms', best: ['least-outstanding', 'power-of-two'] },
    { figure: 'peakToMean', worst: ['ring-hash'] },
  ],
  duration: '40s',
  warmup: '4s',
  // Balancers are compared on one given cluster, so that the slow disk holds the same pages in every trial.
  cluster: {
    data: { count: 12, disk: { seek: '5ms' } },
    gateways: { count: 2 },
    clients: { count: 6 },
    layout: 'fixed',
  },
  traffic: { profile: 'nasa-web-day', timeScale: 1157 },
  fill: 'fastest',
  faults: [at('10s').crash('data-3').for('6s'), at('26s').slowDisk('data-8', { factor: 6 }).for('8s')],
  variants,
  baseline: 'random',
  seeds: 'auto',
  slo: { availability: { min: 0.999 }, getP99Ms: { max: 100 } },
  followRequests: 500,
});
