import { describe, expect, it } from 'vitest';
import haproxy from '../../testdata/haproxy.json' with { type: 'json' };
import { balancerOf, picksOf, REQUEST, tableOf } from '../../testdata/test-backends.ts';
import { haproxyMap } from '../haproxy-map.ts';

describe('recorded from HAProxy', () => {
  it.each(haproxy.roundrobin)('roundrobin by weights $weights', ({ weights, sequence }) => {
    const table = tableOf(weights);
    expect(picksOf(balancerOf('haproxy-roundrobin', {}, table), table, sequence.length)).toEqual(sequence);
  });

  it.each(haproxy.staticRr)(
    'static-rr by weights $weights: around the map of `haproxy-map`',
    ({ weights, sequence }) => {
      const map = haproxyMap(weights);
      expect(sequence.map((_, turn) => map[turn % map.length])).toEqual(sequence);
    },
  );

  it.each(haproxy.leastconn)('leastconn by weights $weights, with requests held', ({ weights, ops }) => {
    const table = tableOf(weights);
    const balancer = balancerOf('haproxy-leastconn', {}, table);
    const script = ops.map(([op, server]) => {
      const backend = table[op === 'open' ? balancer.pick(table, REQUEST).index : Number(server)];
      if (backend === undefined) throw new Error('no such server');
      backend.inFlight += op === 'open' ? 1 : -1;
      if (op === 'close') balancer.onDone(backend, 'ok', 1);
      return [op, backend.index];
    });
    expect(script).toEqual(ops);
  });
});

describe('recorded from HAProxy while weights change, and servers leave and return', () => {
  it.each(haproxy.changing)('$balancer, from weights $weights on', ({ balancer: name, options, weights, ops }) => {
    const servers = tableOf(weights).map((server) => ({ ...server, isAway: false }));
    const balancer = balancerOf(name, options, servers);
    let table = servers;
    const pick = (key: unknown) => {
      const picked = balancer.pick(table, { key: String(key), keyHash: 0 });
      return servers.findIndex(({ id }) => id === picked.id);
    };
    const script = ops.map(([what, subject, more]) => {
      if (Array.isArray(subject)) return [what, subject.map(pick)];
      const place = what === 'open' ? pick(more) : Number(subject);
      const server = servers[place];
      if (server === undefined) throw new Error('no such server');
      if (what === 'open') server.inFlight++;
      else if (what === 'close') {
        server.inFlight--;
        balancer.onDone(server, 'ok', 1);
      } else {
        if (what === 'weight') server.weight = Number(more);
        else server.isAway = what === 'down';
        table = servers.filter(({ isAway }) => !isAway);
        table.forEach((each, index) => {
          each.index = index;
        });
        balancer.update(table);
      }
      return more === undefined ? [what, place] : [what, place, more];
    });
    expect(script).toEqual(ops);
  });
});

describe('haproxy-roundrobin', () => {
  // Recorded from weights 2, 2, 2, 2 on, of which the last one became 1 after this many requests.
  it.each([
    { before: 1, after: '12301201230120' },
    { before: 2, after: '23012012301201' },
    { before: 3, after: '30120123012012' },
  ])('takes a weight of a half as HAProxy takes 1 among 2, after $before turns too', ({ before, after }) => {
    const balancer = balancerOf('haproxy-roundrobin', {}, tableOf([1, 1, 1, 1]));
    picksOf(balancer, tableOf([1, 1, 1, 1]), before);
    const lighter = tableOf([1, 1, 1, 0.5]);
    balancer.update(lighter);
    expect(picksOf(balancer, lighter, after.length).join('')).toBe(after);
  });
});

describe('haproxy-leastconn', () => {
  it('picks the idle first, and then counts the next request', () => {
    // By hand, weights 3 and 1: with one request each, (1 + 1) / 3 against (1 + 1) / 1.
    const table = tableOf([3, 1]);
    const balancer = balancerOf('haproxy-leastconn', {}, table);
    const script = Array.from({ length: 8 }, () => {
      const backend = table[balancer.pick(table, REQUEST).index];
      if (backend !== undefined) backend.inFlight++;
      return backend?.index;
    });
    expect(script).toEqual([0, 1, 0, 0, 0, 0, 1, 0]);
  });
});
