import { describe, expect, it } from 'vitest';
import { input, served, stage } from '../../record/testdata/recorder-stage.ts';
import { nodeLoadTable } from './node-loads.ts';

/** A run in which data-1 serves `requests` and is busy half the time after warm-up. */
function run(variant: string, requests: number, dataNodes = 2) {
  const nodes = Array.from({ length: dataNodes }, (_, i) => `data-${i}`);
  const { gauges, at, tickTo, finish } = stage({
    ...input(),
    variant: { name: variant, settings: {}, timeouts: [] },
    nodes: [
      ...nodes.map((id) => ({ id, role: 'data' as const, zone: 'a', rack: 'r', weight: 1 })),
      { id: 'standby', role: 'data', zone: 'a', rack: 'r', weight: 1, fromMs: Number.POSITIVE_INFINITY },
    ],
  });
  tickTo(1_000);
  for (let i = 0; i < requests; i++) at(1_001 + i, 'data-1', served());
  for (let second = 2; second <= 10; second++) {
    gauges.now.set('data-1', { cpuBusyMs: 1_000 * (second - 1), bytesOut: 2_000 * (second - 1) });
    tickTo(second * 1_000);
  }
  return finish();
}

describe('the work of each data node in the terminal', () => {
  it('has one line per node, without nodes that never ran', () => {
    const text = nodeLoadTable([run('plain', 1_200), run('other', 7)]);
    expect(text).toMatch(/data-0 +│ 0, 0 B, 0 % +│ 0, 0 B, 0 %/);
    expect(text).toMatch(/data-1 +│ 1\u202f200, 18 kB, 50 % +│ 7, 18 kB, 50 %/);
    expect(text).not.toContain('standby');
  });

  it('shows only minimum and maximum for many nodes', () => {
    const text = nodeLoadTable([run('plain', 1_200, 13)]);
    expect(text).toMatch(/plain +│ 0 \(data-0\) to 1\u202f200 \(data-1\) +│ 0 % \(data-0\) to 50 % \(data-1\)/);
  });

  it('is left out for records of older versions', () => {
    const record = run('plain', 5);
    const older = { ...record, nodes: record.nodes.map(({ total: _, ...node }) => node) };
    expect(nodeLoadTable([older])).toBe('');
  });
});
