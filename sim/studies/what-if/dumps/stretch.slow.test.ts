import { expect, it } from 'vitest';
import { answerOfStudy } from '../../../../reports/answer/study.ts';
import { readCluster } from '../../../topology/read.ts';
import { ask, dumpsOf, folderWith, SMALL } from '../testdata/clusters.ts';
import { whatIfStudy } from '../words/answer.ts';

it.each([
  [true, 0, true],
  [false, 2, true],
  [false, 0, false],
])('with stretch mode %s and a pool that needs %i sites, the first note says so: %s', async (mode, sites, isSaid) => {
  const dumps = dumpsOf(SMALL);
  dumps['osd-dump'].stretch_mode = { stretch_mode_enabled: mode };
  dumps['osd-dump'].pools[0].peering_crush_bucket_count = sites;
  const question = { cluster: folderWith(dumps), lose: ['osd.0', 'osd.4'] };
  const { headline, notes } = answerOfStudy(whatIfStudy((await ask(question)).result, question, '', []));
  expect(headline).toContain('inactive');
  expect(notes[0]?.kind === 'stretch-mode').toBe(isSaid);
  const { notices } = await readCluster(question.cluster);
  expect(notices.filter(({ kind }) => kind === 'stretch-mode')).toHaveLength(Number(isSaid));
});
