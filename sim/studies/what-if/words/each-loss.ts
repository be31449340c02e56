import { basename } from 'node:path';
import { countWithNoun, formatBytes, formatList, formatNumber, shorten } from '../../../../reports/answer/format.ts';
import { firstFittingHeadline } from '../../../../reports/answer/headline.ts';
import { line } from '../../../../reports/answer/lines.ts';
import type { StudyReport } from '../../../../reports/answer/study.ts';
import type { WhatIfQuestion } from '../question.ts';
import { type EachLoss, type Loss, verdictOf } from '../result.ts';
import { describeChanges, formatFill, hasDoubtfulInput } from './phrases.ts';
import { lossPicture } from './pictures.ts';

const MAX_NAMED = 4;
const BRIEF_ROWS = 8;

export function eachLossStudy(result: EachLoss, question: WhatIfQuestion, command: string): StudyReport {
  const { each, losses, limitPercent, notices } = result;
  const noun = each === 'osd' ? 'OSD' : each;
  const changes = describeChanges(question);
  const count = (verdict: ReturnType<typeof verdictOf>) => losses.filter((loss) => verdictOf(loss) === verdict).length;
  const ofAll = (label: string, some: number, isBad: boolean) => ({
    label,
    value: `${some} of ${losses.length}`,
    ...(isBad && some > 0 && { isBad }),
  });
  const rows = losses.map(({ name, health: { lost, inactive, degraded, unplaced }, bytesToMove, fullest, fits }) => [
    shorten(name),
    ...[lost, inactive, degraded, unplaced].map((pgs) => formatNumber(pgs, 12)),
    formatBytes(bytesToMove),
    fullest.name === '' ? 'none' : formatFill(fullest.percent),
    fits ? 'yes' : 'no',
  ]);
  return {
    subject: `${basename(question.cluster)}: ${countWithNoun(losses.length, noun)}`,
    question: `Which ${noun} can be lost${changes && ` while ${changes}`}?`,
    ...headlineAndReason(result, noun),
    notices,
    keyFigures: [
      ofAll('Can be lost without harm', count('safe'), false),
      ofAll('Lose data, or stop PGs', count('lost') + count('inactive'), true),
      ofAll('Repair does not fit', losses.filter(({ fits }) => !fits).length, true),
    ],
    table: { head: [noun, 'lost', 'inactive', 'degraded', 'unplaced', 'to move', 'fullest disk', 'fits'], rows },
    briefRows: rows.slice(0, BRIEF_ROWS),
    picture: lossPicture(result),
    more: [
      `Each row loses one ${noun} now${changes && `, while ${changes}`}, and counts PGs. ` +
        `It fits if every shard has a place and no disk ends above ${formatNumber(limitPercent)} %`,
      'Each PG starts from the disks that hold it now. Backfills under way count among the moves',
    ],
    command,
  };
}

function headlineAndReason(
  { losses, limitPercent, notices }: EachLoss,
  noun: string,
): Pick<StudyReport, 'headline' | 'lines'> {
  const [worst] = losses;
  if (worst === undefined) throw new RangeError(`there is no ${noun}`);
  const groups = Map.groupBy(losses, verdictOf);
  const verdict = verdictOf(worst);
  const alike = groups.get(verdict) ?? [];
  const safe = groups.get('safe') ?? [];
  const anyOf = (some: readonly Loss[], most = MAX_NAMED) => {
    if (some.length === losses.length && some.length > 1) return `any one ${noun}`;
    if (some.length > most) return `any one of ${countWithNoun(some.length, noun)}`;
    return formatList(
      some.map(({ name }) => shorten(name)),
      'or',
    );
  };
  const name = shorten(worst.name);
  const { lost, inactive, unplaced } = worst.health;
  const peak = `${shorten(worst.fullest.name)} would reach ${formatFill(worst.fullest.percent)}`;
  const limit = `the limit of ${formatNumber(limitPercent)} %`;
  const harm = unplaced > 0 ? 'would find no place for some shards' : 'would overfill a disk';
  const headlineAbout = (which: string) =>
    ({
      lost: `Data is lost if you lose ${which}`,
      inactive: `Your data survives, but PGs stop serving if you lose ${which}`,
      'no fit': `Your data survives the loss of ${which}, but its repair ${harm}`,
      safe: `${hasDoubtfulInput({ notices }) ? 'It seems that you' : 'You'} can lose ${which}: the data stays available, and the repair fits`,
    })[verdict];
  const cause = {
    lost: `${countWithNoun(lost, 'PG')} would be lost`,
    inactive: `${countWithNoun(inactive, 'PG')} would be inactive`,
    'no fit': unplaced > 0 ? `${countWithNoun(unplaced, 'PG')} would stay degraded` : `${peak}, above ${limit}`,
    safe: `${peak}, below ${limit}`,
  }[verdict];
  const next =
    safe.length === 0
      ? `--lose ${name} ${verdict === 'no fit' ? 'says whether a plan makes it fit' : 'has the details'}`
      : `you can lose ${safe.length > MAX_NAMED ? `any one of ${safe.length} others` : anyOf(safe)} without harm`;
  return {
    headline: firstFittingHeadline(headlineAbout(anyOf(alike)), headlineAbout(anyOf(alike, 0))),
    lines: [
      line('where', `the worst is ${name}: ${cause}`),
      ...(verdict === 'safe' ? [] : [line(safe.length === 0 ? 'remedy' : 'result', next)]),
    ],
  };
}
