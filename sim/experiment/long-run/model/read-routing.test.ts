import { expect, it } from 'vitest';
import { tryBalancer } from './read-routing.ts';

const routingOf = (name: string) => tryBalancer({ name, options: {} });

it.each(['power-of-two', 'least-outstanding', 'ewma', 'least-time', 'prequal'])('%s avoids a long queue', (name) => {
  expect(routingOf(name)).toMatchObject({ avoidsQueues: true, prefersFirst: false });
});

it.each(['round-robin', 'random'])('%s spreads reads evenly, whatever the queues', (name) => {
  expect(routingOf(name)).toEqual({ avoidsQueues: false, prefersFirst: false, staysInZone: false });
});

it('primary-first reads from the first replica', () => {
  expect(routingOf('primary-first')).toMatchObject({ avoidsQueues: false, prefersFirst: true });
});
