import { extent } from 'simple-statistics';
import { DAY_MS, MINUTE_MS, msPer, TIME_UNIT_NAMES } from '../../base/units.ts';
import { atLine, InputError, inField } from '../../input/input-error.ts';
import { timesLike } from '../../input/moments.ts';
import { naming } from '../../input/notices.ts';
import { type Row, type Table, tableOf } from '../../input/table.ts';
import { inZone, zoneIn, zoneNotices } from '../../input/time-zones.ts';
import type { Notice } from '../../notices/notice.ts';
import { isDiskName } from '../../topology/node-names.ts';
import { withoutNonOutageAlerts } from './alerts.ts';
import { type LoggedFailure, type NoticeHandler, requireEndAfterStart } from './failure.ts';
import { parseMachineNames } from './machine-list.ts';
import {
  areDownAndUpEvents,
  containsDownKeyword,
  isDownEvent,
  isUpEvent,
  pairIntoOutages,
  refuseAmbiguousStartEvents,
  withoutRepeatedAlerts,
} from './state-changes.ts';

const titles = (...lists: readonly string[]) => lists.flatMap((list) => list.split(', '));

/** Accepted titles of each column. */
const COLUMNS = {
  node: titles(
    'node, host, hostname, machine, server, instance, device, system, name',
    'node id, node name, host id, machine id, disk, osd, ceph daemon, drive, serial number',
    'nodes, hosts, machines, servers, node list, affected hosts, affected nodes, server name, monitor, target',
  ),
  osd: titles('osd, ceph daemon, osd id, osds'),
  disk: titles('disk, drive, disk id, device'),
  start: titles(
    'start, start time, time start, started, started at, starts at, begin, from, down since, down, down at, failed at',
    'time, timestamp, event time, datetime, start date, date, at, ts',
    'outage start, failure time, opened, opened at, created, created at, created on',
  ),
  end: titles(
    'end, end time, time end, ended, ended at, ends at, until, to, up, up since, restored at, resolved at, fixed at',
    'up at, recovery time, recovered at, resolved on, end date, outage end, closed at',
  ),
  /** Titles of columns that hold an end time in some files, and yes or no in others. */
  ended: titles('resolved, recovered, restored, closed'),
  startDay: titles('start date, date, day'),
  endDay: titles('end date'),
  event: titles('event, event type, state, status, action, type'),
  duration: ['duration', 'downtime', 'outage'].flatMap((name) => [
    name,
    ...TIME_UNIT_NAMES.map((unit) => `${name} ${unit}`),
  ]),
  cause: titles(
    'cause, reason, root cause, problem, description, desc, summary, comment, note',
    'notes, comments, short description, title, message, details, alert name, alert, issue, failure type',
    'trigger, check, service, alarm, alarm name',
  ),
  /** Titles of the column with the alert's name, in files that have both a name and a description. */
  alert: titles('alert name, alert, problem, trigger, check, service, alarm, alarm name'),
  severity: titles('severity, level, priority'),
};
type Column = keyof typeof COLUMNS;

/** Titles of columns that affect no result, such as ticket number or assignee. Ignoring them needs no notice. */
const IRRELEVANT = /^(?:id|no|number|ticket|user|owner|assignee|ack|acknowledged|actions|.*url|link|fingerprint)$/i;
/** Cell values that mean "no value". Go programs write the year 1 for a missing time, and Slurm writes `Unknown`. */
const NONE = /^(?:[-–—]+|n\/?a|null|\\n|none|nan|nat|open|ongoing|unknown|0001-01-01T.*)?$/i;
const TIME_OF_DAY = /^\d\d?:\d\d(?::\d\d)?(?: ?[ap]m)?$/i;
const TEMPORARY_CAUSE = /\b(?:reboot|restart|upgrade|update|patch|maintenance)/i;
/** The spreadsheet day number of 1 January 2000. Smaller numbers are not taken for dates. */
const MIN_DATE_NUMBER = 36_526;
/** A date with hours and minutes, written without separators, is at least 200001010000. */
const MIN_TIMESTAMP_NUMBER = 2e11;

interface Line {
  readonly row: Row<Column>;
  readonly failure: LoggedFailure;
}

/** Parses a table with one row for each outage, or with separate rows for starts and ends. @throws InputError */
export function parseOutageTable(text: string, warn: NoticeHandler = () => {}): LoggedFailure[] {
  const table = tableOf(text, COLUMNS, { order: ['node', 'start', 'end', 'cause'], rest: 'cause', hasHints: true });
  const missing = (['node', 'start'] as const).find((column) => table?.columns[column] === undefined);
  if (table === undefined || missing !== undefined) {
    const found = table?.ignored.length ? ` (found ${table.ignored.join(', ')})` : '';
    throw new InputError(`has no column ${missing}${found}; accepted: node, start, end or duration, cause`);
  }
  const { columns, samples } = table;
  // Slurm lists changes of the whole cluster among those of its nodes.
  const ofNodes = table.rows.filter(({ cell }) => cell('node') !== '' || !/^Cluster /.test(cell('cause')));
  const reportOf = ({ cell }: Row<Column>) => ({
    cause: [...new Set([cell('alert'), cell('cause')])].filter(Boolean).join(': '),
    severity: cell('severity'),
    state: cell('event'),
  });
  const rows = withoutNonOutageAlerts(ofNodes, reportOf, columns.alert !== undefined, warn);
  if (rows.length === 0 && ofNodes[0] !== undefined)
    throw new InputError(
      `has alerts that are not outages, such as '${reportOf(ofNodes[0]).cause}'; accepted: lines of machines that were down`,
    );
  const end = columns.end === undefined && samples('ended').some((cell) => /\d\d/.test(cell)) ? 'ended' : 'end';
  const ignored = [...table.ignored, (end === 'end' && table.title('ended')) || []].flat();
  const events = rows.map(({ cell }) => cell('event'));
  // A duration does not give an outage's end if rows alternate between down and up, since monitors also list uptimes.
  const hasEnds = columns[end] !== undefined || (columns.duration !== undefined && !areDownAndUpEvents(events));
  if (!hasEnds && !events.some(isUpEvent) && ignored.length > 0)
    throw new InputError(
      `has no column end or duration (found ${ignored.join(', ')}); ` +
        'name one so, and leave it empty where a machine never came back',
    );
  const severity = (rows.length === ofNodes.length && table.title('severity')) || [];
  const unused = ignored.filter((title) => !IRRELEVANT.test(title)).concat(severity);
  warn(naming('columns-unused', unused, {}));
  const clock = timeReaders(table, end);
  const machinesOf = machinesReader(table);
  const lines = rows.flatMap((row) =>
    atLine(row.line, () => {
      const machines = machinesOf(row);
      const startMs = clock.startMs(row);
      const outage = { startMs, endMs: hasEnds ? clock.endMs(row, startMs) : null, cause: row.cell('cause') };
      return machines.map((machine) => ({ row, failure: requireEndAfterStart({ ...machine, ...outage }) }));
    }),
  );
  const spaced = lines.flatMap(({ failure: { node } }) => (/\s\D/.test(node) ? node : []));
  if (clock.isUnitAssumed) refuseDateNumbers(lines);
  warn([...naming('machines-as-one', spaced, {}), ...clockNotices(lines, clock)]);
  if (hasEnds || columns.event === undefined) return wholeOutages(lines, table.title('event') ?? '', warn);
  refuseAmbiguousStartEvents(events);
  if (clock.isUnitAssumed && samples('start').some((time) => /[.,]/.test(time)))
    throw new InputError('has times without a unit; accepted: dates, Unix times, or whole ms from the start');
  return pairIntoOutages(
    lines.map(({ row, failure }) => ({ ...failure, isDown: atLine(row.line, () => isDownEvent(row.cell('event'))) })),
    warn,
  );
}

/**
 * Converts rows that each hold a whole outage. A row's state may show that it is no outage, or contradict its end time.
 */
function wholeOutages(lines: readonly Line[], title: string, warn: NoticeHandler) {
  const all = lines.map(({ row, failure }) => ({ failure, state: row.cell('event') }));
  // If rows in the state "down" have an end, the state describes that period, so rows in the state "up" are uptime.
  const arePeriods = all.some(({ state, failure }) => /^(?:down|offline)/i.test(state) && failure.endMs !== null);
  const kept = all.filter(({ state }) => !arePeriods || !/^(?:up|online|ok)$/i.test(state));
  const odd = kept.flatMap(({ state }) =>
    NONE.test(state) || isUpEvent(state) || containsDownKeyword(state) ? [] : state,
  );
  const unended = kept.flatMap(({ state, failure }) =>
    isUpEvent(state) && failure.endMs === null ? failure.node : [],
  );
  const failures = withoutRepeatedAlerts(kept.map(({ failure }) => failure));
  const passing = failures.flatMap(({ node, endMs, cause }) =>
    endMs === null && TEMPORARY_CAUSE.test(cause) ? node : [],
  );
  warn([
    ...naming('states-as-outages', odd, { title }),
    ...naming('outages-unended', unended, { despite: 'state', title }),
    ...naming('outages-unended', passing, { despite: 'cause' }),
  ]);
  return failures;
}

/**
 * Refuses start times such as 46082.42 or 202405130815, which are dates. Milliseconds since a log began are spread
 * widely, whereas dates lie close together and far from 0.
 */
function refuseDateNumbers(lines: readonly Line[]): void {
  if (lines.length === 0) return;
  const [first, last] = extent(lines.map(({ failure }) => failure.startMs));
  const areClose = last > first ? last < 1.05 * first : !Number.isInteger(first) || first >= MIN_TIMESTAMP_NUMBER;
  if (first >= MIN_DATE_NUMBER && areClose)
    throw new InputError(
      `has times such as ${first}, which may be dates or ms; accepted: dates such as 2024-05-13 08:15, ` +
        'or a unit in the header, as in node,start (ms),end (ms)',
    );
}

/** Notices about signs that the outages' times were misread, such as a missing time zone or hour. */
function clockNotices(lines: readonly Line[], clock: ReturnType<typeof timeReaders>): Notice[] {
  const machines = (isSo: (line: Line) => boolean) => lines.filter(isSo).map(({ failure }) => failure.node);
  const byStart = Map.groupBy(lines, ({ failure }) => failure.startMs);
  const needsHour = ({ row, failure: { startMs, endMs } }: Line) =>
    endMs === startMs || (endMs !== null && byStart.get(startMs)?.[0]?.row !== row);
  const disagrees = ({ row, failure: { startMs, endMs } }: Line) =>
    endMs !== null && Math.abs(endMs - startMs - clock.statedMs(row)) > Math.max(5 * MINUTE_MS, (endMs - startMs) / 2);
  return [
    ...clock.notices,
    ...naming(
      'outages-without-hour',
      machines((line) => clock.lacksHour(line.row) && needsHour(line)),
      {},
    ),
    ...naming('end-against-duration', machines(disagrees), {}),
  ];
}

function machinesReader({ columns, samples, title }: Table<Column>) {
  const cells = new Set(samples('node'));
  return ({ cell }: Row<Column>): Pick<LoggedFailure, 'node' | 'disk'>[] => {
    const namesIn = (column: Column) => (NONE.test(cell(column)) ? [] : parseMachineNames(cell(column), cells));
    // If a row names an OSD, only that OSD failed; the host column merely says where it is.
    const osds = namesIn('osd').flatMap((name) => /^(?:osd[.\-_ ]?)?(\d+)$/i.exec(name)?.[1] ?? []);
    if (osds.length > 0) return osds.map((id) => ({ node: `osd.${id}` }));
    const nodes = parseMachineNames(cell('node'), cells);
    if (nodes.length === 0) throw new InputError('node: found nothing; accepted: a name');
    // A column titled `device` may also name a fan or a network card, so its values must look like disks.
    const isDisk = (name: string) => (/device/i.test(title('disk') ?? '') ? isDiskName(name) : !/^all$/i.test(name));
    if (columns.disk === columns.node) return nodes.map((node) => (isDisk(node) ? { node, disk: node } : { node }));
    const disks = [...namesIn('disk').filter(isDisk), ...namesIn('osd').filter(isDiskName)];
    return nodes.flatMap((node) => (disks.length === 0 ? { node } : disks.map((disk) => ({ node, disk }))));
  };
}

/** Builds the readers of a row's start and end time. Date and time of day may be in separate columns. */
function timeReaders({ columns, rows, separator, title }: Table<Column>, end: Column) {
  const dated = (day: string, time: string) => (TIME_OF_DAY.test(time) ? `${day} ${time}`.trim() : time);
  const titled = (time: Column, day: Column) => zoneIn(title(time)) ?? zoneIn(title(day));
  const startZone = titled('start', 'startDay') ?? titled(end, 'endDay');
  const endZone = titled(end, 'endDay') ?? startZone;
  const startOf = ({ cell }: Row<Column>) => inZone(dated(cell('startDay'), cell('start')), startZone);
  const endOf = ({ cell }: Row<Column>) =>
    inZone(dated(cell('endDay') || cell('startDay'), cell(end) || cell('endDay')), endZone);
  const hint = `${title('start')} ${title('startDay')}`.toLowerCase();
  const example = /(?:dd\Wmm|mm\Wdd)\Wyy/.exec(hint)?.[0].replace('dd', '31').replace('mm', '12').replace('yy', '2005');
  const written = [...rows.map(startOf), ...rows.map(endOf), example ?? ''].filter((time) => !NONE.test(time));
  const times = timesLike(written, { fromStart: 'ms', separator });
  const msIn = (column: Column, time: string) =>
    times.ms(time) * (times.assumed === undefined ? 1 : msPer(unitIn(title(column))) || 1);
  const statedMs = ({ cell }: Row<Column>) => durationMs(cell('duration'), title('duration') ?? '');
  return {
    notices: zoneNotices(written, [startZone, endZone]),
    statedMs,
    lacksHour: (row: Row<Column>) =>
      times.dated && !startOf(row).includes(':') && times.ms(startOf(row)) % DAY_MS === 0,
    isUnitAssumed: times.assumed !== undefined && !msPer(unitIn(title('start'))),
    startMs: (row: Row<Column>) => inField('start', () => msIn('start', startOf(row))),
    endMs(row: Row<Column>, startMs: number): number | null {
      const { cell } = row;
      if (!NONE.test(endOf(row))) {
        const endMs = inField('end', () => msIn(end, endOf(row)));
        return endMs < startMs && TIME_OF_DAY.test(cell(end)) && cell('endDay') === '' ? endMs + DAY_MS : endMs;
      }
      // Monitors list an open outage with its duration so far, which must not be read as its end.
      const isOpen =
        columns[end] !== undefined && (cell(end) !== '' || (cell('event') !== '' && !isUpEvent(cell('event'))));
      if (isOpen || NONE.test(cell('duration'))) return null;
      if (statedMs(row) >= 0) return startMs + statedMs(row);
      throw new InputError(
        `duration: found '${cell('duration')}'; accepted: a time with its unit, such as 85 min or 1h 25m`,
      );
    },
  };
}

/** The unit in a column title: the last word of a title such as `Duration (min)`. */
function unitIn(title = ''): string {
  return /[a-z]+(?=\W*$)/i.exec(title)?.[0].toLowerCase() ?? '';
}

/**
 * Parses a duration such as `85 min`, `1h 25m`, `1:25:00`, `2-01:25:00`, or a number in the unit of the column's title.
 * Returns NaN for other text.
 */
function durationMs(written: string, title: string): number {
  const text = written
    .replace(/^\d+:\d\d$/, (time) => (/h:mm(?!:)/i.test(title) ? `${time}:00` : time))
    .replace(/^(\d+),(?=\d\d?(?!\d))/, '$1.')
    // Zabbix writes a month as `1M`.
    .replace(/^(\d+)M(?= \d+[dhm]\b)/, (_all, months: string) => `${30 * Number(months)}d`);
  const [, days = 0, hours, minutes, seconds] = /^(?:(\d+)(?:-| days?,? ))?(\d+):([0-5]\d):([0-5]\d)$/.exec(text) ?? [];
  const parts = hours === undefined ? text.replaceAll(', ', ' ') : `${days}d ${hours}h ${minutes}m ${seconds}s`;
  let total = 0;
  const left = parts.replace(/([\d.]+)\s*([a-z]*)/gi, (_all, value: string, unit: string) => {
    total += Number(value) * msPer(unit || unitIn(title));
    return '';
  });
  return text !== '' && left.trim() === '' ? total : Number.NaN;
}
