import { describe, expect, it } from 'vitest';
import { needsShared } from '../../testdata/shared-data.ts';
import { explain, judge, judgeByKey, type Verdict } from '../testdata/history-judge.ts';
import {
  etcdHistory,
  historyFiles,
  registerModel,
  textHistory,
  textModel,
  verdicts,
} from '../testdata/recorded-histories.ts';

needsShared('external/porcupine');

describe('recorded histories with published verdicts', () => {
  it('are all judged as by their authors', () => {
    expect(
      verdicts()
        .map(({ file }) => file)
        .sort(),
    ).toEqual(historyFiles().sort());
    expect(verdicts().length).toBeGreaterThan(50);
    for (const { file, linearizable } of verdicts()) {
      const others = judgeFile(file)
        .map(({ verdict }) => verdict)
        .filter((verdict) => verdict !== 'linearizable');
      expect([...new Set(others)], file).toEqual(linearizable ? [] : ['violated']);
    }
  });

  it('need little memory: few configurations are kept at a time', () => {
    const all = historyFiles().flatMap(judgeFile);
    expect(Math.max(...all.map(({ mostConfigurations }) => mostConfigurations))).toBeLessThan(50);
    expect(all.reduce((sum, { steps }) => sum + steps, 0)).toBeLessThan(50_000);
  });

  it('are explained where they are wrong', () => {
    const [found] = [...judgeByKey(textModel, textHistory('kv/c01-bad.txt'), ({ key }) => key).values()].filter(
      ({ verdict }) => verdict === 'violated',
    );
    // A single client that reads its own writes: what it read last has lost one of them.
    expect(found?.verdict === 'violated' && explain(textModel, found.refusal)).toBe(
      'get 7 "x 0 0 y", called at 58 and returned at 59, fits nowhere: before it, the object was "x 0 0 yx 0 3 y"',
    );
  });
});

function judgeFile(file: string): Verdict<unknown>[] {
  if (file.startsWith('jepsen/')) return [judge(registerModel, etcdHistory(file))];
  return [...judgeByKey(textModel, textHistory(file), ({ key }) => key).values()];
}
