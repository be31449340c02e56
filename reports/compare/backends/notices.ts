import type { SignFacts } from '../../../sim/notices/backends.ts';
import { type Notice, notice, textNotices } from '../../../sim/notices/notice.ts';
import type { ProxyLogAnalysis, Sign } from '../../../sim/record/schema.ts';
import { type Advice, hasReliableForecast } from './advice.ts';
import { failsWithoutErrors, voidsAllForecasts } from './voiding.ts';

/**
 * The notices of `compare backends`: why there is no forecast, other problems in the log, assumptions, and missing
 * fields.
 */
export function backendNotices(log: ProxyLogAnalysis, advice: Advice, policy: string): readonly Notice[] {
  const { signs, suspects, unseen } = log;
  const diagnosed = advice.kind === 'diagnosis' ? advice.sign : undefined;
  const beside = (sign: Sign) => {
    const isAdvised = sign.kind === 'several-balancers' && advice.kind === 'change';
    return notice('sign-beside', 'decisive', { ...diagnosisFacts(sign, log), isAdvised });
  };
  const amongErrors = suspects.filter((each) => 'count' in each && !('cause' in advice && advice.cause === each));
  return [
    diagnosed !== undefined &&
      voidsAllForecasts(diagnosed) &&
      notice('sign-voids', 'voids', diagnosisFacts(diagnosed, log)),
    advice.kind === 'mismatch' && mismatchNotice(advice, policy),
    ...signs.filter((sign) => sign !== diagnosed).map(beside),
    signs.some(failsWithoutErrors) && notice('bad-answers-counted', 'decisive', {}),
    ...amongErrors.map((suspect) => notice('replay-suspect', diagnosed ? 'detail' : 'decisive', { suspect })),
    ...(hasReliableForecast(advice) ? assumptionNotices(log) : []),
    unseen.length > 0 &&
      notice('signs-unseen', log.hasWholeSeconds && hasReliableForecast(advice) ? 'decisive' : 'detail', { unseen }),
    ...log.notices,
    ...textNotices(log.notes, 'decisive'),
  ].filter((each) => each !== false);
}

export function diagnosisFacts(sign: Sign, { proxy, directives, whole }: ProxyLogAnalysis): SignFacts {
  const adaptive = ['least-conn', 'random-two', 'ewma'].find((policy) => policy in directives) ?? 'least-conn';
  return { sign, proxy, adaptive, isStretch: whole !== undefined };
}

export function mismatchNotice({ stretch, cause, mismatches }: Extract<Advice, { kind: 'mismatch' }>, policy: string) {
  return notice('replay-mismatch', 'voids', { policy, stretch, cause, mismatches });
}

function assumptionNotices({ backends, allSlow, suspects, signs }: ProxyLogAnalysis): (Notice | false)[] {
  const hasCache = signs.some(({ kind }) => kind === 'cache');
  const weights = backends.map(({ weight }) => weight);
  const names = backends.filter(({ slow, hasQueued }) => slow.length > 0 && !hasQueued).map(({ name }) => name);
  return [
    hasCache && notice('hash-without-caches', 'decisive', {}),
    ...suspects
      .filter((suspect) => !('count' in suspect) && !(hasCache && suspect.kind === 'routes'))
      .map((suspect) => notice('replay-suspect', suspect.kind === 'routes' ? 'detail' : 'decisive', { suspect })),
    allSlow.length > 0 && notice('all-backends-slow', 'decisive', {}),
    names.length > 0 && notice('slow-without-queue', 'decisive', { names }),
    new Set(weights).size > 1 && notice('weights-assumed', 'decisive', { weights }),
    !backends.some(({ hasQueued }) => hasQueued) && notice('no-queue-seen', 'detail', {}),
  ];
}
