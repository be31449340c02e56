import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { notice } from '../../sim/notices/notice.ts';
import { bullet } from '../export/terminal.ts';
import { adviceIn, advise, adviseSet, spellAdvice, withAdviceSpelt } from './advice.ts';
import { assembleAnswer } from './answer.ts';
import { commandsOfLine } from './lines.ts';
import { adviceOf, commandsOfNotice, formatNotice, noticeSentences, noticesOfRuns } from './notices.ts';

it('keeps arguments as data, and quotes them for a shell', () => {
  const faults = 'faults=[{"kind":"crash","target":["a b"]}]';
  const message = `try ${adviseSet(faults, 'fill=bulk')}, or ${advise('--rate', '5')}`;
  expect(adviceIn(message)).toEqual([
    ['--set', faults, '--set', 'fill=bulk'],
    ['--rate', '5'],
  ]);
  expect(withAdviceSpelt(message)).toBe(`try --set '${faults}' --set fill=bulk, or --rate 5`);
});

it.each(["Bob's rack of old disks", 'a "b" c', 'plain words $& more'])('is never wrapped in a note: %s', (called) => {
  const set = Array.from({ length: 5 }, (_, i) => `faults.${i}=${JSON.stringify({ called })}`);
  const note = notice('not-played', 'decisive', { what: 'overload', set, variant: called });
  const [advice = []] = adviceOf(note);
  expect(advice).toHaveLength(12);
  expect(bullet(formatNotice(note), commandsOfNotice(note)).split('\n').at(-1)).toBe(`  ${spellAdvice(advice)}`);
});

it('is spelt out in a later sentence of a notice too', () => {
  const facts = { files: ['a.json'], command: adviseSet('cluster.metadata.count=3') };
  const [, ...later] = noticeSentences(notice('foreign-records', 'voids', facts));
  expect(later.join()).toContain('--set cluster.metadata.count=3');
});

it('is not wrapped after a shorter piece of advice with which it begins', () => {
  const long = `--rate 5 ${'--set a=1 '.repeat(12)}--quiet`;
  expect(bullet(`use --rate 5 or ${long}`, ['--rate 5', long]).split('\n')).toEqual(['- use --rate 5 or', `  ${long}`]);
});

it('is a command in the lines of a notice that voids the answer', () => {
  const voiding = notice('not-played', 'voids', { what: 'overload', set: ["faults.0.called=Bob's rack"] });
  const { lines } = assembleAnswer({ headline: '', lines: [], notices: [voiding] });
  expect(lines.flatMap(commandsOfLine)).toEqual(adviceOf(voiding).map(spellAdvice));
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
