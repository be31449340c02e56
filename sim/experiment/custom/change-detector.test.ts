import { expect, it } from 'vitest';
import { ChangeDetector } from './change-detector.ts';

const tree = () => ({ movedMs: -Infinity, share: Number.NaN, parts: [{ replicas: ['b', 'a'], joining: ['c'] }] });

it.each<[string, boolean, (data: ReturnType<typeof tree>) => unknown]>([
  ['reading', false, ({ parts }) => parts[0]?.replicas.toSorted()],
  ['sorting', true, ({ parts }) => parts[0]?.replicas.sort()],
  ['removing the last item', true, ({ parts }) => parts[0]?.joining.pop()],
  ['moving an item to the next list', true, ({ parts: [part] }) => part?.joining.unshift(...part.replicas.splice(1))],
  ['adding a field', true, (data) => Object.assign(data, { seen: true })],
  ['setting a number', true, (data) => Object.assign(data, { movedMs: Infinity })],
])('takes %s for a change: %s', (_, isChange, act) => {
  const detector = new ChangeDetector();
  const data = tree();
  detector.update([tree(), tree()]);
  detector.update(data);
  act(data);
  expect(detector.update(data)).toBe(isChange);
});
