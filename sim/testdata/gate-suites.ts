import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { ScenarioInput } from '../experiment/schema/scenario-schema.ts';
import { smallScenario } from './trials.ts';

export const TINY = smallScenario({
  name: 'tiny',
  duration: '500ms',
  seeds: 2,
  gate: { getP50Ms: { kind: 'band', worsePercent: 5 }, availability: { kind: 'budget', min: 0.9 } },
});

/** Names a figure that does not exist. */
export const TYPO = smallScenario({ name: 'typo', gate: { getP99: { kind: 'exact' } } });

export const VIOLATED = [
  // Violates liveness: repairs are off, so the cluster never converges.
  smallScenario({
    name: 'hopeless',
    duration: '500ms',
    convergeWithin: '1s',
    cluster: {
      ...smallScenario().cluster,
      settings: {
        metadata: {
          downAfterMs: 4_000,
          replaceAfterMs: 8_000,
          safeMode: { limitMs: 1_000 },
          transfers: { repairs: 0 },
        },
      },
    },
    seeds: 1,
    faults: [{ kind: 'crash', target: 'data-1', at: '100ms', mode: 'machine' }],
    gate: { availability: { kind: 'budget', min: 0.5 } },
  }),
  // Violates correctness: its fault never fires.
  smallScenario({
    name: 'powerless',
    duration: '500ms',
    seeds: 1,
    faults: [{ kind: 'packet-loss', target: 'all', rate: 1e-9, at: '100ms', duration: '100ms' }],
    gate: { availability: { kind: 'budget', min: 0.5 } },
  }),
];

/** Writes a folder for `--suite`, and returns its path. */
export async function writeSuite(folder: string, ...scenarios: readonly ScenarioInput[]): Promise<string> {
  await mkdir(folder);
  for (const each of scenarios)
    await writeFile(join(folder, `${each.name}.ts`), `export default ${JSON.stringify(each)};\n`);
  return folder;
}
