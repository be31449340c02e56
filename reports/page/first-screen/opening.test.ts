import { expect, it } from 'vitest';
import { syntheticComparison } from '../../testdata/synthetic.ts';
import { selectReportContent } from '../parts.ts';
import { firstScreen } from './opening.ts';

it('says above the picture which variant its own algorithm broke, and how', () => {
  const { comparison, records } = syntheticComparison({ variants: ['random', 'p2c'], seeds: 2, buckets: 20 });
  const failures = [{ variant: 'mine', seed: 2, failure: 'balancer "mine": pick threw: out of ideas' }];
  const page = firstScreen(selectReportContent({ comparison: { ...comparison, failures }, records })).text;
  const message = 'mine failed on seed 2 and is left out: balancer &quot;mine&quot;: pick threw: out of ideas';
  expect(page).toContain('mine failed in custom code');
  expect(page).toContain(message);
  expect(page.indexOf(message)).toBeLessThan(page.indexOf('class="ranking"'));
});

it('names the load that the verdict holds for, where a trace was played', () => {
  const { comparison, records } = syntheticComparison({ variants: ['random', 'p2c'], seeds: 2, buckets: 20 });
  const replay = {
    trace: 'logs/<a>.log',
    fromMs: 0,
    lengthMs: 3_660_000,
    playedMs: 40_000,
    times: 1,
    timeScale: 91.4,
    recordedPerS: 1_000 / 91.4,
    requestsPerS: 1_000,
    busyShare: 0.4,
  };
  expect(firstScreen(selectReportContent({ comparison, records })).text).not.toContain('Load.');
  expect(firstScreen(selectReportContent({ comparison: { ...comparison, replay }, records })).text).toContain(
    '<b>Load.</b> 61 min of &lt;a&gt;.log replayed in 40 s, 91 × faster. ' +
      'The results hold at 1\u202f000 requests/s, 91 × your recorded rate, ' +
      'with data nodes busy for about 40 % of the time.</li>',
  );
});

it('shows three warnings as notes, and folds the others', () => {
  const { comparison, records } = syntheticComparison({ variants: ['random', 'p2c'], seeds: 2, buckets: 20 });
  const warnings = [1, 2, 3, 4].map((n) => ({ path: 'seeds', message: `one is < ${n}` }));
  const [open, folded] = firstScreen(
    selectReportContent({ comparison: { ...comparison, warnings }, records }),
  ).text.split('<details>');
  expect(open?.match(/seeds: one is &lt; \d\./g)).toHaveLength(3);
  expect(folded).toContain('seeds: one is &lt; 4.');
});

it('says that checks held on every seed only if they were judged on every seed', () => {
  const { comparison, records } = syntheticComparison({ variants: ['random', 'p2c'], seeds: 2, buckets: 20 });
  const page = (second: 'held' | 'not-judged') => {
    const judged = records.map((record) => ({
      ...record,
      checks: record.checks.slice(0, 1).map((check) => ({ ...check, verdict: record.seed === 1 ? 'held' : second })),
    }));
    return firstScreen(selectReportContent({ comparison, records: judged })).text;
  };
  expect(page('held')).toContain('1 check held on every seed.');
  expect(page('not-judged')).toContain('1 check held in every trial that had');
});

it('gives the range of cluster sizes, and says which variant the busy time is of', () => {
  const made = (dataNodes: number) =>
    syntheticComparison({ variants: ['small', 'large'], seeds: 1, buckets: 2, dataNodes, calm: true });
  const {
    comparison,
    records: [small],
  } = made(3);
  const replay = {
    trace: 'a.log',
    fromMs: 0,
    lengthMs: 1,
    playedMs: 1,
    times: 1,
    timeScale: 1,
    requestsPerS: 1,
    recordedPerS: 1,
    busyShare: 0.2,
  };
  if (small === undefined) throw new Error('no record');
  const { text } = firstScreen(
    selectReportContent({ comparison: { ...comparison, replay }, records: [small, ...made(6).records.slice(1)] }),
  );
  expect(text).toMatch(/3 to 6 data nodes.*of the time under small/s);
});

it('lets a name in the ranking break before its value', () => {
  const swept = syntheticComparison({ variants: ['<rate>=4000', '<rate>=16000'], seeds: 2, buckets: 20 });
  expect(firstScreen(selectReportContent(swept)).text).toContain('&lt;rate&gt;=<wbr>16000</th>');
});
