import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { transform } from 'esbuild';
import { describe, expect, it } from 'vitest';
import { scenarioFiles } from '../../../experiment/scenario/file/find.ts';
import { mutated } from '../../../mutants/mutate.ts';
import { COUNTED_VARIANTS } from '../steps/study.ts';
import { HARMLESS, REGRESSIONS } from './changes.ts';
import { RESULT_PLACE, withSeedsOfBothLooks } from './study.ts';

const root = join(import.meta.dirname, '../../../..');

describe('the changes that the gate is measured by', () => {
  it.each([...HARMLESS, ...REGRESSIONS])('$id fits the code as it is now', async (change) => {
    for (const file of new Set(change.edits.map((edit) => edit.file))) {
      const text = await readFile(join(root, file), 'utf8');
      const changed = mutated(text, change, file);
      expect(changed).not.toBe(text);
      await transform(changed, { loader: 'ts' });
    }
  });

  it('have a place for their results in the manual', async () => {
    expect(await readFile(join(root, RESULT_PLACE.page), 'utf8')).toContain(RESULT_PLACE.begin);
  });

  it('are looked for in figures that the suite judges, and its steps in variants that it has', async () => {
    const folder = join(root, 'scenarios/gate');
    const modules = await Promise.all((await scenarioFiles(folder)).map((file) => import(join(folder, file))));
    const named = (name: string) => modules.find((each) => each.default?.name === name).default;
    for (const { scenario, variant, figure } of REGRESSIONS) {
      expect(named(scenario).variants).toHaveProperty([variant]);
      expect(named(scenario).gate).toHaveProperty([figure]);
    }
    for (const [scenario, variants] of COUNTED_VARIANTS)
      expect(Object.keys(named(scenario).variants)).toEqual(expect.arrayContaining([...variants]));
  });
});

it('plays the seeds of a second look only for a scenario with a paired policy', () => {
  const seedsWith = (kind: string) =>
    withSeedsOfBothLooks({ seeds: [1, 2], loaded: { scenario: { gate: { getP99Ms: { kind } } } } } as never).seeds;
  expect([seedsWith('paired').length, seedsWith('band').length]).toEqual([8, 2]);
});
