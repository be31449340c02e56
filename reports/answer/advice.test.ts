import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { notice } from '../../sim/notices/notice.ts';
import { bullet } from '../export/terminal.ts';
import { adviceIn, advise, adviseSet, withAdviceSpelt } from './advice.ts';
import { noticesOfRuns } from './notices.ts';

it('keeps arguments as data, and quotes them for a shell', () => {
  const faults = 'faults=[{"kind":"crash","target":["a b"]}]';
  const message = `try ${adviseSet(faults, 'fill=bulk')}, or ${advise('--rate', '5')}`;
  expect(adviceIn(message)).toEqual([
    ['--set', faults, '--set', 'fill=bulk'],
    ['--rate', '5'],
  ]);
  expect(withAdviceSpelt(message)).toBe(`try --set '${faults}' --set fill=bulk, or --rate 5`);
});

it('is never wrapped in a note', () => {
  const options = withAdviceSpelt(adviseSet(...Array.from({ length: 9 }, (_, i) => `cluster.some.path${i}=["a b"]`)));
  expect(bullet(`To see it, use ${options}`).split('\n')).toEqual(['- To see it, use', `  ${options}`]);
});

it.each([
  [{ 'cluster.balancer': 'random' }, ['--set', 'faults=[]']],
  [{ 'faults.0.at': '1h' }, ['--variants', 'a', '--set', 'variants.a.set.faults=[]']],
])('goes into the variant only if a rival sets %j', (settings, args) => {
  const notices = [notice('not-played', 'decisive', { what: 'overload', set: ['faults=[]'] })];
  const runs = [{ notices, variant: { name: 'a', settings: {} } }, { variant: { name: 'b', settings } }];
  expect(noticesOfRuns(runs)[0]?.advice).toEqual([args]);
});

it('is the only way in which a message gives a value for --set', () => {
  const folder = new URL('messages/', import.meta.url);
  const spelt = readdirSync(folder).filter((file) =>
    /--set [\w.]+=(?!SIZE)/.test(readFileSync(new URL(file, folder), 'utf8')),
  );
  expect(spelt).toEqual([]);
});
