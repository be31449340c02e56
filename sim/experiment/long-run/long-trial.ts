import { sum } from 'simple-statistics';
import { FaultsFiredCheck } from '../../check/faults-fired.ts';
import { mapValues } from '../../collections.ts';
import { forcedSpreadIn } from '../../record/causes/forced-spread.ts';
import { crowdingBetween } from '../../record/cluster/crowding.ts';
import { LONG_RUN_FIGURES } from '../../record/long-run-figures.ts';
import { exactOrAbsent, type Reading } from '../../record/reading.ts';
import { roundTime, roundValue } from '../../record/round.ts';
import type { CheckResult, Figure, LongRunRecord, RunRecord } from '../../record/schema.ts';
import type { Kernel } from '../../simulator/kernel/kernel.ts';
import { guardNotices } from '../../topology/rules.ts';
import { SYSTEMS } from '../../topology/systems.ts';
import type { TrafficPlan } from '../../traffic/plan.ts';
import { type Tap, tapped } from '../cluster/tap.ts';
import type { Act, TrialWatcher } from '../observation/watcher.ts';
import { withCacheSizes } from '../read-cache/cache-sizes.ts';
import type { Trial } from '../trial-input.ts';
import { calmFigures } from './calm-window.ts';
import { LongRun, type LongRunInput } from './long-run.ts';
import type { Moment } from './moment.ts';
import { availabilityOf } from './results/availability.ts';
import { namer } from './results/events.ts';
import { longRunValues } from './results/figures.ts';
import { changedForGood, isSameMoment } from './results/final-moment.ts';
import { workLeftOf } from './results/leftover.ts';
import { summaryOf } from './results/summary.ts';
import { withoutStaging } from './results/window-record.ts';
import { startOf } from './start/start.ts';
import { playWindow, type Window } from './window.ts';

/** A window that copies this share of what the flows expect was not slowed to speak of. */
const MIN_UNTHROTTLED_SHARE = 0.9;

const WINDOWS = 3;

export interface LongRunWatcher extends TrialWatcher {
  /** At the start of a long run, and after each of its steps. */
  onLongStep?(run: LongRun): void;
}

export function longRunInput({ variant, seed, hottest }: Trial, plan: TrafficPlan, tap?: Tap): LongRunInput {
  const scenario = withCacheSizes(variant.scenario, plan);
  return { scenario, seed, plan, hottest, start: startOf(tapped(scenario.cluster, seed, tap), seed, scenario.listing) };
}

/**
 * A trial on the cluster's real bytes. Its record is that of the window in which most is moving, with the long run's
 * figures of moves and redundancy, its decisions, and the section `longRun`.
 */
export function playLongTrial(trial: Trial, plan: TrafficPlan, watcher: LongRunWatcher = {}): RunRecord {
  const moving = (share: number, run: LongRun) => {
    watcher.onProgress?.('moving the data', share);
    watcher.onLongStep?.(run);
  };
  const acting = (name: Act['name']) => (kernel: Kernel) => watcher.onAct?.({ name, kernel });
  const measuring = (window: number) => (share: number) =>
    watcher.onProgress?.('measuring latency', (window + share) / WINDOWS);
  const input = longRunInput(trial, plan, watcher.tap);
  const { owners, disks, settings, replicaBytes } = input.start;
  const unthrottled = new LongRun(input, acting('moves')).play(moving);
  watcher.onAct?.(undefined);
  const { moment } = unthrottled.busiest;
  const down = disks.filter(({ standby }) => standby).map(({ id }) => id);
  const atStart = { owners, down, transfers: [] };
  const during = playWindow(trial, plan, moment ?? atStart, {
    tap: watcher.tap,
    onKernel: acting('window'),
    onProgress: measuring(0),
  });
  const pace = moment && paceIn(during, moment, settings.transfers.leastBytesPerSecond);
  const run =
    pace === undefined
      ? unthrottled
      : new LongRun(
          { ...input, hottest: unthrottled.hottest.chosen, paceBytesPerS: pace },
          acting('throttled moves'),
        ).play(moving);
  watcher.onAct?.(undefined);

  const figuresAt = (calm: Moment, window: number) =>
    isSameMoment(calm, moment ?? atStart) ? during.record.figures : calmFigures(trial, plan, calm, measuring(window));
  const before = figuresAt(atStart, 1);
  const atEnd = changedForGood(run, atStart);
  const after = atEnd === undefined ? before : figuresAt(atEnd, 2);

  const longRun: LongRunRecord = { ...summaryOf(run, input), windowAtMs: roundTime(unthrottled.busiest.atMs) };
  if (atEnd !== undefined) longRun.hasChanged = true;
  const p99Ms = before['getP99Ms']?.value ?? null;
  if (pace !== undefined) {
    longRun.throttled = { bytesPerSecond: pace, unthrottledEndMs: roundTime(unthrottled.history.lastChangeMs) };
    // While p99 is over the limit only repairs begin, and here it is over the limit without any transfer.
    const hasMoves = moment?.transfers.some(({ from }) => from !== undefined && !moment.down.includes(from));
    if (hasMoves && (p99Ms ?? 0) > settings.transfers.clientP99LimitMs) longRun.obstacle ??= { kind: 'latency' };
  }
  const record = withoutStaging(during.record, moment ?? atStart, replicaBytes);
  // The name of a stream is part of the kernel's fingerprint.
  run.kernel.stream(record.fingerprint);
  const availability = availabilityOf(run, {
    before,
    during: record.figures,
    after,
    staged: unthrottled,
  });
  longRun.availabilityAfter = availability.afterwards;
  const guards = guardNoticesOf(run, trial);
  const workLeft = workLeftOf(run, longRun.obstacle);
  const crowding = crowdingBetween(run.firstMap, run.metadata.state.map);
  const forcedSpread = forcedSpreadIn(run.metadata.state.map);
  return {
    ...record,
    ...(forcedSpread && { forcedSpread }),
    ...(guards.length > 0 && { notices: [...(record.notices ?? []), ...guards] }),
    ...(workLeft && { workLeft }),
    ...(crowding.length > 0 && { crowding }),
    fingerprint: run.kernel.fingerprint(),
    figures: withValues(record.figures, {
      ...longRunValues(run, longRun),
      ...availability.readings,
      getP99BeforeMs: readingIn(before, 'getP99Ms'),
      getP99AfterMs: readingIn(after, 'getP99Ms'),
      peakToMeanAfter: readingIn(after, 'peakToMean'),
    }),
    ledger: { ...record.ledger, leastBytes: run.membership.least() },
    decisions: decisionsOf(run),
    ...run.refusals.finish(),
    checks: [...record.checks, faultsFired(run)],
    longRun,
  };
}

function readingIn(window: RunRecord['figures'], name: string): Reading {
  return exactOrAbsent(window[name]?.value, window[name]?.why ?? 'nothing was measured');
}

/** Names Ceph's rule where it has kept an outage of a log from being repaired. */
function guardNoticesOf({ hasHeldBack, start }: LongRun, { variant }: Trial) {
  const isCeph = variant.scenario.listing?.system === SYSTEMS.ceph.name && !start.settings.zoneGuard.wholeRack;
  return isCeph && hasHeldBack ? guardNotices(SYSTEMS.ceph, 'nobody', 'decisive') : [];
}

/** The mean rate of a transfer in a window, if the latency limit has lowered it. */
function paceIn({ throttledBytesPerS }: Window, { transfers }: Moment, leastBytesPerS: number): number | undefined {
  const expected = sum(transfers.map(({ bytesPerS }) => bytesPerS));
  if (throttledBytesPerS === undefined || throttledBytesPerS >= MIN_UNTHROTTLED_SHARE * expected) return undefined;
  return roundValue(Math.max(leastBytesPerS, throttledBytesPerS / transfers.length));
}

function withValues(figures: RunRecord['figures'], values: Record<string, Reading>) {
  const all = { ...figures, ...mapValues(LONG_RUN_FIGURES, (about): Figure => ({ ...about, value: null })) };
  return mapValues(all, (figure, name): Figure => {
    const { label, unit, better } = figure;
    return values[name] === undefined ? figure : { label, unit, better, ...values[name] };
  });
}

function decisionsOf({ decisions: { entries, omitted }, start }: LongRun): RunRecord['decisions'] {
  const named = namer(start.disks);
  return {
    entries: entries.map(({ atMs, by, subject, chose, why, rejected }) => ({
      atMs,
      by,
      subject: named(subject),
      chose: named(chose),
      why: named(why),
      rejected: rejected.map((other) => ({ option: named(other.option), why: named(other.why) })),
    })),
    omitted,
  };
}

function faultsFired({ script: { faults } }: LongRun): CheckResult {
  const check = new FaultsFiredCheck();
  const struck = faults.windows().map((window) => ({ ...window, targets: [...window.targets] }));
  check.close(faults.planned().length, struck);
  return check.result();
}
