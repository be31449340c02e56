import { describe, expect, it } from 'vitest';
import { toFaultSpecs } from './faults/faults.ts';
import { faultRegistry } from './faults/operations.ts';
import { at, clients, dataNodes, gateways, metadataNodes, some } from './time-line.ts';

const registry = faultRegistry(() => undefined);

describe('an entry built with at()', () => {
  it.each([
    [
      at('60s').cut(gateways, dataNodes).for('10s'),
      { kind: 'partition', target: 'role:gateway', other: 'role:data', at: '60s', duration: '10s' },
    ],
    [at(5).crash('data-3'), { kind: 'crash', target: 'data-3', at: 5 }],
    [
      at('8s').slowDisk(['data-2', 'data-3'], { factor: 4 }),
      { kind: 'slow-disk', target: ['data-2', 'data-3'], at: '8s', factor: 4 },
    ],
    [
      at('8s').delay(some(2, clients), { byMs: 5, other: metadataNodes }).for('1s'),
      {
        kind: 'delay',
        target: { random: 2, of: 'role:client' },
        other: 'role:metadata',
        at: '8s',
        duration: '1s',
        byMs: 5,
      },
    ],
    [at('1s').pauseMoves(), { kind: 'pause-moves', at: '1s' }],
    [at('1s').pauseMoves({ what: 'repair' }).for(9), { kind: 'pause-moves', what: 'repair', at: '1s', duration: 9 }],
    [at('1s').addNodes('data-10'), { kind: 'add-nodes', target: 'data-10', at: '1s' }],
    [at('1s').clog('leader').for('2s'), { kind: 'clog', target: 'leader', at: '1s', duration: '2s' }],
  ])('is the plain value that the schema takes: %j', (line, fault) => {
    expect(JSON.parse(JSON.stringify(line))).toEqual(fault);
    expect({ ...line }).toEqual(fault);
    expect(toFaultSpecs([line], registry)).toEqual(toFaultSpecs([fault], registry));
  });

  it('has a verb for every kind, by its name alone', () => {
    for (const kind of registry.names()) {
      const verb = kind.replace(/-./g, ([, letter = '']) => letter.toUpperCase());
      const line: unknown = Reflect.apply(Reflect.get(at(0), verb), undefined, ['data-1']);
      expect(line).toMatchObject({ kind });
    }
  });

  it('is type-checked against its kind', () => {
    // @ts-expect-error: a slow disk has a factor
    at(0).slowDisk('data-1');
    // @ts-expect-error: a partition has another side
    at(0).partition('data-1');
    // @ts-expect-error: nodes are added permanently
    expect(at(0).addNodes('data-1').for('1s')).toMatchObject({ kind: 'add-nodes' });
    // @ts-expect-error: what is clogged must flow again
    const endless: { kind: string } = at(0).clog('data-1');
    expect(endless.kind).toBe('clog');
  });
});
