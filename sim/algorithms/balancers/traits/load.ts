import { sumOf } from '../../../base/collections.ts';
import { formatNumber } from '../../../base/units.ts';
import {
  averaged,
  type Bar,
  equalWeights,
  highest,
  optional,
  type Scale,
  type TraitGroup,
  type TraitResult,
  times,
  trait,
} from '../../traits/trait.ts';
import { BackendTestBed, type BalancerSubject, picksDiffer, type Sent } from './pool.ts';
import { MISPLACED, WAITING } from './scales.ts';
import { COLD } from './starts.ts';

function waiting(pool: BackendTestBed, sent: readonly Sent[], situation: string): TraitResult {
  const meanMs = (some: readonly Sent[]) => sumOf(some, ({ latencyMs }) => latencyMs) / Math.max(1, some.length);
  const bars = pool.servers.map((each): Bar => [each.id, meanMs(sent.filter(({ server }) => server === each))]);
  const [id, worstMs] = highest(bars, (bar) => bar[1]);
  const took = `${formatNumber(meanMs(sent))} ms on average, and ${formatNumber(worstMs)} ms on ${id}`;
  return {
    value: meanMs(sent) / pool.serviceMs,
    example: `${situation}, requests took ${took}`,
    picture: { of: 'mean latency in ms', bars },
  };
}

/** The part of the requests that were picked wrongly. */
function wrongPicks(pool: BackendTestBed, sent: readonly Sent[], wrong: readonly Sent[], where: string): TraitResult {
  const bars = pool.servers.map((each): Bar => [each.id, wrong.filter(({ server }) => server === each).length]);
  return {
    value: wrong.length / sent.length,
    example: `of ${pool.servers.length} backends, ${where} got ${wrong.length} of ${sent.length} requests`,
    picture: { of: `requests to ${where}`, bars },
  };
}

/** A blind pick takes the busier of two backends about 40 % of the time. */
const BUSIEST: Scale = {
  meaning: 'of the requests go to the busiest backend',
  unit: 'fraction',
  allowance: 0.02,
  good: 0.05,
  poor: 0.25,
  isOptional: true,
};

function avoidsBusiest(
  name: string,
  scale: Scale,
  backends: number,
  disturb?: (pool: BackendTestBed, i: number) => void,
) {
  return trait<BalancerSubject>(name, scale, (subject, seed) => {
    const pool = new BackendTestBed(subject, seed, equalWeights(backends));
    const sent = pool.play(300, 0.8, (i) => {
      disturb?.(pool, i);
      return pool.send();
    });
    const wrong = sent.filter(({ wasWorst }) => wasWorst);
    return wrongPicks(pool, sent, wrong, 'the busiest');
  });
}

export const LOAD: TraitGroup<BalancerSubject> = {
  title: 'Load',
  isAttempted(create) {
    const play = (load: number) => new BackendTestBed({ create, start: COLD }, 1, equalWeights(6)).play(600, load);
    return picksDiffer(play(0.03), play(3));
  },
  traits: [
    trait('queues stay short', WAITING, (subject, seed) => {
      const pool = new BackendTestBed(subject, seed, equalWeights(8));
      return waiting(pool, pool.play(900, 0.75), 'at 75 % load');
    }),
    trait('queues stay short with many gateways', { ...WAITING, good: 3, poor: 4.5 }, (subject, seed) => {
      const pool = new BackendTestBed(subject, seed, equalWeights(9), { gateways: 6 });
      return waiting(pool, pool.play(900, 0.7), 'with 6 gateways at 70 % load');
    }),
    trait('queues stay short with unequal speeds', WAITING, (subject, seed) => {
      const pool = new BackendTestBed(subject, seed, equalWeights(6));
      for (const [position, slowness] of [2, 0.5, 1, 3, 0.5, 1].entries()) pool.at(position).slowness = slowness;
      return waiting(pool, pool.play(600, 0.5), 'with backends of equal weight and unequal speed');
    }),
    trait('a hot key overloads no backend', optional({ ...WAITING, allowance: 0.15 }, 8), (subject, seed) => {
      const pool = new BackendTestBed(subject, seed, equalWeights(8));
      const sent = pool.play(500, 0.6, (i) => pool.send(i % 2 === 0 ? `/hot/${seed}` : undefined));
      return waiting(pool, sent, 'with half of the requests for one key');
    }),
    avoidsBusiest('the busier of two backends is avoided', BUSIEST, 2),
    avoidsBusiest('the busiest of three backends is avoided', { ...BUSIEST, allowance: 0.015, poor: 0.15 }, 3),
    avoidsBusiest('open requests still count after an update', BUSIEST, 2, (pool, i) => {
      if (i % 20 !== 19) return;
      const spare = pool.newServer();
      spare.isDown = true;
      pool.update([pool.at(1), pool.at(0), spare]);
      pool.update(pool.servers.slice(0, 2));
    }),
    trait(
      'the least busy backend is found',
      { ...BUSIEST, meaning: 'of the requests miss the least busy backend', allowance: 0.04, good: 0.1, poor: 0.45 },
      (subject, seed) => {
        const pool = new BackendTestBed(subject, seed, equalWeights(8));
        const sent = pool.play(400, 0.8);
        const wrong = sent.filter(({ hadBetter }) => hadBetter);
        return wrongPicks(pool, sent, wrong, 'one that was not the least busy');
      },
    ),
    trait('a burst is spread', { ...MISPLACED, allowance: 0.04, good: 0.15, poor: 0.3 }, (subject, seed) => {
      // The spread of a single burst is mostly chance.
      const pools = times(4, (i) => new BackendTestBed(subject, 4 * seed + i, equalWeights(6)));
      return averaged(
        pools.map((pool) => pool.shares(90, Number.POSITIVE_INFINITY).misplaced('when all came at once')),
      );
    }),
    trait('new gateways do not pick alike', { ...MISPLACED, allowance: 0.1, good: 0.3, poor: 0.5 }, (subject, seed) => {
      const pool = new BackendTestBed(subject, seed, equalWeights(3));
      const first = times(16, () => pool.send(undefined, pool.newGateway()));
      return pool.sharesOf(first).misplaced('of the first request of each of 16 gateways');
    }),
  ],
};
