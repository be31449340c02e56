import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { transform } from 'esbuild';
import { describe, expect, it } from 'vitest';
import { mutated } from '../../../mutants/mutate.ts';
import { COUNTED_VARIANTS } from '../steps/study.ts';
import { planSuite } from '../suite.ts';
import { HARMLESS, REGRESSIONS } from './changes.ts';
import { RESULT_PLACE } from './study.ts';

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
    const { sessions } = await planSuite(root, { suite: 'scenarios/gate', baselines: '', out: '', cache: false });
    for (const { scenario, variant, figure } of REGRESSIONS) {
      const found = sessions.find(({ loaded }) => loaded.scenario.name === scenario);
      expect(found?.variants).toContain(variant);
      expect(found?.loaded.scenario.gate[figure]).toBeDefined();
    }
    for (const [scenario, variants] of COUNTED_VARIANTS)
      expect(sessions.find(({ loaded }) => loaded.scenario.name === scenario)?.variants).toEqual(
        expect.arrayContaining([...variants]),
      );
  });
});
