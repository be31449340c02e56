import { sumOf } from '../../../base/collections.ts';
import {
  averaged,
  equalWeights,
  highest,
  NAMINGS,
  optional,
  rotated,
  SIMILAR_NAMINGS,
  type TraitGroup,
  times,
  trait,
} from '../../traits/trait.ts';
import { BackendTestBed, type BalancerSubject, picksDiffer } from './pool.ts';
import { MISPLACED, SHORTFALL } from './scales.ts';
import { COLD } from './starts.ts';

/** A load so light that hardly any request is open, and only the rule for ties decides. */
export const IDLE = 0.03;

export const EVEN_SHARES: TraitGroup<BalancerSubject> = {
  title: 'Shares',
  traits: [
    trait('idle backends get equal shares', MISPLACED, (subject, seed) =>
      new BackendTestBed(subject, seed, equalWeights(6), { naming: NAMINGS.ports }).shares(600, IDLE).misplaced(),
    ),
    trait('two backends get equal shares', MISPLACED, (subject, seed) =>
      new BackendTestBed(subject, seed, equalWeights(2), { naming: NAMINGS.long }).shares(300, IDLE).misplaced(),
    ),
    trait('replicas get equal shares', MISPLACED, (subject, seed) =>
      new BackendTestBed(subject, seed, equalWeights(9), { replicas: 3 })
        .shares(600, IDLE)
        .misplaced('with 3 replicas a key'),
    ),
    trait('no replica is favoured for its position', MISPLACED, (subject, seed) => {
      const sent = new BackendTestBed(subject, seed, equalWeights(6), { replicas: 3 }).play(300, IDLE);
      const counts = times(3, (at) => sent.filter(({ server, eligible }) => eligible[at] === server).length);
      const bars = counts.map((count, at) => [`replica ${at + 1}`, count, 100] as const);
      const [label, count] = highest(bars, (bar) => bar[1]);
      return {
        value: sumOf(counts, (each) => Math.abs(each - 100)) / 2 / 300,
        example: `${label} of 3 got ${count} of 300 requests`,
        picture: { of: 'requests', mark: 'a fair share', bars },
      };
    }),
    trait('a large pool is used whole', { ...MISPLACED, allowance: 0.03 }, (subject, seed) =>
      new BackendTestBed(subject, seed, equalWeights(300)).shares(300, IDLE).inSixths().misplaced('of 300 backends'),
    ),
    trait('similar names get equal shares', { ...MISPLACED, good: 0.06, poor: 0.1 }, (subject, seed) => {
      const pools = SIMILAR_NAMINGS.map((naming) => new BackendTestBed(subject, seed, equalWeights(12), { naming }));
      const results = pools.map((pool) => pool.shares(720, IDLE).byLengthOfName());
      return highest(results, ({ value }) => value);
    }),
    trait('similar keys are spread', MISPLACED, (subject, seed) => {
      const pool = new BackendTestBed(subject, seed, equalWeights(8));
      const keyAt = (i: number) => `/backups/${seed}/${'deep/'.repeat(12)}${8 * i}/${'part/'.repeat(8)}index.html`;
      return pool.shares(400, IDLE, (i) => pool.send(keyAt(i))).misplaced('with long keys that differ in the middle');
    }),
  ],
};

const UNEQUAL = [1, 1, 2, 5, 11];
/** Equal shares misplace 35 to 40 % of the requests under the weights below. */
const WEIGHTED = optional({ ...MISPLACED, allowance: 0.025 }, 0.28);

function weighted(name: string, weights: readonly number[], load: number, replicas?: number) {
  return trait<BalancerSubject>(name, WEIGHTED, (subject, seed) =>
    new BackendTestBed(subject, seed, rotated(weights, seed), replicas === undefined ? {} : { replicas })
      .shares(500, load)
      .misplaced(`with the weights ${weights.join(', ')}`),
  );
}

export const WEIGHTS: TraitGroup<BalancerSubject> = {
  title: 'Weights',
  isAttempted(create) {
    const play = (weights: readonly number[]) => {
      const pool = new BackendTestBed({ create, start: COLD }, 1, weights);
      // All backends are equally fast, so that only the weights differ between the two runs.
      for (const server of pool.servers) server.slowness = server.weight / 4;
      return [...pool.play(200, IDLE), ...pool.play(400, 0.9)];
    };
    return picksDiffer(play([4, 4, 4, 4]), play([1, 12, 1, 2]));
  },
  traits: [
    weighted('weights are honoured', UNEQUAL, IDLE),
    weighted('weights are honoured under load', UNEQUAL, 0.8),
    weighted('weights are honoured among replicas', [1, 12, 1, 6, 1, 12], IDLE, 3),
    weighted('fractional weights are honoured', [0.7, 0.1, 1.4, 0.05, 0.25], IDLE),
    weighted('large weights are honoured', [300, 20, 140, 30, 10], IDLE),
    trait('close weights are told apart', optional({ ...MISPLACED, good: 0.06 }, 0.09), (subject, seed) =>
      new BackendTestBed(subject, seed, rotated([2, 3, 2, 3], seed))
        .shares(600, IDLE)
        .misplaced('with the weights 2, 3, 2, 3'),
    ),
    trait('a light backend is not starved', { ...SHORTFALL, allowance: 0.2 }, (subject, seed) => {
      const pool = new BackendTestBed(subject, seed, [12, 1, 11]);
      return pool.shares(600, IDLE).shortfall(pool.at(1).id, 'with the weights 12, 1, 11');
    }),
    trait(
      'weighted turns are interleaved',
      { ...MISPLACED, allowance: 0.04, good: 0.2, poor: 0.35 },
      (subject, seed) => {
        const pool = new BackendTestBed(subject, seed, [21, 30, 49]);
        const sent = pool.play(300, IDLE);
        const windows = times(30, (i) => pool.sharesOf(sent.slice(10 * i, 10 * i + 10)));
        return averaged(windows.map((shares) => shares.misplaced('with the weights 21, 30, 49')));
      },
    ),
    trait('a new weight takes effect', WEIGHTED, (subject, seed) => {
      const pool = new BackendTestBed(subject, seed, rotated(UNEQUAL, seed));
      for (const [position, weight] of rotated(UNEQUAL.toReversed(), seed).entries()) pool.at(position).weight = weight;
      pool.update();
      return pool.shares(400, 0.1).misplaced('after the weights were reversed');
    }),
    trait('weights that were equal can change', WEIGHTED, (subject, seed) => {
      const pool = new BackendTestBed(subject, seed, equalWeights(4));
      pool.at(seed % 4).weight = 6;
      pool.update();
      return pool.shares(300, IDLE).misplaced('after one weight rose from 1 to 6');
    }),
    trait('weights survive an outage', WEIGHTED, (subject, seed) => {
      const pool = new BackendTestBed(subject, seed, rotated(UNEQUAL, seed));
      const heavy = highest(pool.servers, ({ weight }) => weight);
      heavy.outcome = 'failed';
      pool.play(60, 0.1);
      heavy.isDown = true;
      pool.play(60, 0.1);
      heavy.outcome = 'ok';
      heavy.isDown = false;
      pool.play(200, 0.02);
      return pool.shares(300, IDLE).misplaced(`long after ${heavy.id} of weight 11 had failed and come back`);
    }),
  ],
};
