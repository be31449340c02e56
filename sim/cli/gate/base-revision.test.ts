import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { ROOT } from '../../testdata/trials.ts';
import { placeScenario } from './base-revision.ts';

it('gives another revision a scenario that contains code', async () => {
  // --against accepts only scenarios inside the project.
  await mkdir('reports/out', { recursive: true });
  const folder = await mkdtemp(resolve('reports/out/base-test-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const [file, there] = [join(folder, 'here/coded.ts'), join(folder, 'there')];
  await mkdir(join(folder, 'here'));
  await writeFile(file, 'export default { variants: { own: { balancer: { create: () => 7 } } } };');
  const { default: placed } = await import(join(there, await placeScenario(ROOT, there, file)));
  expect(placed.variants.own.balancer.create()).toBe(7);
});
