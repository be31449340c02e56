import type { RunRecord } from '../../../../sim/record/schema.ts';
import { defineFindings, type Finding, type TrialLabel } from '../../../answer/findings.ts';
import {
  capitalised,
  formatList,
  formatMs,
  formatNumber,
  formatValue,
  formatWhen,
  labelAsSubject,
} from '../../../answer/format.ts';
import { markVariant } from '../../../answer/lines.ts';
import { formatRunMoment } from '../../../answer/messages/hotspot.ts';
import { nameKindOfFault } from '../../../answer/messages/script.ts';
import { type Incident, incidentsOf } from '../../../run/incidents.ts';
import { momentOfRun, type Stretch } from '../../../run/time.ts';
import { viewOf } from '../../../run/view.ts';
import { figuresInCostCaveat } from '../../decision/caveats.ts';
import { concernsData, endsInFinalState, findLastCopy, type LastCopy } from '../../statistics/ending.ts';
import { isMetAfterMoves, type SloOutcome } from '../../statistics/failures.ts';
import { hasSteepLatencyRise } from '../../statistics/harm/stress.ts';
import { mainOperationOf } from '../../statistics/main-operation.ts';
import { type DescribedRun, describedRun, seedsBeside, textOfRun } from '../described-run.ts';
import { isFarSlower } from '../events/rows.ts';
import { describeLastCopy } from '../problems/findings.ts';
import { type DecidedComparison, shownAmong, type TopicFindings, trialLabelOf } from '../topic.ts';

/** A faster variant is named if its p99 after the change is below this share of the described variant's p99. */
const MAX_FASTER_SHARE = 0.8;
/** A p99 that ends within this share of where it began is not given again, since short windows differ so by chance. */
const MAX_UNCHANGED_SHARE = 0.25;

const finding = defineFindings({
  'met-after-moves': {
    label: 'harm',
    format: ({ objectives, trial }: { objectives: readonly SloOutcome[]; trial: TrialLabel }) => {
      const values = objectives.map(
        ({ label, unit, worst }) => `${labelAsSubject(label, unit)} is ${formatValue(worst, unit)} at worst`,
      );
      const subject = objectives.length === 1 ? 'your objective is' : 'your objectives are';
      return [`${subject} missed for a while, and met after the moves, when ${formatList(values)}`, trial];
    },
  },
  'last-copy': ofClients((run: DescribedRun & LastCopy) => describeLastCopy(run)),
  availability: ofClients(({ record }: DescribedRun) => describeAvailability(record)),
  latency: ofClients(({ record, all }: DescribedRun & { all: readonly RunRecord[] }) =>
    describeClientLatency(record, all),
  ),
});

function ofClients<Facts extends DescribedRun>(describe: (facts: Facts) => string | readonly string[]) {
  return { label: 'harm', section: 'waits', format: (facts: Facts) => textOfRun(describe(facts), facts) } as const;
}

/** The harm in a run that played requests only in windows. It has shares and latencies, and no counts. */
export function summariseHarmInWindows(worst: RunRecord, compared: DecidedComparison): TopicFindings | undefined {
  const { scorecard } = compared;
  const variant = worst.variant.name;
  const seeds = seedsBeside(worst, compared);
  // The headline of an only variant has it.
  const lastCopy = scorecard.variants.length > 1 && findLastCopy(seeds);
  const ofSeeds = { record: worst, trial: trialLabelOf(scorecard, variant), worstOf: seeds.length };
  const findings = [
    ...findObjectivesMetAfterMoves(compared),
    ...(lastCopy ? [finding('last-copy', { ...ofSeeds, ...lastCopy })] : []),
    ...findClientImpact(worst, compared),
  ];
  return findings.length === 0 ? undefined : { kind: 'harm', variant, findings, facts: { variants: [] } };
}

/** Says of a leading variant that it meets objectives only once its heat rebalancer has worked. */
function findObjectivesMetAfterMoves({ scorecard, decision }: DecidedComparison): Finding[] {
  const [variant = scorecard.baseline] = decision.front?.leaders ?? [];
  const objectives = scorecard.slos.filter((slo) => slo.variant === variant && isMetAfterMoves(slo));
  return objectives.length === 0
    ? []
    : [finding('met-after-moves', { objectives, trial: trialLabelOf(scorecard, variant) })];
}

/** Reports what clients notice during a long run: failed requests if there are any, and otherwise the latency. */
function findClientImpact(worst: RunRecord, { records: all, scorecard, decision, seed }: DecidedComparison): Finding[] {
  const { figures, variant } = worst;
  const { events, measured } = viewOf(worst);
  const seedsOf = (name: string) => all.filter((each) => each.variant.name === name);
  const failing = shownAmong(seedsOf(variant.name).filter(failsRequests), seed);
  if (failing)
    return [{ ...finding('availability', describedRun(failing, scorecard)), countsFailuresOf: variant.name }];
  // A run with only one kind of moment has no before and after.
  if (events.length === 0 && measured.atMs === 0 && !concernsData(worst)) return [];
  const latency = `${scorecard.operation}P99Ms`;
  if ((figures[latency]?.value ?? figures['getP99Ms']?.value) == null) return [];
  // After a lasting change, the latency that matters is that of the variant which the answer recommends.
  const best = shownAmong(seedsOf(decision.best[0] ?? ''), seed);
  const shown = best && hasLatencyAfter(best) ? best : worst;
  const { name } = shown.variant;
  // The cost caveat already gives the peak latency, so only a lasting difference is worth a line.
  if (figuresInCostCaveat(decision.caveats, name).includes(latency) && !findFasterVariantAfterMoves(shown, all))
    return [];
  const missedOn = scorecard.slos.find((slo) => slo.variant === name && slo.figure === latency)?.failedSeeds ?? [];
  const missing = seedsOf(name).filter((each) => missedOn.includes(each.seed));
  return [finding('latency', { ...describedRun(shownAmong(missing, seed) ?? shown, scorecard), all })];
}

function failsRequests(record: RunRecord): boolean {
  const { figures } = record;
  const isMeasured = viewOf(record).service.servedMs !== undefined && figures['availability']?.value != null;
  return isMeasured && (figures['worstAvailability']?.value ?? 1) < 1;
}

/** Describes the availability over the whole run and at its worst. Empty if no request fails. */
function describeAvailability(record: RunRecord): string[] {
  const { figures } = record;
  const { servedMs, availabilityAfter, leastAvailableAtMs } = viewOf(record).service;
  const whole = figures['availability']?.value;
  const worst = figures['worstAvailability']?.value;
  if (servedMs === undefined || whole == null || worst == null || worst === 1) return [];
  const after = availabilityAfter?.['availability'] ?? 1;
  const last = formatValue(after, 'fraction');
  const ending = endsInFinalState(record) ? `; it stays at ${last} for good` : `; it is ${last} when the run ends`;
  const lasting = after < 1 ? ending : '';
  const when = leastAvailableAtMs === undefined ? '' : ` (${formatRunMoment(momentOfRun(leastAvailableAtMs, record))})`;
  const mean = formatValue(whole, 'fraction');
  const least = formatValue(worst, 'fraction');
  return [`Availability is ${mean} over the run's ${formatMs(servedMs)}, and ${least} at its worst${when}${lasting}`];
}

/** Describes a run's p99 at its worst, and then what it was before and is after the moves. */
function describeClientLatency(record: RunRecord, all: readonly RunRecord[]): string {
  const { figures } = record;
  const { events, moves } = viewOf(record);
  const { hasMoved } = moves;
  const faster = hasMoved ? findFasterVariantAfterMoves(record, all) : undefined;
  const clauses = (mainOperationOf(all) === 'put' ? ['put', 'get'] : ['get']).flatMap((op) => {
    const worst = describeWorstLatency(`${op}P99Ms`, record);
    const beforeMs = hasMoved || events.length > 0 ? figures[`${op}P99BeforeMs`]?.value : null;
    const afterMs = hasMoved && hasLatencyAfter(record, op) ? figures[`${op}P99AfterMs`]?.value : null;
    const isAsBefore = Math.abs((afterMs ?? 0) / (beforeMs ?? 0) - 1) <= MAX_UNCHANGED_SHARE;
    const calm = [
      ...(beforeMs == null ? [] : [`${formatMs(beforeMs)} before`]),
      ...(afterMs == null || (isAsBefore && !faster) ? [] : [`${formatMs(afterMs)} after`]),
    ];
    const against = calm.length === 0 ? '' : `, against ${formatList(calm)}`;
    return worst === undefined ? [] : `${op} p99 is ${worst}${against}`;
  });
  if (clauses.length === 0) return 'The traffic has too few gets for a p99';
  const other = faster === undefined ? '' : `, where ${markVariant(faster.name)} ends at ${formatMs(faster.ms)}`;
  return `${capitalised(clauses.join('; '))}${other}`;
}

/** Whether a run has a latency "after". Without events, the reader would ask: after what? */
function hasLatencyAfter(record: RunRecord, op = 'get'): boolean {
  const { events, moves } = viewOf(record);
  return events.length > 0 && moves.hasChanged === true && record.figures[`${op}P99AfterMs`]?.value != null;
}

/** The figure leaves out the first seconds of events, so those come first if they are far slower. */
function describeWorstLatency(figure: string, record: RunRecord): string | undefined {
  const ms = record.figures[figure]?.value;
  if (ms == null) return undefined;
  const { moves, stretches } = viewOf(record);
  const incidents = incidentsOf(record);
  // An older record has the latency of copies at full speed, which is not what clients feel most of the time.
  const hasOnsets = incidents.some(({ recorded }) => recorded?.onset);
  const isBrief = !hasOnsets && moves.bounds[0]?.by === 'latency' && hasSteepLatencyRise(record);
  const until = isBrief ? ', until the latency limit acts' : '';
  // An older record does not say in which window a latency was highest.
  const window = stretches.find(({ worstIn, requestsPerS }) => requestsPerS !== undefined && worstIn.includes(figure));
  const steady = `up to ${formatMs(ms)}${window ? ` (${describeWindow(window, record)}${until})` : ''}`;
  const firstMsOf = ({ recorded }: Incident) => recorded?.onset?.latencies[figure] ?? 0;
  const [worst] = incidents.toSorted((a, b) => firstMsOf(b) - firstMsOf(a));
  if (worst === undefined || !isFarSlower(firstMsOf(worst), ms)) return steady;
  const [kind, ...others] = new Set(worst.events.map((event) => event.kind));
  const event = kind === undefined || others.length > 0 ? 'events' : nameKindOfFault(kind);
  const first = `${formatMs(firstMsOf(worst))} just after the ${event}`;
  return incidents.length === 1
    ? `${first}, then ${steady}`
    : `${first} ${formatWhen('run', worst.atMs)}, and otherwise ${steady}`;
}

function describeWindow({ atMs, requestsPerS = 0 }: Stretch, record: RunRecord) {
  const time = formatRunMoment(momentOfRun(atMs, record));
  const own = formatNumber(requestsPerS);
  return own === formatNumber(viewOf(record).model?.assumed.requestsPerS ?? 0) ? time : `${time}, at ${own} requests/s`;
}

/** The variant with the lowest get p99 after the moves on this run's seed, if it is clearly lower on every seed. */
function findFasterVariantAfterMoves(record: RunRecord, all: readonly RunRecord[]) {
  if (!hasLatencyAfter(record)) return undefined;
  const msOf = (name: string, seed: number) =>
    all.find((each) => each.variant.name === name && each.seed === seed)?.figures['getP99AfterMs']?.value ?? Number.NaN;
  const isFaster = ({ variant, seed }: RunRecord) =>
    msOf(variant.name, seed) < MAX_FASTER_SHARE * msOf(record.variant.name, seed);
  return [...Map.groupBy(all, ({ variant }) => variant.name)]
    .flatMap(([name, runs]) => (runs.every(isFaster) ? { name, ms: msOf(name, record.seed) } : []))
    .filter(({ ms }) => !Number.isNaN(ms))
    .sort((a, b) => a.ms - b.ms)[0];
}
