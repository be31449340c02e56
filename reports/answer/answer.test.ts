import { describe, expect, it } from 'vitest';
import { type Notice, notice, type Severity, textNotices } from '../../sim/notices/notice.ts';
import { assembleAnswer } from './answer.ts';
import { line } from './lines.ts';

const shaped = (...notices: Notice[][]) =>
  assembleAnswer({ headline: 'Use a', lines: [line('result', 'It is fast')], notices: notices.flat() });
const texts = (severity: Severity, ...all: string[]) => textNotices(all, severity);

describe('the shape of an answer', () => {
  it('begins a note with a capital, but not a name or an identifier', () => {
    const first = (each: Notice) => shaped([each]).notes[0]?.text.split(' ')[0];
    expect(first(notice('backfill-left-out', 'decisive', {}))).toBe('The');
    expect(first(notice('identical', 'decisive', { variants: ['today', 'planned'] }))).toBe('planned');
    expect(first(notice('failed-runs', 'decisive', { name: 'my ring', runs: 2, failure: 'it threw' }))).toBe('my');
    expect(first(notice('repair-untimed', 'decisive', { disk: 'osd.1' }))).toBe('`what-if');
  });

  it('has at most three notes, and keeps the others as details', () => {
    const { notes, details } = shaped(texts('detail', 'small'), texts('decisive', 'a', 'b', 'a', 'c', 'd'));
    expect(notes.map(({ text }) => text)).toEqual(['a', 'b', 'c']);
    expect(details.map(({ text }) => text)).toEqual(['d', 'small']);
  });

  it('repeats no notice that was shown', () => {
    const findings = {
      headline: '',
      lines: [],
      notices: texts('decisive', 'a', 'b', 'c'),
    };
    const { notes, moreNotes } = assembleAnswer(findings, ({ text }) => text === 'b');
    expect([notes.map(({ text }) => text), moreNotes]).toEqual([['a', 'c'], 0]);
  });

  it('keeps a notice that only reads like the reason', () => {
    expect(
      assembleAnswer({ headline: '', lines: [line('result', 'a')], notices: texts('decisive', 'a') }).notes,
    ).toHaveLength(1);
  });

  it('never makes a note of a detail', () => {
    expect(shaped(texts('detail', 'small'))).toMatchObject({ headline: 'Use a', why: ['It is fast'], notes: [] });
  });

  it('puts a notice that voids the answer in its place', () => {
    const answer = shaped(texts('decisive', 'a'), texts('voids', 'No forecast'));
    expect(answer).toMatchObject({ headline: 'No forecast', why: [], isVoid: true, notes: [{ text: 'a' }] });
  });

  it('keeps the whole of a voiding text that is too long for a headline', () => {
    const long = 'word '.repeat(30);
    expect(shaped(texts('voids', long))).toMatchObject({ headline: 'No answer', why: [long] });
  });

  it('shows the facts of a kind that it does not know', () => {
    const later: Notice = JSON.parse('{"kind":"constructor","severity":"decisive","facts":{"n":1}}');
    expect(shaped([later]).notes[0]?.text).toBe('constructor: {"n":1}');
  });
});
