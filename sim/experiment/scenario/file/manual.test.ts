import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { folderForTest } from '../../../testdata/folders.ts';
import { ROOT } from '../../../testdata/trials.ts';
import { loadScenario } from '../load.ts';

it('the scenario in the manual loads, and is the same in YAML', async () => {
  const manual = await readFile(join(ROOT, 'sim/docs/reference/scenarios.md'), 'utf8');
  const example = (language: string, start: string) =>
    manual
      .split(`\`\`\`${language}\n`)
      .find((text) => text.startsWith(start))
      ?.split('```')[0] ?? '';
  const folder = folderForTest();
  await writeFile(join(folder, 'restart.ts'), example('ts', 'import { at, defineScenario }'));
  await writeFile(join(folder, 'restart.yaml'), example('yaml', 'name: restart'));
  const [first, second] = await Promise.all(
    ['restart.ts', 'restart.yaml'].map((file) => loadScenario(ROOT, join(folder, file), [])),
  );
  expect(first?.scenario.name).toBe('restart');
  expect(second?.scenario).toEqual(first?.scenario);
});
