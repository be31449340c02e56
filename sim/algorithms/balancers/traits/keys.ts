import {
  type Bar,
  equalWeights,
  highest,
  type Scale,
  type TraitGroup,
  type TraitResult,
  times,
  trait,
} from '../../traits/trait.ts';
import type { TestGateway } from '../shared/test-gateway.ts';
import { BackendTestBed, type BalancerSubject, picksDiffer, type Server } from './pool.ts';
import { COLD } from './starts.ts';

const KEYS = 160;

/** A balancer that ignores keys moves half of them or more. */
const MOVED: Scale = {
  meaning: 'of the keys move without need',
  unit: 'fraction',
  allowance: 0.02,
  good: 0.05,
  poor: 0.45,
  isOptional: true,
};

/** Asks for each key once, in random order so that turns cannot pass for affinity, and with no request open. */
function ownersOf(pool: BackendTestBed, seed: number, gateway?: TestGateway): ReadonlyMap<string, Server> {
  const left = times(KEYS, (i) => `/user/${seed}/${i}`);
  const keys = times(KEYS, () => left.splice(pool.draws.below(left.length), 1)).flat();
  return new Map(
    keys.map((key) => {
      pool.wait(20 * pool.serviceMs);
      return [key, pool.send(key, gateway).server];
    }),
  );
}

interface Change {
  readonly situation: string;
  /** Keys may move to and from this backend. */
  readonly changed?: Server;
  readonly gateway?: TestGateway;
}

function keeps(name: string, weights: readonly number[], change: (pool: BackendTestBed) => Change) {
  return trait<BalancerSubject>(name, MOVED, (subject, seed): TraitResult => {
    const pool = new BackendTestBed(subject, seed, weights);
    const before = ownersOf(pool, seed);
    const held = pool.servers.map(
      (each): Bar => [each.id, [...before.values()].filter((owner) => owner === each).length],
    );
    const [favourite, count] = highest(held, (bar) => bar[1]);
    // Sending everything to one backend moves no key either, but is no affinity.
    if (count > 0.6 * KEYS)
      return { value: 1, example: `${favourite} got ${count} of ${KEYS} keys`, picture: { of: 'keys', bars: held } };
    const { situation, changed, gateway } = change(pool);
    const moves = [...ownersOf(pool, seed, gateway)]
      .map(([key, to]) => ({ key, from: before.get(key), to }))
      .filter(({ from, to }) => from !== to && from !== changed && to !== changed);
    const [first] = moves;
    const such = first === undefined ? '' : `, such as ${first.key} from ${first.from?.id} to ${first.to.id}`;
    const bars = pool.servers.map((each): Bar => [each.id, moves.filter(({ to }) => to === each).length]);
    return {
      value: moves.length / KEYS,
      example: `${situation}, ${moves.length} of ${KEYS} keys moved without need${such}`,
      picture: { of: 'keys that came without need', bars },
    };
  });
}

function without(pool: BackendTestBed, changed: Server): Change {
  pool.update(pool.servers.filter((server) => server !== changed));
  return { situation: `when ${changed.id} left`, changed };
}

const EIGHT = equalWeights(8);
const UNEQUAL = [2, 3, 2, 2, 5, 3, 2, 3];

export const AFFINITY: TraitGroup<BalancerSubject> = {
  title: 'Keys',
  isAttempted(create) {
    const play = (keyAt: (position: number) => string) => {
      const pool = new BackendTestBed({ create, start: COLD }, 1, EIGHT);
      return pool.play(KEYS, 0.1, (i) => pool.send(keyAt(i)));
    };
    return picksDiffer(
      play((i) => `/user/1/${i}`),
      play(() => '/one'),
    );
  },
  traits: [
    keeps('a key keeps its backend', EIGHT, () => ({ situation: 'when nothing changed' })),
    keeps('gateways agree on a key', EIGHT, (pool) => ({
      situation: 'on another gateway',
      gateway: pool.newGateway(),
    })),
    keeps('the order of the table moves no keys', EIGHT, (pool) => {
      pool.update(pool.servers.toReversed());
      return { situation: 'when the table was reversed' };
    }),
    keeps('a backend that is down moves only its keys', EIGHT, (pool) => {
      pool.at(1).isDown = true;
      return { situation: `when ${pool.at(1).id} was down`, changed: pool.at(1) };
    }),
    keeps('a backend that leaves moves only its keys', EIGHT, (pool) => without(pool, pool.at(1))),
    keeps('a heavy backend that leaves moves only its keys', UNEQUAL, (pool) => without(pool, pool.at(4))),
    keeps('a new backend takes only its keys', EIGHT, (pool) => {
      const changed = pool.newServer();
      pool.update([...pool.servers, changed]);
      return { situation: `when ${changed.id} joined`, changed };
    }),
    keeps("a new weight moves only its backend's keys", UNEQUAL, (pool) => {
      pool.at(2).weight = 7;
      pool.update();
      return { situation: `when ${pool.at(2).id} became heavier`, changed: pool.at(2) };
    }),
    keeps('a backend that rejoins gets its keys back', EIGHT, (pool) => {
      const all = pool.servers;
      without(pool, pool.at(1));
      times(KEYS, () => pool.send());
      pool.wait(10_000);
      pool.update(all);
      return { situation: `after ${pool.at(1).id} left and rejoined` };
    }),
    keeps('load moves no keys for good', EIGHT, (pool) => {
      pool.play(200, 0.9);
      pool.wait(10_000);
      return { situation: 'after a busy spell' };
    }),
  ],
};
