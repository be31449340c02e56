import { describe, expect, it } from 'vitest';
import type { ClusterMap } from '../../algorithms/cluster-map.ts';
import type { FaultRecord } from '../../record/schema.ts';
import { mapOf, verdictLine } from '../testdata/check-events.ts';
import { MassFailureCheck } from './restraint.ts';

const IDS = ['a', 'b', 'c', 'd'];
const limits = {
  zoneGuard: { maxFraction: 0.5, wholeZone: false },
  safeMode: { share: 0.75, limitMs: 30_000 },
};

/** Nodes a to d, two in each zone, all owners; `down` are taken to be so by metadata. */
function mapWith(down: readonly string[]): ClusterMap {
  const map = mapOf(1, [IDS], 4);
  const nodes = map.nodes.map((node) => ({
    ...node,
    zone: node.id < 'c' ? 'east' : 'west',
    liveness: down.includes(node.id) ? ('down' as const) : node.liveness,
  }));
  return { ...map, nodes };
}

function stage(down: readonly string[] = []) {
  const check = new MassFailureCheck(limits);
  for (const id of IDS) check.onProcess(id, true, 0);
  check.onMap(mapWith(down));
  check.onElection('metadata-1', 1_000);
  const verdict = (faults: readonly FaultRecord[] = []) => {
    check.close(faults);
    return verdictLine(check);
  };
  return { check, verdict };
}

describe('I9 restraint', () => {
  it('lets some nodes be given up, and no more than that at once, nor a zone', () => {
    const few = stage(['a', 'c']);
    few.check.onReplaced('a', 'metadata-1', 9_000);
    expect(few.verdict()).toBe('held: 1 nodes judged or given up');
    const many = stage(['a', 'c', 'd']);
    many.check.onReplaced('a', 'metadata-1', 9_000);
    expect(many.verdict()).toBe(
      'violated: 9 s: metadata-1 gave up a, though 3 of 4 nodes were down, and 2 may be replaced at once',
    );
    const zone = stage(['a', 'b']);
    zone.check.onReplaced('a', 'metadata-1', 9_000);
    expect(zone.verdict()).toBe('violated: 9 s: metadata-1 gave up a, though all 2 nodes of east were down');
  });

  it('requires a new leader to wait for nodes that start with it', () => {
    const restart = () => {
      const { check, verdict } = stage();
      for (const id of IDS) check.onProcess(id, false, 2_000);
      check.onElection('metadata-2', 5_000);
      check.onProcess('a', true, 6_000);
      check.onProcess('b', true, 6_000);
      return { check, verdict };
    };
    const hasty = restart();
    hasty.check.onDown('c', 'metadata-2', 10_000);
    expect(hasty.verdict()).toBe(
      'violated: 10 s: metadata-2, elected at 5 s, declared c down when at most 2 of 4 nodes had reported to it',
    );
    const heldUp = restart();
    heldUp.check.onDown('c', 'metadata-2', 10_000);
    const clog = { kind: 'clog', line: '', targets: ['c'], startMs: 1_000, endMs: 6_000, effects: 1 };
    expect(heldUp.verdict([clog])).not.toContain('violated');
    const patient = restart();
    patient.check.onProcess('d', true, 7_000);
    patient.check.onDown('c', 'metadata-2', 10_000);
    patient.check.onDown('c', 'metadata-2', 35_000);
    expect(patient.verdict()).toBe('held: 2 nodes judged or given up');
  });

  it('ignores a leader that does not know that it was deposed', () => {
    const { check, verdict } = stage(['a', 'b', 'c']);
    check.onReplaced('a', 'metadata-3', 9_000);
    expect(verdict()).toBe('not-judged: no node went down');
  });
});
