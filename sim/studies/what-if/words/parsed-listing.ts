import { basename } from 'node:path';
import { countWithNoun, formatBytes, formatNumber, shorten } from '../../../../reports/answer/format.ts';
import { firstFittingHeadline } from '../../../../reports/answer/headline.ts';
import { line } from '../../../../reports/answer/lines.ts';
import type { StudyReport } from '../../../../reports/answer/study.ts';
import type { WhatIfQuestion } from '../question.ts';
import type { ParsedListing, WhatIf } from '../result.ts';
import { headlineAndReason } from './headline.ts';
import { describeListedState } from './listed-state.ts';
import { formatFill } from './phrases.ts';

const BRIEF_ROWS = 8;
const MAX_ROWS = 200;

/** Describes a cluster listing as it was parsed. */
export function describeParsedListing(
  result: WhatIf,
  listing: ParsedListing,
  question: WhatIfQuestion,
  command: string,
): StudyReport {
  const { fits, fullest, notices } = result;
  const { disks, summary, isPlayedOut } = listing;
  const end = isPlayedOut && headlineAndReason(result, question);
  const size =
    `${countWithNoun(disks.length, 'disk')} ` +
    `on ${countWithNoun(new Set(disks.map(({ host }) => host)).size, 'host')}`;
  const peak = fits === null ? '' : `; the fullest, ${shorten(fullest.name, 24)}, is at ${formatFill(fullest.percent)}`;
  const bytes = (count: number | null) => (count === null ? '' : formatBytes(count));
  const columns = Object.entries<(disk: ParsedListing['disks'][number]) => string>({
    disk: ({ name }) => shorten(name),
    host: ({ host }) => shorten(host),
    rack: ({ rack }) => shorten(rack),
    zone: ({ zone }) => shorten(zone),
    weight: ({ weight, capacityBytes }) => (capacityBytes === null ? formatNumber(weight) : ''),
    size: ({ capacityBytes }) => bytes(capacityBytes),
    used: ({ usedBytes }) => bytes(usedBytes),
  }).filter(([, cellOf]) => disks.some(cellOf));
  const rows = disks.slice(0, MAX_ROWS).map((disk) => columns.map(([, cellOf]) => cellOf(disk)));
  const needs = disks.some(({ usedBytes }) => usedBytes) ? '' : ', with --stored for the used bytes';
  return {
    subject: `${basename(question.cluster)}: ${size}`,
    question: 'What does the listing say?',
    headline: end?.headline ?? firstFittingHeadline(`The listing has ${size}${peak}`, `The listing has ${size}`),
    lines: [
      ...(end?.lines ?? describeListedState(result)),
      line('result', summary),
      line('remedy', `ask about a change by --lose, --drain, --add, --reweight, --balance or --growth${needs}`),
    ],
    notices,
    table: { head: columns.map(([title]) => title), rows },
    briefRows: rows.slice(0, BRIEF_ROWS),
    command,
  };
}
