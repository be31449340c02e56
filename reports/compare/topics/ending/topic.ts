import { notice, textNotices } from '../../../../sim/notices/notice.ts';
import { longestTimeOf, type RunRecord } from '../../../../sim/record/schema.ts';
import { type Finding, findingAsLine } from '../../../answer/findings.ts';
import { lineAsSentence } from '../../../answer/lines.ts';
import { viewOf } from '../../../run/view.ts';
import { lacksHosts } from '../../statistics/crowding.ts';
import { type BadEnding, findBadEnding } from '../../statistics/ending.ts';
import { findNearFullPeak } from '../../statistics/fill.ts';
import { hasSteepLatencyRise } from '../../statistics/harm/stress.ts';
import { cellOf, rowOf, type Scorecard } from '../../statistics/scorecard.ts';
import { selectHarmsToReport } from '../causes/topic.ts';
import { describedRun, seedsBeside, tellsEnding } from '../described-run.ts';
import { severalEventsOfLongRun } from '../events/table.ts';
import { findFirstHeat } from '../hotspot/first-heat.ts';
import { findLargestMoveTimePart } from '../moves/largest-part.ts';
import { type DecidedComparison, shownAmong, type TopicFindings } from '../topic.ts';
import { summariseDecision } from '../verdict/topic.ts';
import { findModelDetails } from './assumptions.ts';
import { findFill } from './fill.ts';
import { finding, type RecoveryTimes } from './findings.ts';

/** Any time of moves may be off by this factor, as the manual says. */
const USUAL_ERROR = 1.25;

/** The endings that the headline gives without a name, if every variant has them. */
const SHARED_TROUBLES: Partial<Record<BadEnding['kind'], (record: RunRecord) => unknown>> = {
  misfit: (record) => lacksRoom(record) && !viewOf(record).fill.hasOtherRoom,
  misplaced: (record) => viewOf(record).fill.hasOtherRoom,
  full: (record) => viewOf(record).fill.staysFull,
  'too-few-hosts': lacksHosts,
};

/** Reports how a run with a cluster's real amount of data ends: when its moves are done, and how full its disks are. */
export function summariseEnding(compared: DecidedComparison): TopicFindings | undefined {
  const { records, scorecard, decision, worstRun: worst } = compared;
  if (worst === undefined) return undefined;
  const { model, moves } = viewOf(worst);
  if (model === undefined) return undefined;
  const { obstacle } = moves;
  const variant = worst.variant.name;
  const seeds = seedsBeside(worst, compared);
  const run = { ...describedRun(worst, scorecard), model };
  const trouble = findBadEnding(worst, seeds);
  const hasTrouble = trouble && SHARED_TROUBLES[trouble.kind];
  const alike = new Set(records.filter((other) => hasTrouble?.(other)).map((other) => other.variant.name));
  const trial = alike.size === scorecard.variants.length ? { variant: null, seed: null } : run.trial;
  const verdict = trouble
    ? finding(trouble.kind === 'lost' ? 'data-lost' : 'trouble', { ...run, ...trouble, trial, worstOf: seeds.length })
    : finding('recovery', {
        ...run,
        events: severalEventsOfLongRun(variant, compared),
        times: meanTimesOf(worst, scorecard),
      });
  const isAlone = scorecard.variants.length === 1;
  const isTold = tellsEnding(worst, compared);
  const hasMerelyLost = obstacle?.kind === 'planner' && trouble?.kind === 'stuck' && scorecard.fitness.fit.length > 0;
  const isAsked = isTold && (isAlone || (!scorecard.isSweep && decision.best.length === 0 && !hasMerelyLost));
  const fills = isTold || findNearFullPeak(seeds) ? findFill(run, seeds) : [];
  // Where clients suffer or disks get hot, the `where` line is for that, and the fill becomes a note.
  const isHot = isAlone && findFirstHeat(compared).some(({ kind }) => kind === 'spells');
  const isFelt =
    selectHarmsToReport(compared).main !== undefined || (hasSteepLatencyRise(worst) && !moves.isSubstitute);
  const noted = fills.filter(({ kind }) => (isFelt || isHot) && kind === 'fill');
  const asNote = (each: Finding) => lineAsSentence(findingAsLine(each, { variant: null, seed: compared.seed }));
  return {
    kind: 'long-run',
    role: isAsked ? 'question' : undefined,
    variant,
    verdict,
    findings: [
      ...(trouble && !isAsked && !hasMerelyLost ? [verdict] : []),
      ...(obstacle ? [finding('obstacle', { ...run, obstacle })] : []),
      ...fills.filter((each) => !noted.includes(each)),
      ...(isAsked ? summariseDecision(compared).findings.filter(({ kind }) => kind !== 'figures') : []),
    ],
    details: findModelDetails(run, seeds.length),
    notices: [
      ...textNotices([...(model.assumed.listing?.cautions ?? []), ...(model.outages?.cautions ?? [])], 'decisive'),
      ...textNotices(noted.map(asNote), 'decisive'),
      ...placementNotices(worst),
      ...(findLargestMoveTimePart(worst) ? throttleNotices(worst) : []),
      ...(seeds.some(lacksRoom) ? [] : misfitNotices(records.filter(lacksRoom), compared.seed)),
    ],
    facts: { variant, seed: worst.seed, ...model.facts },
  };
}

function lacksRoom(record: RunRecord): boolean {
  return viewOf(record).fill.lacksRoom;
}

/** The times that a headline can give. Like the `result`, it has the means of the table of variants. */
function meanTimesOf({ variant, figures }: RunRecord, scorecard: Scorecard): RecoveryTimes {
  const timeOf = (name: string) => {
    const row = rowOf(scorecard, name);
    const cell = row && cellOf(row, variant.name);
    const own = figures[name];
    const value = cell ? cell.mean : own?.value;
    return value && own ? { value, unit: own.unit, atLeast: Boolean(cell?.atLeast || own.atLeast) } : undefined;
  };
  return {
    repair: timeOf('timeToFullRedundancyMs'),
    balance: timeOf('timeToBalanceMs'),
    exposure: timeOf('underReplicatedSeconds'),
  };
}

/** One notice for the variants that lack room on the shown seed, and one for each other seed that has to stand in. */
function misfitNotices(misfits: readonly RunRecord[], shownSeed: number) {
  const byVariant = Map.groupBy(misfits, ({ variant }) => variant.name);
  const told = [...byVariant.values()].flatMap((runs) => shownAmong(runs, shownSeed) ?? []);
  return Array.from(
    Map.groupBy(told, ({ seed }) => seed),
    ([seed, runs]) => {
      const variants = runs.map(({ variant }) => variant.name);
      return notice('misfit', 'decisive', { variants, ...(seed !== shownSeed && { seed }) });
    },
  );
}

function throttleNotices(record: RunRecord) {
  const ms = record.figures['timeToBalanceMs']?.value ?? 0;
  const upToMs = longestTimeOf(ms, viewOf(record).moves.bounds.find(({ by }) => by === 'latency')?.ms ?? 0);
  return upToMs > USUAL_ERROR * ms ? [notice('throttle-sampled', 'decisive', { ms, upToMs })] : [];
}

function placementNotices(record: RunRecord) {
  const { model, fill, moves } = viewOf(record);
  const system = model?.assumed.listing?.system ?? '';
  const hasEndState = fill.endState !== undefined;
  const severity = system === 'Ceph' || hasEndState ? 'decisive' : 'detail';
  const facts = { system, hasEndState, ...(fill.endState?.range && { isDrawn: true }) };
  return moves.isSubstitute ? [notice('own-placement', severity, facts)] : [];
}
