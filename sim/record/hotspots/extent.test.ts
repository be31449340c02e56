import { expect, it } from 'vitest';
import { syntheticRecord } from '../../../reports/testdata/synthetic.ts';
import { itemAt } from '../../base/collections.ts';
import { TimeBuckets } from '../buckets.ts';
import { NODE_STATES, ResourcesByNode } from '../schema.ts';
import { HeatLevels } from './extent.ts';

const template = itemAt(syntheticRecord('a', 1).nodes, 0);

/** Each row is a node, and each digit half a second of it, in tenths of its time and in tens of requests. */
function levelsOf(rows: readonly string[], busyPerDigit = 0.1) {
  const nodes = rows.map((row, i) => {
    const digits = [...row].map(Number);
    const series = {
      ...template.series,
      utilisation: digits.map((digit) => digit * busyPerDigit),
      requests: digits.map((digit) => 10 * digit),
      state: digits.map(() => NODE_STATES.indexOf('up')),
    };
    return { ...template, id: `data-${i}`, weight: 1, series };
  });
  const levels = new HeatLevels(nodes, new ResourcesByNode(), new TimeBuckets(500 * itemAt(rows, 0).length, 500));
  const found = { from: 6, to: 8 };
  const level = levels.of(itemAt(nodes, 0), found);
  const span = level.extend(itemAt(nodes, 0), found);
  return { span, others: nodes.slice(1).map((node) => level.match(node, span)) };
}

it.each([
  ['a steady load to both ends', '898889998898', '333333333333', 0, 12],
  ['a step to its edges', '333899998333', '333333333333', 3, 9],
  ['across a short dip', '999949999999', '333333333333', 0, 12],
  ['no further than a pause', '999333999333', '333333333333', 6, 9],
  ['nowhere if the node is otherwise like its peers', '888888998888', '888888888888', 6, 8],
])('extends %s', (_name, hot, peer, from, to) => {
  expect(levelsOf([hot, peer]).span).toEqual({ from, to });
});

it('finds the nodes that are as busy for most of the time, each with its own span', () => {
  const rows = ['339999999933', '888888888888', '333399999933', '333333339933', '666666666666', '111111111111'];
  expect(levelsOf(rows).others).toEqual([{ from: 0, to: 12 }, { from: 4, to: 10 }, undefined, undefined, undefined]);
});

it('ends the hotspot of an idle node when the others get as many requests', () => {
  expect(levelsOf(['999999999999', '111111111999', '111111111999'], 0.01).span).toEqual({ from: 0, to: 9 });
});
