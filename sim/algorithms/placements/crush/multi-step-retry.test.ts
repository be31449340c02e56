import { describe, expect, it } from 'vitest';
import type { PlacementNode } from '../placement.ts';
import { createPlacement } from '../registry.ts';
import type { CrushBucket, CrushRule } from './crush-map.ts';
import { CrushMapper } from './crush-mapper.ts';

const one = 0x10000;

function bucket(id: number, type: number, items: readonly number[], children: readonly CrushBucket[]): CrushBucket {
  const weights = Float64Array.from(items, () => one * Math.max(1, 2 * children.length));
  return { id, type, items: Int32Array.from(items), weights, children: items.map((_, at) => children[at]) };
}

/**
 * Recorded from `crush_do_rule` of Ceph 20.2.4 by tchaikov/rados-rs (`mapper-regressions.txt`, scenario 5): two hosts
 * of two devices, a rule of type `msr_firstn` over two hosts and two devices of each, asked for three replicas of
 * inputs 0 to 24; by the devices that are out.
 */
const recorded = [
  [[2], '30 013 103 30 103 30 103 103 103 103 013 30 013 013 31 31 103 103 31 03 13 013 31 013 31'],
  [[0, 2], '31 31 13 31 13 31 13 13 13 13 13 31 13 13 31 31 13 13 31 31 13 13 31 31 31'],
  [[3], '02 012 102 02 102 20 102 102 102 102 012 20 012 012 21 21 102 102 21 20 21 012 21 012 21'],
  [[2, 3], '0 01 10 0 10 0 10 10 10 10 01 0 01 01 1 1 10 10 1 0 1 01 1 01 1'],
] as const;

describe('choosemsr', () => {
  it.each(recorded)('maps as Ceph does, devices %j out', (out, mappings) => {
    const root = bucket(-1, 2, [-2, -3], [bucket(-2, 1, [0, 1], []), bucket(-3, 1, [2, 3], [])]);
    const rule: CrushRule = [
      { op: 'take', bucket: root },
      { op: 'choosemsr', count: 2, type: 1 },
      { op: 'choosemsr', count: 2, type: 0 },
      { op: 'emit' },
    ];
    const mapper = new CrushMapper([root], 3);
    const found = new Int32Array(3);
    const gone: readonly number[] = out;
    const seen = Array.from({ length: 25 }, (_, x) => {
      const written = mapper.map(rule, x, 3, found, (device) => (gone.includes(device) ? 0 : one));
      return found.subarray(0, written).join('');
    });
    expect(seen.join(' ')).toBe(mappings);
  });

  it('finds another rack for replicas whose rack is out, two in each, where a rule of plain choices finds none', () => {
    const nodes = Array.from({ length: 16 }, (_, i): PlacementNode => {
      return { id: `data-${i}`, weight: 1, zone: 'z', rack: `r${i % 4}`, host: `h${i}` };
    });
    const rest = nodes.filter(({ rack }) => rack !== 'r0');
    const racksBy = (choice: string) => {
      const rule = ['take default', `${choice} 2 type rack`, `${choice} 2 type device`, 'emit'];
      const before = createPlacement('crush', { rule }, nodes).table?.();
      const placement = createPlacement('crush', { rule }, rest, before);
      return Array.from({ length: 64 }, (_, partition) => {
        const racks = placement.replicas(partition, 4).nodes.map((id) => Number(id.slice(5)) % 4);
        return [1, 2, 3].filter((rack) => racks.filter((each) => each === rack).length === 2).length;
      });
    };
    expect(new Set(racksBy('choosemsr'))).toEqual(new Set([2]));
    expect(new Set(racksBy('choose firstn')).size).toBeGreaterThan(1);
  });

  it('is not mixed with other choices', () => {
    const rule = ['take default', 'choosemsr 2 type rack', 'chooseleaf firstn 1 type host', 'emit'];
    const nodes = [{ id: 'data-0', weight: 1, zone: 'z', rack: 'r', host: 'h' }];
    expect(() => createPlacement('crush', { rule }, nodes)).toThrow('all by choosemsr or none');
  });
});
