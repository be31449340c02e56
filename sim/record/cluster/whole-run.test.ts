import { describe, expect, it } from 'vitest';
import { input, served, stage } from '../testdata/recorder-stage.ts';

/**
 * Two nodes with as many requests each: one is busy for 80 % of the time, the other for 20 %. The first of 10 s is
 * warm-up.
 */
function uneven() {
  const { gauges, recorder, at, tickTo, finish } = stage(input());
  for (const id of ['data-2', 'data-3']) recorder.nodeState(id, 'down', 0);
  for (let second = 1; second <= 10; second++) {
    // Warm-up is the other way round.
    for (let i = 0; i < (second === 1 ? 40 : 10); i++) {
      at(second * 1_000 - 900 + i, second > 1 && i % 2 === 0 ? 'data-0' : 'data-1', served());
    }
    gauges.now.set('data-0', { cpuBusyMs: 1_600 * (second - 1), bytesOut: 100 * (second - 1) });
    gauges.now.set('data-1', { cpuBusyMs: 2_000 + 400 * (second - 1), bytesOut: 5_000 + 25 * (second - 1) });
    tickTo(second * 1_000);
  }
  return finish();
}

describe('the evenness of a whole run', () => {
  it('shows a node that does most of the work for as many requests', () => {
    const { figures, nodes } = uneven();
    const values = ['peakToMean', 'busyPeakToMean', 'bytesPeakToMean'].map((name) => figures[name]?.value);
    expect(values).toEqual([1, 1.6, 1.6]);
    expect(nodes.filter(({ role }) => role === 'data').map(({ total }) => total)).toEqual([
      { requests: 45, bytes: 900, busyShare: 0.8 },
      { requests: 45, bytes: 225, busyShare: 0.2 },
      { requests: 0, bytes: 0, busyShare: 0 },
      { requests: 0, bytes: 0, busyShare: 0 },
    ]);
  });
});
