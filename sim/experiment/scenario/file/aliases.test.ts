import { expect, it } from 'vitest';
import { ScenarioDocument } from './scenario-text.ts';

const read = (...lines: string[]) => new ScenarioDocument(lines.join('\n'), 'a.yaml');

it('lets hundreds of entries share an anchor', () => {
  const times = Array.from({ length: 300 }, (_, i) => i);
  const { raw } = read('- &f { kind: crash }', ...times.map((at) => `- { <<: *f, at: ${at} }`));
  expect(raw).toEqual([{ kind: 'crash' }, ...times.map((at) => ({ kind: 'crash', at }))]);
});

it('merges lists of groups, takes the latest anchor of a name, and leaves a quoted key alone', () => {
  const text = read('a: &x { p: 1 }', 'b: &x { q: 2 }', 'c: { <<: [*x, { r: 3 }] }', 'd: { "<<": x }', 'e: *x');
  expect(text.raw).toMatchObject({ c: { q: 2, r: 3 }, d: { '<<': 'x' } });
  expect(text.keysOf('e')).toEqual(['q']);
});

it.each([
  ['{ <<: today }', ':2:6: <<: found today without a star; write `*today`'],
  ['{ <<: [*today, today] }', ':2:6: <<: found today without a star'],
  ['{ <<: 5 }', ':2:6: <<: found no group to merge'],
  ['{ << }', ':2:6: <<: found no group to merge'],
  ['&all [*all]', ':2:10: found *all within its own anchor'],
  ['&all { <<: *all }', ':2:15: found *all within its own anchor'],
])('refuses %s, with its place', (value, message) => {
  expect(() => read('a: &today {}', `b: ${value}`)).toThrow(`a.yaml${message}`);
});

it.each(['[*, *]', '{ <<: [*, *] }'])('refuses aliases that double forty times, as %s', (value) => {
  const lines = Array.from({ length: 40 }, (_, i) => `- &a${i + 1} ${value.replaceAll('*', `*a${i}`)}`);
  expect(() => read('- &a0 { x: 1 }', ...lines)).toThrow(/aliases that repeat \d+ values; accepted: at most 500000/);
});
