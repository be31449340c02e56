import { expect, it } from 'vitest';
import type { LogLatencyComparison } from '../../../sim/record/schema.ts';
import { firstScreen } from '../../page/first-screen/opening.ts';
import { selectReportContent } from '../../page/parts.ts';
import { loggedVsSimulatedSection } from '../../page/sections/log-agreement.ts';
import { syntheticComparison } from '../../testdata/synthetic.ts';
import { describeLogAgreement } from './log-agreement.ts';

const time = (
  op: string,
  quantile: number,
  loggedMs: number,
  simulatedMs: number,
): LogLatencyComparison['times'][number] => ({
  op,
  quantile,
  answers: 2_000,
  loggedMs,
  lowMs: loggedMs * 0.9,
  highMs: loggedMs * 1.1,
  simulatedMs,
  apart: loggedMs > 2 * simulatedMs ? 'surely' : 'no',
});
const ALIKE: LogLatencyComparison = {
  variant: 'p2c',
  command: 'npm run evenkeel',
  playedMs: 60_000,
  covers: 'all',
  perSecond: 50,
  factor: 2,
  remedies: [],
  times: [time('get', 0.5, 17, 10), time('get', 0.99, 29, 16), time('put', 0.5, 5, 4), time('put', 0.99, 9, 8)],
};
const APART: LogLatencyComparison = {
  ...ALIKE,
  times: [time('get', 0.5, 17, 9.12), time('get', 0.99, 29, 13.2)],
  remedies: [{ option: '--set cluster.data.disk.seek=13ms', simulatedMs: [17.1, 28.9] }],
};

it('sets the times of the log beside the simulated ones, and says whether they are those of one cluster', () => {
  expect(describeLogAgreement({ resemblance: ALIKE })).toEqual([
    'Logged in the 60 s compared: get 17 ms, p99 29 ms; put 5 ms, p99 9 ms. ' +
      'Simulated with p2c at the log’s own pace: get 10 ms, p99 16 ms; put 4 ms, p99 8 ms',
    'Log and simulation are less than 2 × apart in gets and puts: the simulated cluster resembles yours',
  ]);
  expect(describeLogAgreement({})).toEqual([]);
});

it('says what would bring them together, or that no single setting does', () => {
  const [, sentence] = describeLogAgreement({ resemblance: APART });
  expect(sentence).toBe(
    'Log and simulation are more than 2 × apart in get p99: what is best here may not be best in your cluster. --set cluster.data.disk.seek=13ms brings them together: get 17.1 ms, p99 28.9 ms',
  );
  expect(describeLogAgreement({ resemblance: { ...APART, remedies: [] } })[1]).toMatch(
    /in your cluster\. No single setting/,
  );
});

it('stands on the page with the verdict, and with names as text', () => {
  const { comparison, records } = syntheticComparison({ variants: ['random', 'p2c'], seeds: 1, buckets: 20 });
  expect(
    firstScreen(selectReportContent({ comparison: { ...comparison, resemblance: APART }, records })).text,
  ).toContain('may not hold for your cluster');
  expect(firstScreen(selectReportContent({ comparison, records })).text).not.toContain('may not hold');
  const section = loggedVsSimulatedSection({ ...APART, variant: '<img src=x>' })?.text;
  expect(section).toMatch(/&lt;img src=x&gt;[\s\S]*disk\.seek=13ms[\s\S]*13\.2 ms[\s\S]*28\.9 ms/);
  expect(section).not.toContain('<img');
  expect(loggedVsSimulatedSection(undefined)).toBeNull();
});
