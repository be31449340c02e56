import {
  type CauseFinding,
  type CauseReplays,
  type MeasuredHarm,
  type OmissionEffect,
  suspectsAmong,
} from '../../../sim/record/schema.ts';
import { capitalised, formatNumber, formatWhen, labelInSentence, shorten } from '../../answer/format.ts';
import { nameSafeguards } from '../../answer/messages/store.ts';
import type { StudyChart } from '../../answer/study.ts';
import { curvePairSpec, isEmptyPair } from '../../charts/curve-pair.ts';
import { curveOf, plottedMetricLabel } from '../../charts/data/curves.ts';
import { seriesAxis } from '../../charts/data/time-axis.ts';
import { variantColour } from '../../charts/parts/layers.ts';
import {
  areHarmless,
  eventsThatStartMoves,
  figureLabelAndFormat,
  harmedRequestsLabel,
  isOfValues,
  nameFaultsAndPhases,
  nameOmittedFaultsAndPhases,
  tellingFindings,
  wasReplayedAlone,
} from '../../compare/answer.ts';
import { type Html, html } from '../html.ts';
import type { ReportContent } from '../parts.ts';
import { staticChartFigure } from '../study.ts';
import { causeCurveOf, remedyCurvesOf } from './replay-curves.ts';
import {
  labelledCell,
  numericColumnHeadings,
  rowHeading,
  scrollingTable,
  tableCell,
  tableRow,
  textColumnHeadings,
} from './table.ts';

const ROLES: Readonly<Record<OmissionEffect['role'], string>> = {
  cause: 'cause',
  minor: 'a small share',
  harmless: 'not the cause',
  unproven: 'not known',
};

/**
 * The root-cause section: for each harmed figure, a chart of the run with and without the cause, and a table of
 * replays.
 */
export async function causesSection(parts: ReportContent): Promise<Html | null> {
  const replays = parts.comparison.causes;
  if (replays === undefined || replays.entries.length === 0) return null;
  const besideRemedies = remedyCurvesOf(parts).map(({ cause }) => cause?.finding);
  const findings = tellingFindings(replays).map(async (finding) => {
    const table = replayTable(finding, replays, parts);
    if (isOfValues(finding)) return html`${longRunHeading(finding, replays, parts)}${table}`;
    if (besideRemedies.includes(finding))
      return html`<h3>${titleOf(finding)}</h3>
<p>The same run was played again without each fault or phase.</p>${table}`;
    const picture = causePicture(finding, replays, parts);
    return html`${picture && (await staticChartFigure(picture))}${table}`;
  });
  return findings.length === 0 ? null : html`${await Promise.all(findings)}`;
}

function titleOf(finding: CauseFinding): string {
  return `What caused the ${harmedRequestsLabel(finding)}?`;
}

/** A long run's replays have no common time axis to draw. */
function longRunHeading(finding: CauseFinding, { entries }: CauseReplays, { scorecard }: ReportContent): Html {
  const label = labelInSentence(figureLabelAndFormat(finding, scorecard).label);
  const played = finding.atMs === undefined ? 'The moves were' : `The moment ${formatWhen('run', finding.atMs)} was`;
  const kept = eventsThatStartMoves(finding.figure, entries).length > 0 ? ' that does not start them' : '';
  return html`<h3>What caused the miss in ${label}?</h3>
<p>${played} played again without each fault or phase${kept}.</p>`;
}

function causePicture(finding: CauseFinding, replays: CauseReplays, parts: ReportContent): StudyChart | undefined {
  const { limitMs } = finding;
  const { variant, seed } = replays;
  const record = parts.records.find((each) => each.variant.name === variant && each.seed === seed);
  const replay = causeCurveOf(finding, replays);
  if (record === undefined || replay === undefined) return undefined;
  const { subject, curve } = replay;
  const under = parts.scorecard.variants.length > 1 ? ` under ${shorten(variant)}` : '';
  const pair = {
    ...subject,
    real: { name: 'as it ran', colour: variantColour(parts.colourOf(variant)), values: curveOf(record, subject) },
    changed: curve,
    bucketMs: record.buckets.widthMs,
    time: seriesAxis(record),
    limitMs,
  };
  if (isEmptyPair(pair)) return undefined;
  return {
    title: titleOf(finding),
    caption:
      `${capitalised(plottedMetricLabel(subject))}${under}, on seed ${seed}. The same run was played again without ` +
      `each fault or phase.${limitMs === null ? '' : ' The dashed line is your limit.'}`,
    spec: (widthPx) => curvePairSpec(pair, widthPx),
  };
}

function describeRole(effect: OmissionEffect, replays: CauseReplays): string {
  const { role, failure, dependents } = effect;
  if (failure !== undefined) return `${ROLES[role]}: ${shorten(failure, 160)}`;
  if (role === 'cause' && effect.entries.length > 1) return 'the cause is among these';
  if (role === 'harmless' && dependents.length > 0) return 'adds no harm of its own';
  return areHarmless(effect, replays) ? 'harmless' : ROLES[role];
}

function replayTable(finding: CauseFinding, replays: CauseReplays, { scorecard }: ReportContent): Html {
  const { label, format } = figureLabelAndFormat(finding, scorecard);
  const counted = isOfValues(finding) ? [] : [capitalised(harmedRequestsLabel(finding))];
  const row = (played: string, harm: MeasuredHarm | null, verdict = '', isCause = false) =>
    tableRow(
      rowHeading(played, 'text'),
      labelledCell(label, harm === null ? '' : format(harm)),
      counted.map((heading) => labelledCell(heading, harm === null ? '' : formatNumber(harm.harmed, 9))),
      tableCell(verdict, isCause ? 'text bad' : 'text'),
    );
  const suspects = suspectsAmong(replays.entries, finding.lateLoads);
  const victims = replays.entries
    .filter((entry) => !suspects.includes(entry))
    .map(({ path }) =>
      row(`Without ${nameFaultsAndPhases([path], replays)}`, null, 'no clear gain for the other loads'),
    );
  const rows = finding.effects.map((effect) => {
    const isAlone = wasReplayedAlone(effect, finding) && suspects.length > 1;
    return row(
      isAlone
        ? `Only ${nameFaultsAndPhases(effect.entries, replays)}`
        : `Without ${nameOmittedFaultsAndPhases(effect, replays)}`,
      isAlone ? effect.with : effect.without,
      describeRole(effect, replays),
      effect.role === 'cause',
    );
  });
  const safeguards = (replays.safeguards ?? [])
    .filter(({ variant }) => variant === replays.variant && finding.figure === 'availability')
    .map(({ kinds, without, role }) => row(`Without ${nameSafeguards(kinds)}`, without, ROLES[role], role === 'cause'));
  const { withoutAll } = finding;
  const kept = victims.length + eventsThatStartMoves(finding.figure, replays.entries).length;
  return scrollingTable(
    `Replays, ${labelInSentence(label)}`,
    [textColumnHeadings('Run'), numericColumnHeadings(label, ...counted), textColumnHeadings('Verdict')],
    [
      row(`As it ran on seed ${replays.seed}`, finding.real),
      rows,
      safeguards,
      victims,
      withoutAll &&
        replays.entries.length - kept > 1 &&
        row(`Without any ${kept > 0 ? 'other ' : ''}entry`, withoutAll),
    ],
    'tiles replays',
  );
}
