import type { Forecast, LoggedBackends } from '../../../sim/record/schema.ts';
import { capitalised, formatList, formatMs, formatNumber, formatPercent, shorten } from '../../answer/format.ts';
import { firstThatFits } from '../../answer/headline.ts';
import { noticeSentences } from '../../answer/notices.ts';
import { describeDiagnosis, describeSign } from '../../answer/wording/backends.ts';
import { TIE_MARGIN } from '../statistics/margins.ts';
import type { Advice, Replay } from './advice.ts';
import { mismatchNotice, signFacts } from './notices.ts';
import { isHashPolicy, makesForecastOptimistic } from './voiding.ts';

type Replays = readonly [Replay, ...Replay[]];

interface AdviceWords {
  readonly headline: string;
  /** The full advice as one sentence, without the headline's length limit. */
  readonly sentence: string;
  /** What the user must know to act on the advice, such as the directive to set. */
  readonly why: readonly string[];
}

export function describeAdvice(advice: Advice, log: LoggedBackends, replays: Replays): AdviceWords {
  const { policy } = replays[0].current;
  const current = shorten(policy, 32);
  switch (advice.kind) {
    case 'diagnosis': {
      const facts = signFacts(advice.sign, log);
      const { found, remedy } = describeSign(facts);
      const [headline, ...why] = describeDiagnosis(facts);
      const hasZone = advice.sign.kind === 'several-balancers' && log.proxy === 'nginx';
      const toTry = advice.sign.kind === 'cache' ? ['hash'] : hasZone ? ['least-conn'] : [];
      const settings = toTry.filter((name) => name in log.directives).map((name) => describeSetting(name, log));
      return {
        headline,
        sentence: `${found}: ${remedy}`,
        why: settings.length > 0 ? [why.join('. '), ...settings] : why,
      };
    }
    case 'mismatch': {
      const [headline = '', ...why] = noticeSentences(mismatchNotice(advice, policy));
      return { headline, sentence: headline, why };
    }
    case 'keep': {
      const now = `p50 of ${formatMs(log.logged.getP50Ms)} or p99 of ${formatMs(log.logged.getP99Ms)}`;
      const which = isHashPolicy(policy) ? 'that was played' : 'in the table';
      const sentence = `Keep ${policy}: no policy ${which} lowers your ${now} by ${formatPercent(TIE_MARGIN)}`;
      const headline = firstThatFits(sentence, `Keep ${current}: no policy that was played is clearly faster`);
      return { headline, sentence, why: [] };
    }
    case 'trial': {
      const looks = `${advice.policy} looks faster, unless the backends keep caches`;
      return {
        headline: `Only a trial can tell whether to leave ${current}`,
        sentence: `Only a trial can tell whether to leave ${policy}: ${looks}`,
        why: [
          `${looks}, so try it on part of the traffic, and go back if p50, p99 or the hit rate get worse`,
          describeSetting(advice.policy, log),
        ],
      };
    }
    default:
      return describeGain(advice, log, replays);
  }
}

function describeGain(advice: Extract<Advice, { to: Forecast }>, log: LoggedBackends, replays: Replays): AdviceWords {
  const { kind, to, stretch } = advice;
  const [change, elsewhere] = replays
    .toSorted((a, b) => Number(b.name === stretch) - Number(a.name === stretch))
    .map((replay) => describeChange(to.policy, replay));
  const takes = `${log.signs.some(makesForecastOptimistic) ? 'at best ' : ''}it takes`;
  const name = shorten(to.policy);
  const withGain = (headline: string, gain: string, why: readonly string[] = []) => {
    const sentence = `${headline}: ${gain}`;
    return {
      headline: firstThatFits(sentence, headline),
      sentence,
      why: sentence === firstThatFits(sentence) ? why : [capitalised(gain), ...why],
    };
  };
  if (kind === 'trade-off') return withGain(`${name} is faster, but fails more requests`, `${takes} ${change}`);
  if (kind === 'harm') return withGain(`${name} both helps and harms`, `${takes} ${change}, but ${elsewhere}`);
  const why = [describeSetting(to.policy, log), ...(elsewhere === undefined ? [] : [`It takes ${elsewhere}`])];
  if (kind === 'unsure') return withGain(`${name} may win by chance, so run more --seeds`, `${takes} ${change}`, why);
  const sentence = `Use ${to.policy}: ${takes} ${change}`;
  const brief = describeSignificantGains(advice, replays).map((gain) => `Use ${name}: ${takes} ${gain}`);
  return { headline: firstThatFits(sentence, ...brief, `Use ${name}`), sentence, why };
}

function describeSignificantGains(
  { to, stretch, figures }: Extract<Advice, { to: Forecast }>,
  replays: Replays,
): string[] {
  const { logged } = replays.find(({ name }) => name === stretch) ?? replays[0];
  const gains = {
    getP99Ms: `p99 from ${formatMs(logged.getP99Ms)} to ${formatMs(to.getP99Ms)}`,
    availability: `errors from ${formatNumber(logged.errors)} to ${formatNumber(Math.round(to.errors))}`,
    getP50Ms: `p50 from ${formatMs(logged.getP50Ms)} to ${formatMs(to.getP50Ms)}`,
  };
  return Object.entries(gains)
    .filter(([figure]) => figures.includes(figure) && to.surelyBetterIn.includes(figure))
    .map(([, gain]) => (stretch === 'whole' ? gain : `${gain} in the ${stretch} stretch`));
}

function describeChange(policy: string, { name, logged, current, forecasts }: Replay): string {
  const where = name === 'whole' ? '' : ` in the ${name} stretch`;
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
  return formatList(isFaster ? [...ofTimes, ...ofErrors] : [...ofErrors, ...ofTimes]) + where;
}

function describeSetting(policy: string, { proxy, section, directives, provisos }: LoggedBackends): string {
  const lines = directives[policy]?.map((line) => `\`${line}\``);
  if (lines === undefined) return `${proxy} has no directive for ${policy}`;
  if (lines.length === 0) return `For ${policy}, remove the policy's line from ${proxy}'s configuration`;
  return [`Put ${formatList(lines)} in ${section}, in place of any other policy`, provisos[policy] ?? []]
    .flat()
    .join('. ');
}
