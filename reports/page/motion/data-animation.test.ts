import { describe, expect, it } from 'vitest';
import type { RunRecord } from '../../../sim/record/schema.ts';
import { syntheticRecord } from '../../testdata/synthetic.ts';
import { asProxyRecord } from '../proxy.ts';
import { columnChart, type NodeColumn, storedHeight } from './columns.ts';
import { columnsInFrame } from './data-panel.ts';
import { initialPlayerPosition } from './moments.ts';
import { animationOf } from './run-animation.ts';
import { clusterPlayerHtml } from './stage.ts';

function dataOf(record: RunRecord) {
  const { data } = animationOf(record);
  if (data === null) throw new Error('the animation has no data');
  return data;
}

describe('the animation of the data', () => {
  const older = syntheticRecord('p2c', 1, { buckets: 2, dataNodes: 3, durationMs: 2_000 });
  const node = (id: string, gained: number) => ({
    id,
    keptBytes: [100, 100 + Math.min(0, gained)],
    gainedBytes: [0, Math.max(0, gained)],
    givenBytes: [0, Math.max(0, -gained)],
    fairBytes: [100, 100],
    state: [1, 1],
  });
  const holdings = {
    atMs: [1_000, 2_000],
    nodes: [node('data-1', 40), node('data-2', -40), node('data-3', 0)],
    peakToMean: [1, 1.4],
    leftBytes: [40, 0],
    lastByteMs: 1_500,
  };

  it('shows the recorded ownership by zone, and when the moves were done', () => {
    const data = dataOf({ ...older, holdings });
    expect(columnsInFrame(data, 1).map(({ group, facts }) => `${group}: ${facts}`)).toEqual([
      'zone-a: holds 140 B, gained 40 B, fair share 100 B',
      'zone-b: holds 60 B, gave up 40 B, fair share 100 B',
      'zone-c: holds 100 B, fair share 100 B',
    ]);
    expect(data).toMatchObject({ imbalance: [1, 1.4], leftBytes: [40, 0], ending: { kind: 'done', atMs: 1_500 } });
  });

  it('calls moves done only if they ended within the run and left nothing', () => {
    const endings = [
      { holdings: { ...holdings, lastByteMs: null } },
      { holdings: { ...holdings, lastByteMs: 2_001 } },
      { holdings, workLeft: { kind: 'stuck', why: '' } } as const,
    ].map((change) => dataOf({ ...older, ...change }).ending.kind);
    expect(endings).toEqual(['none', 'cut-short', 'unfinished']);
  });

  it('falls back to disk usage in an older record, and says so', () => {
    const [first] = columnsInFrame(dataOf(older), 1);
    expect((first && storedHeight(first)) ?? 0).toBeCloseTo(older.nodes[0]?.series.storedBytes[1] ?? 0, -8);
    const panels = [{ film: animationOf(older), role: '' }];
    expect(clusterPlayerHtml(panels, { subject: 'data', atMs: 0 }).text).toContain('disk usage imbalance');
  });

  it('leaves no bytes to move before their fault in an older record', () => {
    const record = syntheticRecord('p2c', 1, { buckets: 6, dataNodes: 3, durationMs: 6_000 });
    const crash = { kind: 'crash', line: '', targets: ['data-1'], endMs: null, effects: 1 };
    const faults = [1_500, 4_500].map((startMs) => ({ ...crash, startMs }));
    const ledger = { ...record.ledger, flows: [], movedBytes: { repair: [0, 0, 10, 0, 0, 30] } };
    expect(dataOf({ ...record, faults, ledger }).leftBytes).toEqual([0, 10, 0, 0, 30, 0]);
  });

  it('is not offered for the backends of a proxy', () => {
    const animation = animationOf(asProxyRecord({ ...older, holdings }));
    expect(initialPlayerPosition([animation], 'bytesMoved').subject).toBe('load');
    expect(clusterPlayerHtml([{ film: animation, role: '' }], { subject: 'load', atMs: 0 }).text).not.toContain(
      'data-subject',
    );
  });
});

it.each([
  [3, 3, 3],
  [24, 24, 24],
  [300, 300, 102],
  [3_000, 375, 96],
])('draws %i nodes as %i columns, among them the fullest, with %i tooltips', (count, bars, tooltips) => {
  const columns = Array.from({ length: count }, (_, i): NodeColumn => {
    const id = `data-${i}`;
    const group = `zone ${Math.floor((3 * i) / count)}`;
    return { id, name: id, group, facts: '', kept: i === 1 ? 0.95 : 0.5, gained: 0, given: 0 };
  });
  const scale = { top: 1, ticks: [], limit: 0.9 };
  const { text } = columnChart(columns, { label: '', scale, widthPx: 400, heightPx: 100 });
  const countIn = (kind: string) => new RegExp(`class="${kind}" d="([^"]*)`).exec(text)?.[1]?.match(/M/g)?.length;
  expect([countIn('kept'), countIn('over'), text.match(/<title>/g)?.length]).toEqual([bars, 1, tooltips]);
  expect(text.match(/>zone \d</g)).toHaveLength(3);
});
