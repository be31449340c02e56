import { type Notice, notice } from '../../../sim/notices/notice.ts';
import type { Comparison, LogLatencyComparison } from '../../../sim/record/schema.ts';
import { formatList, formatMs, formatValue, quantileName } from '../../answer/format.ts';

/** Describes the logged and the simulated latencies, and whether they agree. Empty if the log has no latencies. */
export function describeLogAgreement({ resemblance: found }: Pick<Comparison, 'resemblance'>): readonly string[] {
  if (found === undefined) return [];
  const logged = found.times.map(({ loggedMs }) => loggedMs);
  const simulated = found.times.map(({ simulatedMs }) => simulatedMs);
  return [
    `Logged in the ${formatMs(found.playedMs)} compared: ${formatLatencies(found, logged)}. ` +
      `Simulated with ${found.variant} at the log’s own pace: ${formatLatencies(found, simulated)}`,
    [describeRankingValidity(found), ...describeHardwareFit(found)].join('. '),
  ];
}

/** A notice if the simulated latencies are far from the logged ones. */
export function logMismatchNotices({ resemblance: found }: Pick<Comparison, 'resemblance'>): Notice[] {
  const far = found?.times.filter(({ apart }) => apart !== 'no') ?? [];
  if (found === undefined || far.length === 0) return [];
  const times = far.map(({ op, quantile, loggedMs, simulatedMs }) => ({ op, quantile, loggedMs, simulatedMs }));
  const options = found.remedies.map(({ option }) => option);
  return [notice('unlike-log', 'decisive', { isSure: far.some(({ apart }) => apart === 'surely'), times, options })];
}

function describeHardwareFit({ times, remedies }: LogLatencyComparison): readonly string[] {
  const [best] = remedies;
  if (best === undefined)
    return times.some(({ apart }) => apart === 'surely')
      ? ['No single setting of disks or network was found that brings them together']
      : [];
  const options = remedies.map(({ option }) => option).join(' or ');
  return [`${options} brings them together: ${formatLatencies({ times }, best.simulatedMs)}`];
}

/** Says whether logged and simulated latencies are close enough for the ranking to hold in the user's cluster. */
export function describeRankingValidity({ factor, times }: LogLatencyComparison): string {
  const far = times.filter(({ apart }) => apart !== 'no');
  if (far.length === 0)
    return `Log and simulation are less than ${factor} × apart in ${formatList([...new Set(times.map(({ op }) => `${op}s`))])}: the simulated cluster resembles yours`;
  const are = far.some(({ apart }) => apart === 'surely') ? 'are' : 'may be';
  const names = formatList(far.map(({ op, quantile }) => `${op} ${quantileName(quantile)}`));
  return `Log and simulation ${are} more than ${factor} × apart in ${names}: what is best here may not be best in your cluster`;
}

/** Formats latencies by operation: `get 17 ms, p99 29 ms; put 4 ms, p99 9 ms`. */
function formatLatencies({ times }: Pick<LogLatencyComparison, 'times'>, ms: readonly number[]): string {
  return times
    .map(({ op, quantile }, i) => {
      const name = quantile === 0.5 ? op : quantileName(quantile);
      return `${i === 0 ? '' : quantile === 0.5 ? '; ' : ', '}${name} ${formatValue(ms[i] ?? null, 'ms')}`;
    })
    .join('');
}
