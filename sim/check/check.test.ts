import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { ViolationTally } from './check.ts';
import { CheckSet } from './check-set.ts';

const CHECK = { id: 'I0', statement: 'It holds.', kind: 'correctness' } as const;

describe('Tally', () => {
  it('shows times on the clock of the scenario, and the first violation in parts', () => {
    const tally = new ViolationTally(CHECK);
    tally.pass(3);
    tally.fail((at) => `${at(5_500)}: a broke since ${at(4_000)}`, {
      timeMs: 5_500,
      node: 'a',
      key: 'k',
      event: 'get',
    });
    tally.fail('b broke', { timeMs: 6_000, event: 'put' });
    const verdictLine = tally.result('', '', 5_000);
    expect(verdictLine).toMatchObject({
      verdict: 'violated',
      evaluated: 5,
      detail: '0.5 s: a broke since -1 s; b broke',
    });
    expect(verdictLine.witness).toEqual({ timeMs: 500, node: 'a', key: 'k', event: 'get' });
  });

  it('spells out three violations and counts the rest', () => {
    const tally = new ViolationTally(CHECK);
    for (const name of ['a', 'b', 'c', 'd', 'e']) tally.fail(name, { timeMs: null, event: 'end' });
    expect(tally.result().detail).toBe('a; b; c; and 2 more');
    expect(tally.result().witness).toEqual({ timeMs: null, node: '', key: '', event: 'end' });
  });

  it('has no witness if it holds, or was never evaluated', () => {
    const tally = new ViolationTally(CHECK);
    expect(tally.result('well', 'never')).toEqual({ ...CHECK, evaluated: 0, verdict: 'not-judged', detail: 'never' });
    tally.pass();
    expect(tally.result('well', 'never')).toEqual({ ...CHECK, evaluated: 1, verdict: 'held', detail: 'well' });
  });
});

it('the page on checks lists each of them with its kind', () => {
  const page = readFileSync(new URL('../docs/reference/checks.md', import.meta.url), 'utf8');
  const listed = [...page.matchAll(/^\| (I\d+\S*|faults-fired)( L)? \|/gm)].map(([, id, mark]) => [
    id,
    mark !== undefined,
  ]);
  const checks = new CheckSet({ writeQuorum: 3, dataShards: 2, convergeWithinMs: 0, blocksOf: () => [] }).inOrder();
  const expected = [...checks.map(({ id, kind }) => [id, kind === 'liveness']), ['I7-copies', false], ['I17', false]];
  expect(listed.sort()).toEqual(expected.sort());
});
