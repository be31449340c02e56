import type { RunRecord } from '../../../../sim/record/schema.ts';
import { defineFindings, type Finding, type FindingText } from '../../../answer/findings.ts';
import {
  formatBytes,
  formatMs,
  formatPercent,
  formatPercentRange,
  formatRunClock,
  shorten,
} from '../../../answer/format.ts';
import { viewOf } from '../../../run/view.ts';
import { type FullestDisk, findFullestDisk, findNearFullPeak, isFillAtIssue } from '../../statistics/fill.ts';
import { type DescribedRun, textOfRun } from '../described-run.ts';
import { placementCaveat } from '../moves/findings.ts';
import { formatRunTime } from '../problems/findings.ts';
import { shownAmong } from '../topic.ts';
import { storeOf } from './findings.ts';

const finding = defineFindings({
  fill: { label: 'where', section: 'load', format: describeFill },
  overfilled: { label: 'result', section: 'load', format: describeFill },
  'first-full': { label: 'where', format: (run: DescribedRun) => textOfRun(describeFirstFullDisk(run.record), run) },
  unplaced: {
    label: 'where',
    format: (run: DescribedRun) => textOfRun(`some copies find no place in ${storeOf(run.record)}`, run),
  },
});

/** How full the disks get. Fill gets a line if it nears a limit or was asked for. */
export function findFill(run: DescribedRun, seeds: readonly RunRecord[]): Finding[] {
  const { endState, firstFull, addedBytes } = viewOf(run.record).fill;
  const record = pickRunForFill(run.record, seeds);
  const fullest = findFullestDisk(record);
  const fills = seeds.map((each) => viewOf(each).fill);
  // A computed end state is the same on all seeds that fail the same disks.
  const varies = fills.length > 1 && fills.some((each) => !each.endState || each.endState.fill !== endState?.fill);
  const isWorst = fills.every(({ highest }) => highest <= viewOf(record).fill.highest);
  const ofFullest = {
    record,
    trial: { ...run.trial, seed: varies ? record.seed : null },
    worstOf: varies && isWorst ? seeds.length : null,
  };
  // Whoever adds data to a cluster wants to know whether it fits.
  const matters = ({ share, passingPeak }: FullestDisk) =>
    addedBytes !== undefined ||
    findNearFullPeak(seeds) !== undefined ||
    isFillAtIssue(run.record, passingPeak?.fill ?? share);
  return [
    firstFull && finding('first-full', { ...run, worstOf: seeds.length }),
    endState?.isUnplaced
      ? finding('unplaced', run)
      : fullest &&
        (fullest.over || (!firstFull && matters(fullest))) &&
        finding(fullest.over ? 'overfilled' : 'fill', { ...fullest, ...ofFullest }),
  ].filter((each) => each !== undefined && each !== false);
}

/** The shown run, unless a disk passes a limit or gets nearly full only on another seed. */
function pickRunForFill(shown: RunRecord, seeds: readonly RunRecord[]): RunRecord {
  const troubles: readonly ((run: RunRecord) => unknown)[] = [
    (run) => viewOf(run).fill.isOverfull,
    (run) => viewOf(run).fill.firstOver,
    (run) => findNearFullPeak([run]),
  ];
  return troubles.flatMap((hasTrouble) => shownAmong(seeds.filter(hasTrouble), shown.seed) ?? [])[0] ?? shown;
}

function describeFill(facts: FullestDisk & DescribedRun): FindingText {
  const { disk, share, range, passingPeak, isEstimate, over, record } = facts;
  const formatFill = (value: number) => (isEstimate ? `about ${Math.round(100 * value)} %` : formatPercent(value, 3));
  const fill = (range && formatPercentRange([100 * range.low, 100 * range.high])) ?? formatFill(share);
  const side = range && over && range.low <= over.limit ? 'against' : 'above';
  const fullest = disk === null ? 'the fullest disk' : `the fullest disk, ${shorten(disk, 24)},`;
  const { disks } = viewOf(record).fill;
  const before = Math.max(...disks.map((each) => each.before ?? 0));
  const firsts = disks.flatMap((each) => (each.before === before ? each.name : []));
  const whose = firsts.some((name) => name === disk) ? '' : ` for ${shorten(firsts[0] ?? '', 24)}`;
  const atStart = `${formatPercent(before, 3)}${whose} at the start`;
  const fell = before > share + 0.005 ? `ends ${fill} full, against ${atStart}` : undefined;
  const stop = over && `${over.name} of ${formatPercent(over.limit, 3)}`;
  const peak =
    passingPeak &&
    `${isEstimate ? 'a disk' : shorten(passingPeak.disk, 24)} peaks at ${formatFill(passingPeak.fill)} ` +
      `on ${formatRunClock(passingPeak.atMs)}`;
  const end = fell ?? `${peak ? 'ends' : 'gets'} ${fill} full`;
  const first = stop ? `${fullest} would reach ${fill}, ${side} ${stop}` : `${fullest} ${end}`;
  return textOfRun([first, ...(peak ? [peak] : []), ...describeGrowth(record)].join('; '), facts);
}

function describeGrowth(record: RunRecord): string[] {
  const { addedBytes } = viewOf(record).fill;
  const { servedMs = 0 } = viewOf(record).service;
  if (!addedBytes) return [];
  const change = `${addedBytes > 0 ? 'inserts add' : 'deletes free'} ${formatBytes(Math.abs(addedBytes))}`;
  return [`${change} on the disks in the run’s ${formatMs(servedMs)}`];
}

function describeFirstFullDisk(record: RunRecord): string[] {
  const { fill, moves, model } = viewOf(record);
  if (fill.firstFull === undefined) return [];
  const { atMs, isBypassed, failsFromMs, meanFill } = fill.firstFull;
  const disk = moves.isSubstitute ? `A disk${placementCaveat(record)}` : `The disk ${shorten(fill.firstFull.disk)}`;
  const others = meanFill === undefined ? '' : `, when the disks are ${formatPercent(meanFill, 3)} full on average`;
  const full = `${disk} takes no writes ${formatRunTime(atMs)}${others}`;
  if (!isBypassed) return [[`${full}, so those that need it fail`, ...describeGrowth(record)].join('; ')];
  const piece = model?.assumed.code.includes('+') ? 'shard' : 'copy';
  const bypassed = `${full}, so those that it misses succeed with one ${piece} too few`;
  const failing =
    failsFromMs === undefined ? [] : [`${formatRunTime(failsFromMs)}, some find too few disks with room, and fail`];
  return [[bypassed, ...failing, ...describeGrowth(record)].join('; ')];
}
