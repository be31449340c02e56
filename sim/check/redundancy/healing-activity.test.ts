import { expect, it } from 'vitest';
import { HealingActivity } from './healing-activity.ts';

it.each([{ liveness: 'suspect' }, { gray: true }])('a node with %j is distrusted until it is healthy', (state) => {
  const activity = new HealingActivity();
  const mapWith = (more: object) => ({ nodes: [{ id: 'a', liveness: 'up', gray: false, ...more }] }) as never;
  activity.onMap(mapWith(state), 100);
  expect(activity.distrustedSince(900)).toEqual(['a']);
  activity.onMap(mapWith({}), 200);
  activity.onMap(mapWith({}), 300);
  expect([activity.distrustedSince(150), activity.distrustedSince(250)]).toEqual([['a'], []]);
});
