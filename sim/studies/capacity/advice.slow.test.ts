import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { adviceOf } from '../../../reports/answer/notices.ts';
import { parseOverride } from '../../experiment/scenario/file/override.ts';
import { loadScenario, resolveVariant } from '../../experiment/scenario/load.ts';
import { HOME } from '../../installation.ts';
import { notice } from '../../notices/notice.ts';
import { folderForFile } from '../../testdata/folders.ts';
import { withSettingsOfSearch } from './advice.ts';
import { planCapacity } from './plan.ts';

const folder = folderForFile();
const groups = { old: { hosts: 4 }, new: { hosts: 2, standby: true } };
const scenario = {
  duration: '6h',
  cluster: { data: { disksPerHost: 2, groups, disk: { kind: 'hdd', capacity: '1TB' } }, stored: '20%' },
  traffic: { rate: 5, keys: { count: 100 } },
  faults: [{ kind: 'add-nodes', hosts: 2, at: '1h' }],
  slo: { getP50Ms: 500 },
  variants: { plain: {}, own: { set: { 'faults.0.at': '2h' } } },
};
const JOINED = 'faults=[{"kind":"add-nodes","at":0,"target":"group:new"}]';

it.each([
  ['a size with more joining hosts', { rate: 40, withFaults: true }, 'plain', 9, [], 5],
  ['a size, in a variant with faults of its own', { rate: 40, withFaults: true }, 'own', 9, [JOINED], 1],
  ['a rate', { withFaults: true }, 'plain', 40, [], 2],
] as const)('advises the run that the search played at %s', async (_what, asked, name, level, ofMoment, targets) => {
  const file = join(folder, 'refresh.json');
  await writeFile(file, JSON.stringify(scenario));
  const plan = await planCapacity(HOME, file, { ...asked, set: [], cache: false, out: folder });
  const loaded = await plan.scenarioAt(level);
  const played = resolveVariant(loaded, name);
  const omission = notice('not-played', 'decisive', { what: 'overload', set: ['cluster.stored=none', ...ofMoment] });
  const [words = []] = adviceOf(withSettingsOfSearch(omission, plan, loaded, played));
  const sets = words.filter((_, i) => words[i - 1] === '--set').map(parseOverride);
  const { cluster, traffic, faults } = resolveVariant(await loadScenario(HOME, file, sets), name).scenario;
  expect(cluster.data).toEqual(played.scenario.cluster.data);
  expect(traffic).toMatchObject({ rate: 40 });
  expect(faults.flatMap((fault) => fault['target'])).toHaveLength(targets);
});
