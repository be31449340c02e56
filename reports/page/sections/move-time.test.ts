import { expect, it } from 'vitest';
import { comparing, cutShort, type Values } from '../../testdata/comparing.ts';
import { selectReportContent } from '../parts.ts';
import { moveTimeSection } from './move-time.ts';

/** The section and the `moves` line of a drain of 900 B, of which 300 B move in the traffic if it is cut short. */
function show(times: Values, { cut = [] as string[], lateMs = 0, bytes = 900 } = {}) {
  const { comparison, records: bare } = comparing({ timeToBalanceMs: times }, { answeredBy: ['timeToBalanceMs'] });
  const bytesMoved = { label: 'Data moved', unit: 'bytes', better: 'lower', value: bytes } as const;
  const flows = [{ cause: 'drain' as const, from: 'data-1', to: 'data-2', bytes: 900 }];
  const records = cutShort(bare, ...cut).map((record) => {
    const { value, atLeast } = record.figures['timeToBalanceMs'] ?? {};
    return {
      ...record,
      figures: { ...record.figures, bytesMoved },
      ledger: { ...record.ledger, flows, movedBytes: { drain: [0, atLeast ? 300 : 900] } },
      moveTime: { waiting: [], copying: [{ by: 'disk' as const, ms: Number(value) + lateMs }], boundMs: 1 },
    };
  });
  const parts = selectReportContent({ comparison, records });
  const text = moveTimeSection(parts)?.text.replace(/\s/g, ' ') ?? '';
  const line = parts.answer.lines.find(({ label }) => label === 'moves')?.text.replace(/\s/g, ' ');
  return { text, line, bars: text.match(/<svg/g)?.length ?? 0 };
}

it('draws one bar only if all variants tie', () => {
  expect(show({ a: [5_000], b: [5_001] }).bars).toBe(1);
  expect(show({ a: [5_000], b: [5_001], c: [9_000] }).bars).toBe(3);
  expect(show({ a: [5_000], b: [5_000] }, { cut: ['b'] }).bars).toBe(2);
});

it('says in two words that nothing moved', () => {
  expect(show({ a: [5_000] }, { cut: ['a'], bytes: 0 }).text).toContain('<b>a</b> nothing moved</dt>');
});

it('says which seeds it shows', () => {
  expect(show({ a: [5_000] }).text).toContain('Seed 1.');
  expect(show({ a: [5_000, 7_000] }).text).toContain('Means over 2 seeds.');
});

it('cuts bytes and time at the same moment as the answer', () => {
  const { text, line } = show({ a: [14_000] }, { cut: ['a'] });
  expect(text).toContain('≥ 14 s · data moved 900 B (300 B before the traffic ends)');
  expect(line).toContain('300 B of 900 B in the 14 s before the traffic ends, limited by the disks');
});

it('leaves out the parts of an older record that go on after the traffic', () => {
  const { text, line, bars } = show({ a: [14_000] }, { cut: ['a'], lateMs: 24_000 });
  expect(text).toContain('≥ 14 s');
  expect(bars).toBe(0);
  expect(line).toMatch(/in the 14 s before the traffic ends$/);
});
