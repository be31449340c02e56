import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { withScratchFolder, writeAtomically } from '../../base/files.ts';
import { planSuite } from './suite.ts';
import { baseScenarios, describeRemoved } from './unjudged.ts';

const SHORT = {
  cluster: { data: { count: 3 } },
  traffic: { rate: 20, keys: { count: 10 } },
  gate: { getP99Ms: { kind: 'exact' } },
};

function removedBetween(before: object, now: object) {
  return withScratchFolder('unjudged', async (root) => {
    const write = (fields: object) =>
      writeAtomically(join(root, 'suite/short.json'), JSON.stringify({ ...SHORT, ...fields }), { sync: false });
    await write(before);
    const base = await baseScenarios({ root, commit: '', interrupt: new AbortController().signal }, 'suite');
    await write(now);
    const options = { suite: 'suite', baselines: 'baselines', out: 'out', cache: false, quiet: true } as const;
    const removed = describeRemoved(base, await planSuite(root, options));
    return removed.map((text) => text.replace(/^not judged: | was removed.*/g, ''));
  });
}

describe('what a suite has lost since another revision', () => {
  it('is nothing for a sweep that stayed, and names a value that went', async () => {
    const sweeping = (...duration: string[]) => ({ variants: { mine: {} }, sweep: { duration } });
    expect(await removedBetween(sweeping('5s', '6s'), sweeping('5s', '6s'))).toEqual([]);
    expect(await removedBetween(sweeping('5s', '6s', '7s'), sweeping('5s', '7s'))).toEqual([
      'the value duration=6s of short',
    ]);
  });

  it('names the only variant of a short scenario', async () => {
    expect(await removedBetween({}, {})).toEqual([]);
    expect(await removedBetween({}, { variants: { mine: {} } })).toEqual(['the variant default of short']);
  });
});
