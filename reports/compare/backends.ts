import type { LoggedBackends } from '../../sim/record/schema.ts';
import { type Advice, adviceOf, type Forecast, forecastsOf, type Mismatch } from './backends-advice.ts';
import { formatList, formatMs, formatNumber, formatPercent, formatSome, shorten } from './format.ts';
import type { Compared, Lead } from './lead.ts';
import { TIE_WITHIN } from './margins.ts';

type Backend = LoggedBackends['backends'][number];
type Period = Backend['absences'][number];

/** The page lists the others. */
const MAX_EVENTS = 3;
const MAX_ROWS = 8;

/** The answer of `compare backends`. */
export function backendsLead({ comparison: { backends: log, own }, card, records }: Compared): Lead | undefined {
  if (log === undefined) return undefined;
  const forecasts = forecastsOf(log, card, records);
  const current = forecasts.find(({ policy }) => policy === card.baseline);
  if (current === undefined) return undefined;
  const isSure = (policy: string, name: string) =>
    card.rows.some(
      ({ figure, apart }) =>
        figure === name && apart.some(({ better, worse }) => better === policy && worse === card.baseline),
    );
  const advice = adviceOf(log, current, forecasts, isSure);
  const directives = advice.kind === 'change' ? log.directives[advice.to.policy] : undefined;
  const others = forecasts.filter((each) => each !== current).sort((a, b) => a.getP99Ms - b.getP99Ms);
  const shown = others.filter(({ policy }, i) => i < MAX_ROWS || policy in log.directives || own.includes(policy));
  return {
    kind: 'backends',
    best: advice.kind === 'change' ? [advice.to.policy] : advice.kind === 'keep' ? [current.policy] : [],
    sentences: [...describeAdvice(advice, current, log), ...describeBackends(log), ...caveatsOf(log, current)],
    table: {
      head: ['Policy', 'p50', 'p99', 'Errors', 'Busiest backend'],
      rows: [
        rowOf(`${current.policy}, logged`, log.logged, log),
        rowOf(`${current.policy}, replayed`, current, log),
        ...shown.map((each) => rowOf(`${each.policy}${advice.kind === 'mismatch' ? ' (unreliable)' : ''}`, each, log)),
      ],
    },
    facts: { advice, directives, logged: log.logged, forecasts },
  };
}

function rowOf(name: string, { getP50Ms, getP99Ms, errors, shares }: LoggedBackends['logged'], log: LoggedBackends) {
  const most = Math.max(...shares);
  const busiest = `${shorten(log.backends[shares.indexOf(most)]?.name ?? '', 24)}, ${formatPercent(most)}`;
  const isEven = most - Math.min(...shares) < 0.05 * most;
  return [
    name,
    formatMs(getP50Ms),
    formatMs(getP99Ms),
    formatNumber(Math.round(errors)),
    isEven ? 'all equal' : busiest,
  ];
}

function describeAdvice(advice: Advice, { policy }: Forecast, log: LoggedBackends): readonly string[] {
  const { logged, section } = log;
  if (advice.kind === 'mismatch')
    return [
      `No reliable forecast: the replay of ${policy} does not match your log`,
      `It gives ${formatList(advice.mismatches.map(describeMismatch))}`,
      'If the proxy runs another policy, name it with --current',
    ];
  const matches = `The replay matches the log's ${formatNumber(log.requests)} requests in ${formatMs(log.durationMs)}`;
  if (advice.kind === 'keep') {
    const now = `p50 of ${formatMs(logged.getP50Ms)} or p99 of ${formatMs(logged.getP99Ms)}`;
    return [`Keep ${policy}: no policy in the table lowers your ${now} by ${formatPercent(TIE_WITHIN)}`, matches];
  }
  const { to } = advice;
  const errors = [logged.errors, to.errors].map((count) => formatNumber(Math.round(count)));
  const ofErrors = errors[0] === errors[1] ? [] : [`errors from ${errors.join(' to ')}`];
  const ofTimes = [
    `p99 from ${formatMs(logged.getP99Ms)} to ${formatMs(to.getP99Ms)}`,
    `p50 from ${formatMs(logged.getP50Ms)} to ${formatMs(to.getP50Ms)}`,
  ];
  const isFaster = to.getP99Ms < (1 - TIE_WITHIN) * logged.getP99Ms;
  const change = formatList(isFaster ? [...ofTimes, ...ofErrors] : [...ofErrors, ...ofTimes]);
  if (advice.kind === 'trade-off')
    return [`${to.policy} is faster, but fails more requests: it takes ${change}`, matches];
  const lines = log.directives[to.policy]?.map((line) => `\`${line}\``);
  const how =
    lines === undefined
      ? `${log.proxy} has no directive for it`
      : lines.length === 0
        ? `Remove the balancing directive from ${section}`
        : `Put ${formatList(lines)} in ${section}`;
  const headline =
    advice.kind === 'change'
      ? `Use ${to.policy}: it takes ${change}`
      : `${to.policy} takes ${change}, which may be chance: run more --seeds`;
  return [headline, how, matches];
}

function describeMismatch({ figure, backend, logged, replayed }: Mismatch): string {
  if (figure === 'errors') return `${formatNumber(Math.round(replayed))} errors (logged: ${formatNumber(logged)})`;
  if (figure === 'share') return `${backend} a share of ${formatPercent(replayed)} (logged: ${formatPercent(logged)})`;
  return `a ${figure === 'getP50Ms' ? 'p50' : 'p99'} of ${formatMs(replayed)} (logged: ${formatMs(logged)})`;
}

function describeBackends(log: LoggedBackends): readonly string[] {
  const events = eventsOf(log).sort((a, b) => b.lengthMs - a.lengthMs);
  if (events.length === 0) return [`None of the ${log.backends.length} backends was slow or down`];
  const more = events.length - MAX_EVENTS;
  const told = events.slice(0, MAX_EVENTS).map(({ sentence }) => sentence);
  return more > 0 ? [...told, `The report lists ${more} more of these`] : told;
}

/** Slow spells, outages and absences, in order of time. */
export function eventsOf({ backends, allSlow, clockMs, durationMs }: LoggedBackends) {
  const clock = (ms: number) => new Date(clockMs + ms).toISOString().slice(11, 19);
  const when = ({ fromMs, untilMs }: Period) =>
    untilMs - fromMs > 0.99 * durationMs
      ? 'throughout'
      : `from ${clock(fromMs)} to ${clock(untilMs)} (${formatMs(fromMs)} to ${formatMs(untilMs)} in)`;
  const eventOf = (who: string, what: string, period: Period) => ({
    fromMs: period.fromMs,
    lengthMs: period.untilMs - period.fromMs,
    sentence: `${who} ${what} ${when(period)}`,
  });
  const events = backends.flatMap(({ name, slow, outages, absences }) => {
    const event = (period: Period, what: string) => eventOf(shorten(name), what, period);
    const isOfOutage = ({ fromMs }: Period) => outages.some((each) => fromMs >= each.fromMs && fromMs <= each.untilMs);
    return [
      ...slow.map((each) => event(each, `was ${formatNumber(each.factor, 2)} × slower than the others`)),
      ...outages.map((each) =>
        event(each, each.share > 0.95 ? 'was down' : `failed ${formatPercent(each.share)} of its requests`),
      ),
      ...absences.filter((each) => !isOfOutage(each)).map((each) => event(each, 'got no requests')),
    ];
  });
  const common = allSlow.map((period) => eventOf('All backends', 'were slow', period));
  return [...events, ...common].sort((a, b) => a.fromMs - b.fromMs);
}

function caveatsOf(
  { backends, allSlow, hasWholeSeconds, proxy, notes }: LoggedBackends,
  { policy }: Forecast,
): string[] {
  const weights = backends.map(({ weight }) => String(weight));
  const unexplained = backends.filter(({ slow, hasQueued }) => slow.length > 0 && !hasQueued).map(({ name }) => name);
  return [
    allSlow.length > 0 && 'If the backends share a processor or a database, the forecast may be far off',
    unexplained.length > 0 &&
      `The forecast assumes that ${formatSome(unexplained, 2)} would be just as slow with fewer requests`,
    new Set(weights).size > 1 && `The shares suggest the weights ${formatSome(weights)}, which all policies keep`,
    !backends.some(({ hasQueued }) => hasQueued) && 'No backend shows a queue, so their capacity is a guess',
    policy === 'hash' && 'The forecast leaves out caches that the hash may keep warm',
    hasWholeSeconds &&
      `Times in whole seconds blur the fit${proxy === 'nginx' ? ': add msec=$msec to log_format' : ''}`,
    ...notes,
  ].filter((sentence) => sentence !== false);
}
