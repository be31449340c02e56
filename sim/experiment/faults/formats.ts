import { datesLike } from '../../input/dates.ts';
import { hasJson, readAsTable } from '../../input/embedded-json.ts';
import { atLine, InputError, inField } from '../../input/input-error.ts';
import { timesLike } from '../../input/moments.ts';
import { type Row, tableOf } from '../../input/table.ts';
import { msPer, TIME_WORDS } from '../../units.ts';
import type { Failure, FailureReader } from './failure.ts';
import { checkStarts, goesDownAndUp, isDown, isUp, outagesOf, withoutRepeats } from './state-changes.ts';

export const FAILURE_FORMATS = {
  /** A table or JSON objects: one for each outage, or one for each start and each end. */
  csv: (text) => (hasJson(text) ? readAsTable(text, csvTable) : csvTable(text)),
  /** Los Alamos National Laboratory, "Raw operational failure data", LA-UR-05-7318: 21 systems over ten years. */
  lanl,
  /** Google cluster data 2011, `machine_events`: a machine is gone from its REMOVE to its next ADD. */
  'google-machine-events': googleMachineEvents,
} as const satisfies Record<string, FailureReader>;

/** The format of a log, by its first lines. */
export function formatOf(text: string): keyof typeof FAILURE_FORMATS {
  const [line = '', next = ''] = text.split('\n', 2);
  if (hasJson(line)) return 'csv';
  if (line.includes('Prob Started')) return 'lanl';
  // Google's events are numbers; other tables have words under the same title.
  const event = line.split(/[,;\t|]/).findIndex((title) => /\bevent_type\b/.test(title));
  if (event >= 0 && !/[a-z]/i.test(next.split(/[,;\t|]/)[event] ?? '')) return 'google-machine-events';
  return /^\d+,\d+,[012],[^,]*,[\d.]*,[\d.]*\s*$/.test(line) ? 'google-machine-events' : 'csv';
}

const titles = (...lists: readonly string[]) => lists.flatMap((list) => list.split(', '));

/** Accepted titles of each column. */
const COLUMNS = {
  node: titles(
    'node, host, hostname, machine, server, instance, device, system, name',
    'node id, node name, host id, machine id, disk, osd, ceph daemon',
  ),
  osd: titles('osd, ceph daemon'),
  start: titles(
    'start, start time, started, started at, starts at, begin, from, down since, down, failed at',
    'time, timestamp, event time, datetime, date, at, ts',
  ),
  end: titles('end, end time, ended, ended at, ends at, until, to, up, up since, restored at, resolved at, fixed at'),
  event: titles('event, event type, state, status, action, type'),
  duration: ['duration', 'downtime', 'outage'].flatMap((name) => [
    name,
    ...TIME_WORDS.map((unit) => `${name} ${unit}`),
  ]),
  cause: titles('cause, reason, root cause, description, desc, summary, comment, note'),
};

/** Values that mean that there is no end. Programs in Go write the year 1. */
const NO_END = /^(?:-+|n\/?a|null|\\n|none|nan|nat|open|ongoing|0001-01-01T.*)?$/i;

function csvTable(text: string): Failure[] {
  const table = tableOf(text, COLUMNS, { order: ['node', 'start', 'end', 'cause'], rest: 'cause' });
  const missing = (['node', 'start'] as const).find((column) => table?.columns[column] === undefined);
  if (table === undefined || missing !== undefined)
    throw new InputError(`has no column ${missing}; accepted: node, start, end or duration, cause`);
  const { columns, rows, samples, separator, ignored } = table;
  const events = rows.map(({ cell }) => cell('event'));
  // Monitors also list how long a machine was up.
  const hasEnds = columns.end !== undefined || (columns.duration !== undefined && !goesDownAndUp(events));
  if (!hasEnds && !events.some(isUp) && ignored.length > 0)
    throw new InputError(
      `has no column end or duration (found ${ignored.join(', ')}); name one so, and leave it empty where a machine never came back`,
    );
  const ends = samples('end').filter((end) => !NO_END.test(end));
  const times = timesLike([...samples('start'), ...ends], { fromStart: 'ms', separator });
  const endMs = ({ cell }: Row<keyof typeof COLUMNS>, startMs: number) => {
    if (!NO_END.test(cell('end'))) return inField('end', () => times.ms(cell('end')));
    if (!hasEnds || columns.end !== undefined || NO_END.test(cell('duration'))) return null;
    return startMs + inField('duration', () => durationMs(cell('duration'), table.title('duration')));
  };
  const failureIn = (row: Row<keyof typeof COLUMNS>) =>
    atLine(row.line, () => {
      // The host beside an OSD only says where it is.
      const [, osd] = /^(?:osd\.)?(\d+)$/i.exec(row.cell('osd')) ?? [];
      const node = osd === undefined ? row.cell('node') : `osd.${osd}`;
      if (node === '') throw new InputError('node: found nothing; accepted: a name');
      const startMs = inField('start', () => times.ms(row.cell('start')));
      return lasting({ node, startMs, endMs: endMs(row, startMs), cause: row.cell('cause') });
    });
  if (hasEnds || columns.event === undefined) return withoutRepeats(rows.map(failureIn));
  checkStarts(events);
  if (times.assumed !== undefined && samples('start').some((time) => /[.,]/.test(time)))
    throw new InputError('has times without a unit; accepted: dates, Unix times, or whole ms from the start');
  return outagesOf(
    rows.map((row) => ({ ...failureIn(row), isDown: atLine(row.line, () => isDown(row.cell('event'))) })),
  );
}

/** `85 min`, `1h 25m`, `1:25:00`, or a number whose unit the column's title names. */
function durationMs(text: string, title = ''): number {
  const [, hours, minutes, seconds] = /^(\d+):([0-5]\d):([0-5]\d)$/.exec(text) ?? [];
  const parts = hours === undefined ? text : `${hours}h ${minutes}m ${seconds}s`;
  const [titled = ''] = /[a-z]+(?=\W*$)/i.exec(title) ?? [];
  let total = 0;
  const left = parts.replace(/([\d.]+)\s*([a-z]*)/gi, (_all, value: string, unit: string) => {
    total += Number(value) * msPer(unit || titled);
    return '';
  });
  if (left.trim() === '' && total >= 0) return total;
  throw new InputError(`found '${text}'; accepted: a time with its unit, such as 85 min or 1h 25m`);
}

/** The columns of LA-UR-05-7318; each kind of cause has one. */
const LANL = [
  ...['System', 'machine type', 'nodes', 'procstot', 'procsinnode', 'nodenum', 'nodenumz', 'node install', 'node prod'],
  ...['node decom', 'fru type', 'mem', 'cputype', 'memtype', 'num intercon', 'purpose', 'Prob Started', 'Prob Fixed'],
  ...['Down Time', 'Facilities', 'Hardware', 'Human Error', 'Network', 'Undetermined', 'Software', 'Same Event'],
];
const LANL_CAUSES = LANL.slice(LANL.indexOf('Facilities'), LANL.indexOf('Same Event'));

function lanl(text: string): Failure[] {
  const table = tableOf(text, Object.fromEntries(LANL.map((name) => [name, [name]])), { order: LANL });
  const timeMs = datesLike(['12/31/2005']);
  return (table?.rows ?? []).map(({ line, cell }) =>
    atLine(line, () => {
      if (cell('Prob Started') === '')
        throw new InputError(`found no Prob Started; accepted: the ${LANL.length} columns of LA-UR-05-7318`);
      return lasting({
        // Nodes are numbered within their system.
        node: `${cell('System')}/${cell('nodenumz')}`,
        startMs: inField('Prob Started', () => timeMs(cell('Prob Started'))),
        endMs: inField('Prob Fixed', () => timeMs(cell('Prob Fixed'))),
        cause: LANL_CAUSES.flatMap((cause) => cell(cause) || []).join(', '),
      });
    }),
  );
}

const GOOGLE = {
  ...{ time: ['time_us', 'timestamp'], machine: ['machine_id'], event: ['event_type'] },
  ...{ platform: ['platform_id'], cpus: ['cpus'], memory: ['memory'] },
};
const GOOGLE_ORDER = ['time', 'machine', 'event', 'platform', 'cpus', 'memory'] as const;
const ADD = '0';
const REMOVE = '1';
const UPDATE = '2';

function googleMachineEvents(text: string): Failure[] {
  const removed = new Map<string, Failure>();
  const failures: Failure[] = [];
  for (const { line, cell } of tableOf(text, GOOGLE, { order: GOOGLE_ORDER })?.rows ?? []) {
    const [time, node, event] = [cell('time'), cell('machine'), cell('event')];
    if (!/^\d+$/.test(time)) throw new InputError(`time: found '${time}'; accepted: whole µs`, { line });
    if (![ADD, REMOVE, UPDATE].includes(event))
      throw new InputError(`event type: found '${event}'; accepted: 0, 1 or 2`, { line });
    const atMs = Number(time) / 1_000;
    const open = removed.get(node);
    const earlier = open && { earlierMs: [...(open.earlierMs ?? []), open.startMs] };
    if (event === REMOVE) removed.set(node, { node, startMs: atMs, endMs: null, cause: '', ...earlier });
    if (event !== ADD || open === undefined) continue;
    removed.delete(node);
    failures.push({ ...open, endMs: atMs });
  }
  return [...failures, ...removed.values()];
}

function lasting(failure: Failure): Failure {
  if (failure.endMs === null || failure.endMs >= failure.startMs) return failure;
  throw new InputError('found an end before the start; accepted: one after it');
}
