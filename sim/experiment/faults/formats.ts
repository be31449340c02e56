import { datesLike } from '../../input/dates.ts';
import { hasJson, readAsTable } from '../../input/embedded-json.ts';
import { atLine, InputError, inField } from '../../input/input-error.ts';
import { tableOf } from '../../input/table.ts';
import { type FailureLogParser, type LoggedFailure, requireEndAfterStart } from './failure.ts';
import { parseOutageTable } from './outage-table.ts';

export const FAILURE_LOG_PARSERS = {
  /** Reads a table or JSON objects, with one entry for each outage, or one for each start and each end. */
  csv: (text, warn?) =>
    hasJson(text) ? readAsTable(text, (csv) => parseOutageTable(csv, warn)) : parseOutageTable(text, warn),
  /** Los Alamos National Laboratory, "Raw operational failure data", LA-UR-05-7318: 21 systems over ten years. */
  lanl: readLanl,
  /** Google cluster data 2011, `machine_events`: a machine is gone from its REMOVE to its next ADD. */
  'google-machine-events': readGoogleMachineEvents,
} as const satisfies Record<string, FailureLogParser>;

/** Detects the format of a failure log from its first lines. */
export function detectFailureLogFormat(text: string): keyof typeof FAILURE_LOG_PARSERS {
  const [line = '', next = ''] = text.split('\n', 2);
  if (hasJson(line)) return 'csv';
  if (line.includes('Prob Started')) return 'lanl';
  // Google's event types are numbers; other tables have words in a column of the same title.
  const event = line.split(/[,;\t|]/).findIndex((title) => /\bevent_type\b/.test(title));
  if (event >= 0 && !/[a-z]/i.test(next.split(/[,;\t|]/)[event] ?? '')) return 'google-machine-events';
  return /^\d+,\d+,[012],[^,]*,[\d.]*,[\d.]*\s*$/.test(line) ? 'google-machine-events' : 'csv';
}

/** The columns of the Los Alamos failure data (LA-UR-05-7318). Each kind of cause has its own column. */
const LANL = [
  'System',
  'machine type',
  'nodes',
  'procstot',
  'procsinnode',
  'nodenum',
  'nodenumz',
  'node install',
  'node prod',
  'node decom',
  'fru type',
  'mem',
  'cputype',
  'memtype',
  'num intercon',
  'purpose',
  'Prob Started',
  'Prob Fixed',
  'Down Time',
  'Facilities',
  'Hardware',
  'Human Error',
  'Network',
  'Undetermined',
  'Software',
  'Same Event',
];
const LANL_CAUSES = LANL.slice(LANL.indexOf('Facilities'), LANL.indexOf('Same Event'));

function readLanl(text: string): LoggedFailure[] {
  const table = tableOf(text, Object.fromEntries(LANL.map((name) => [name, [name]])), { order: LANL });
  const timeMs = datesLike(['12/31/2005']);
  return (table?.rows ?? []).map(({ line, cell }) =>
    atLine(line, () => {
      if (cell('Prob Started') === '')
        throw new InputError(`found no Prob Started; accepted: the ${LANL.length} columns of LA-UR-05-7318`);
      return requireEndAfterStart({
        // The log numbers nodes within each system, so a name needs both numbers.
        node: `${cell('System')}/${cell('nodenumz')}`,
        startMs: inField('Prob Started', () => timeMs(cell('Prob Started'))),
        endMs: inField('Prob Fixed', () => timeMs(cell('Prob Fixed'))),
        cause: LANL_CAUSES.flatMap((cause) => cell(cause) || []).join(', '),
      });
    }),
  );
}

const GOOGLE = {
  time: ['time_us', 'timestamp'],
  machine: ['machine_id'],
  event: ['event_type'],
  platform: ['platform_id'],
  cpus: ['cpus'],
  memory: ['memory'],
};
const GOOGLE_ORDER = ['time', 'machine', 'event', 'platform', 'cpus', 'memory'] as const;
const ADD = '0';
const REMOVE = '1';
const UPDATE = '2';

function readGoogleMachineEvents(text: string): LoggedFailure[] {
  const removed = new Map<string, LoggedFailure>();
  const failures: LoggedFailure[] = [];
  for (const { line, cell } of tableOf(text, GOOGLE, { order: GOOGLE_ORDER })?.rows ?? []) {
    const time = cell('time');
    const node = cell('machine');
    const event = cell('event');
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
