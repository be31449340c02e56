import { equalWeights, optional, rotated, sharedRun, type TraitGroup, trait } from '../../traits/trait.ts';
import { BackendTestBed, type BalancerSubject } from './pool.ts';
import { AVOIDED, EXCESS, MISPLACED, SHORTFALL } from './scales.ts';

const UNEVEN = { ...MISPLACED, allowance: 0.03 };
const WARMED_UP = { ...AVOIDED, meaning: 'of its share comes at once, or never', allowance: 0.2, poor: 0.6 };

/** The second backend is down for a while, and returns. */
function outage(weights: readonly number[]) {
  return sharedRun((subject: BalancerSubject, seed) => {
    const pool = new BackendTestBed(subject, seed, weights);
    const away = pool.at(1);
    away.isDown = true;
    const meanwhile = pool.shares(400, 0.03).misplaced(`while ${away.id} was down`);
    away.isDown = false;
    const flood = pool.shares(60, 0.3).excess(away.id, 'right after it was back');
    return { meanwhile, flood, later: pool.shares(250, 0.05).shortfall(away.id, 'after it was back') };
  });
}

const plainOutage = outage(equalWeights(6));
const heavyOutage = outage([1, 20, 1, 1]);

const join = sharedRun((subject: BalancerSubject, seed) => {
  const pool = new BackendTestBed(subject, seed, equalWeights(5));
  pool.play(300, 0.03);
  pool.play(200, 0.4);
  const added = pool.newServer();
  pool.update([...pool.servers, added]);
  const first = pool.play(150, 0.4);
  const flood = pool.sharesOf(first.slice(0, 60)).excess(added.id, 'right after it joined');
  const start = pool.sharesOf(first).portion(added.id, 'in its first 3 s');
  pool.play(200, 0.02);
  const later = pool.shares(300, 0.3).shortfall(added.id, '80 s after it joined');
  // A backend that never gets its share is not being warmed up.
  return { flood, start: { ...start, value: start.value + later.value }, later };
});

export const MEMBERS: TraitGroup<BalancerSubject> = {
  title: 'Members',
  traits: [
    trait('others take over evenly from a down backend', UNEVEN, (...run) => plainOutage(...run).meanwhile),
    trait('others take over evenly from a heavy backend', UNEVEN, (...run) => heavyOutage(...run).meanwhile),
    trait('the last two backends share the load', UNEVEN, (subject, seed) => {
      const pool = new BackendTestBed(subject, seed, equalWeights(10));
      for (const server of pool.servers) server.isDown = server !== pool.at(6) && server !== pool.at(7);
      return pool.shares(200, 0.01).misplaced('while 8 of 10 were down');
    }),
    trait('a backend that returns is not flooded', EXCESS, (...run) => plainOutage(...run).flood),
    trait('a backend that returns gets its share', SHORTFALL, (...run) => plainOutage(...run).later),
    trait('a new backend is not flooded', EXCESS, (...run) => join(...run).flood),
    trait('a new backend is warmed up', WARMED_UP, (...run) => join(...run).start),
    trait('a new backend gets its share', SHORTFALL, (...run) => join(...run).later),
    trait('a new backend among heavy ones is not flooded', EXCESS, (subject, seed) => {
      const pool = new BackendTestBed(subject, seed, [10, 10, 10]);
      pool.play(400, 0.3);
      const added = pool.newServer(10);
      pool.update([added, ...pool.servers]);
      return pool.shares(40, 0.3).excess(added.id, 'right after it joined');
    }),
    trait('a replacement gets its share', SHORTFALL, (subject, seed) => {
      const pool = new BackendTestBed(subject, seed, equalWeights(4));
      pool.at(1).outcome = 'timeout';
      pool.play(60, 0.3);
      const added = pool.newServer();
      pool.update(pool.servers.with(1, added));
      return pool.shares(250, 0.04).shortfall(added.id, 'after it replaced a silent backend');
    }),
    trait('shares hold after backends leave', UNEVEN, (subject, seed) => {
      const pool = new BackendTestBed(subject, seed, equalWeights(8));
      pool.play(101, 0.9);
      pool.update(pool.servers.filter((_, position) => position % 3 !== 0));
      return pool.shares(400, 0.05).misplaced('after 3 of 8 left with open requests');
    }),
    trait('a backend that rejoins gets its share', UNEVEN, (subject, seed) => {
      const pool = new BackendTestBed(subject, seed, equalWeights(4));
      const all = pool.servers;
      for (const awayMs of [2_000, 100, 0]) {
        pool.play(24, Number.POSITIVE_INFINITY);
        pool.update(all.slice(1));
        pool.wait(awayMs);
        pool.update(all);
      }
      pool.play(20, 0.9);
      pool.play(60, 0.01);
      return pool.shares(300, 0.3).misplaced(`after ${pool.at(0).id} left with open requests and rejoined`);
    }),
    trait(
      'frequent updates favour no backend',
      { ...UNEVEN, allowance: 0.05, good: 0.2, poor: 0.35 },
      (subject, seed) => {
        const pool = new BackendTestBed(subject, seed, equalWeights(6));
        const six = pool.servers;
        const seven = [...six, pool.newServer()];
        const sent = pool.play(96, 0.05, (i) => {
          if (i % 3 === 0) pool.update(i % 2 === 0 ? seven : six);
          return pool.send();
        });
        return pool.sharesOf(sent, six).misplaced('with a join or leave every 3 requests');
      },
    ),
    trait(
      'frequent updates keep the weights',
      optional({ ...UNEVEN, allowance: 0.05, good: 0.15 }, 0.3),
      (subject, seed) => {
        const pool = new BackendTestBed(subject, seed, rotated([1, 2, 1, 8], seed));
        const sent = pool.play(120, 0.03, (i) => {
          if (i % 4 === 0) pool.update();
          return pool.send();
        });
        return pool.sharesOf(sent).misplaced('with the same table sent again every 4 requests');
      },
    ),
  ],
};
