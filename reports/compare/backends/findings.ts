import type { SignFacts } from '../../../sim/notices/backends.ts';
import type { Notice } from '../../../sim/notices/notice.ts';
import type { ProxyLogAnalysis } from '../../../sim/record/schema.ts';
import { defineFindings } from '../../answer/findings.ts';
import { formatList, formatMs, formatNumber, formatPercent } from '../../answer/format.ts';
import { markVariant } from '../../answer/lines.ts';
import { describeDiagnosis, diagnosisHeadline, formatClockPeriod } from '../../answer/messages/backends.ts';
import { noticeSentences } from '../../answer/notices.ts';
import { TIE_MARGIN } from '../statistics/margins.ts';
import type { LogPeriodWithForecasts } from './advice.ts';
import { describeEvent } from './events.ts';
import { isHashPolicy } from './voiding.ts';

interface Switch {
  readonly policy: string;
  readonly log: ProxyLogAnalysis;
}

export const finding = defineFindings({
  change: { label: 'remedy', format: (policy: string) => `use ${markVariant(policy)}` },
  keep: { label: 'remedy', format: (policy: string) => `keep ${markVariant(policy)}` },
  unsure: {
    label: 'doubt',
    format: (policy: string) => `${markVariant(policy)} may win by chance, so run more --seeds`,
  },
  'trade-off': {
    label: 'price',
    format: (policy: string) => `${markVariant(policy)} is faster, and fails more requests`,
  },
  harm: { label: 'price', format: (policy: string) => `${markVariant(policy)} both helps and harms` },
  trial: {
    label: 'doubt',
    format: (policy: string) => `only a trial can tell whether to leave ${markVariant(policy)}`,
  },
  mismatch: { label: 'alarm', format: (notice: Notice<'replay-mismatch'>) => noticeSentences(notice)[0] },
  diagnosis: { label: 'where', beginsWithName: true, format: diagnosisHeadline },
  evidence: { label: 'result', section: 'fit', format: (facts: SignFacts) => describeDiagnosis(facts).evidence ?? '' },
  cure: {
    label: 'remedy',
    format: ({ toTry, ...facts }: SignFacts & { toTry: readonly Switch[] }) =>
      [describeDiagnosis(facts).remedy, ...toTry.map(describeSetting)].join('; '),
  },
  gain: {
    label: 'result',
    format: ({
      policy,
      replays,
      isBestCase,
    }: {
      policy: string;
      replays: readonly LogPeriodWithForecasts[];
      isBestCase: boolean;
    }) =>
      `${isBestCase ? 'at best, ' : ''}${markVariant(policy)} ` +
      replays.map((replay) => describeChange(policy, replay)).join('; it '),
  },
  'no-gain': {
    label: 'result',
    format: ({ policy, log: { logged } }: Switch) =>
      `no policy ${isHashPolicy(policy) ? 'that was played' : 'in the table'} lowers your p50 of ` +
      `${formatMs(logged.getP50Ms)} or p99 of ${formatMs(logged.getP99Ms)} by ${formatPercent(TIE_MARGIN)}`,
  },
  'looks-faster': {
    label: 'result',
    format: (policy: string) =>
      `${markVariant(policy)} looks faster, unless the backends keep caches, so try it on part of the traffic, ` +
      'and go back if p50, p99 or the hit rate get worse',
  },
  setting: { label: 'remedy', format: describeSetting },
  event: { label: 'where', section: 'fit', beginsWithName: true, format: describeEvent },
  'no-event': {
    label: 'where',
    section: 'fit',
    format: ({ backends, whole }: ProxyLogAnalysis) =>
      `none of the ${backends.length} backends was slow or down` +
      (whole === undefined ? '' : ' in the replayed periods'),
  },
  replayed: {
    label: 'doubt',
    format: ({
      log,
      replays,
      matches,
    }: {
      log: ProxyLogAnalysis;
      replays: readonly LogPeriodWithForecasts[];
      matches: boolean;
    }) => {
      const { requests, durationMs } = log.whole ?? log;
      const size = `the log's ${formatNumber(requests)} requests in ${formatMs(durationMs)}`;
      if (log.whole === undefined) return matches ? `the replay matches ${size}` : '';
      const [worst, usual] = replays.map(({ clockMs, durationMs: untilMs }) => {
        return `${new Date(clockMs).toISOString().slice(0, 10)} ${formatClockPeriod({ fromMs: 0, untilMs }, clockMs)}`;
      });
      const replayed = `two periods of ${size} were replayed${matches ? ', and both match' : ''}`;
      return `${replayed}: the worst, on ${worst}, and a usual one, on ${usual}`;
    },
  },
});

function describeChange(policy: string, { name, logged, current, forecasts }: LogPeriodWithForecasts): string {
  const where = name === 'whole' ? '' : ` in the ${name} period`;
  const to = forecasts.find((each) => each.policy === policy);
  if (to === undefined) return `failed${where}`;
  const [before, replayed, after] = [logged, current, to].map(({ errors }) => formatNumber(Math.round(errors)));
  // Mention errors only if the policy changes them. Logged errors that neither replay reproduces are not cured by it.
  const ofErrors = after === before || after === replayed ? [] : [`errors from ${before} to ${after}`];
  const ofTimes = [
    `p99 from ${formatMs(logged.getP99Ms)} to ${formatMs(to.getP99Ms)}`,
    `p50 from ${formatMs(logged.getP50Ms)} to ${formatMs(to.getP50Ms)}`,
  ];
  const isFaster = to.getP99Ms < (1 - TIE_MARGIN) * logged.getP99Ms;
  return `takes ${formatList(isFaster ? [...ofTimes, ...ofErrors] : [...ofErrors, ...ofTimes])}${where}`;
}

function describeSetting({ policy, log: { proxy, section, directives, provisos } }: Switch): string {
  const lines = directives[policy]?.map((line) => `\`${line}\``);
  if (lines === undefined) return `${proxy} has no directive for ${policy}`;
  if (lines.length === 0) return `for ${policy}, remove the policy's line from ${proxy}'s configuration`;
  return [`put ${formatList(lines)} in ${section}, in place of any other policy`, provisos[policy] ?? []]
    .flat()
    .join('. ');
}
