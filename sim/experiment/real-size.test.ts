import { expect, it } from 'vitest';
import { asksAboutDataMovement, importedUsedBytes, isLongRun } from './real-size.ts';
import { parseOverride } from './scenario/file/override.ts';
import { loadScenario } from './scenario/load.ts';

const IMPORT = 'cluster.import=scenarios/examples/small-24/osd-df-tree.json.gz';

it.each(['hot-spot', 'hot-key-doubles'])('keeps %s short on an import, with its bytes as a stand-in', async (name) => {
  const { scenario } = await loadScenario(process.cwd(), name, [IMPORT].map(parseOverride));
  expect(importedUsedBytes(scenario.cluster)).toBeGreaterThan(0);
  expect(isLongRun(scenario)).toBe(false);
  expect(asksAboutDataMovement(scenario)).toBe(true);
});
