import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { issuesOf } from '../../base/errors.ts';
import { folderForTest } from '../../testdata/folders.ts';
import { loadScenario } from './load.ts';

it('gives the errors of a scenario as data, whatever its names look like', async () => {
  const folder = folderForTest();
  const lines = [
    'cluster: { data: { count: 3 } }',
    'traffic: { rate: 5, keys: { count: 9 } }',
    'variants:',
    '  "a: b; c":',
    '    set:',
    '      cluster.replication: 4',
  ];
  writeFileSync(join(folder, 'mine.yaml'), lines.join('\n'));
  expect(await loadScenario(folder, 'mine.yaml', []).catch(issuesOf)).toEqual([
    {
      file: 'mine.yaml',
      position: ':6:7',
      variant: 'a: b; c',
      path: 'cluster.replication',
      found: 4,
      accepted: 'at most cluster.data.count, 3',
    },
  ]);
});
