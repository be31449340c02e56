import { describe, expect, it } from 'vitest';
import { NameTable, reviveNames } from './names.ts';

describe('a table of names', () => {
  it('numbers distinct texts in order of appearance, and gives them back', () => {
    const names = new NameTable();
    const texts = [
      'b',
      '',
      'a',
      'häßlich',
      'häßlic',
      '日本語/🪣',
      'b\0',
      'b',
      '',
      '日本語/🪣',
      'é'.repeat(700_000),
      'b\0\0',
    ];
    expect(texts.map((text) => names.numberOf(text))).toEqual([0, 1, 2, 3, 4, 5, 6, 0, 1, 5, 7, 8]);
    expect([names.length, names.at(3), names.at(9), names.at(-1)]).toEqual([9, 'häßlich', undefined, undefined]);
    expect([names.find('a'), names.find('c'), names.length]).toEqual([2, -1, 9]);
    const sent = reviveNames(structuredClone(names.close()));
    expect([...sent]).toEqual([...new Set(texts)]);
    expect([sent.length, sent.at(9), sent.at(-1)]).toEqual([9, undefined, undefined]);
  });

  it('agrees with a Map on many', () => {
    const names = new NameTable();
    const map = new Map<string, number>();
    for (let i = 0; i < 60_000; i++) {
      const text = `/photos/${(i * 7_919) % 25_013}.jpg`;
      if (!map.has(text)) map.set(text, map.size);
      if (names.numberOf(text) !== map.get(text)) throw new Error(`${text} has another number`);
    }
    expect([...names.close()]).toEqual([...map.keys()]);
  });
});
