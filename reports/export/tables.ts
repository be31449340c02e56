import { join } from 'node:path';
import { requireReplaceable, writeAtomically } from '../../sim/base/files.ts';
import { NODE_STATES, type RunRecord } from '../../sim/record/schema.ts';
import { qualifiedFigureLabel } from '../compare/statistics/evenness.ts';
import { viewOf } from '../run/view.ts';
import { csvOf } from './csv.ts';

export type Cell = string | number | null;

/** The definition of one exported table. Each row of its file begins with the variant and the seed. */
export interface ExportTable {
  readonly name: string;
  /** A description of what one row represents, which is printed in the list of exported files. */
  readonly row: string;
  readonly columns: readonly string[];
  /** What the table's moments count from in a long run; absent if it has none. */
  readonly clock?: 'run' | 'window';
  /**
   * The table's rows for one record, with cells in the order of `columns`. Times are virtual ms, and sizes are bytes.
   */
  rows(record: RunRecord): Iterable<readonly Cell[]>;
  /** The number of rows that are missing because the record limits the length of its lists. */
  omitted?(record: RunRecord): number;
}

/** The tables that `export` writes. A time series has one row for each time bucket. */
export const TABLES: readonly ExportTable[] = [
  {
    name: 'trials',
    row: 'a run',
    columns: ['scenario', 'digest', 'run_state', 'events', 'fingerprint', 'command'],
    rows: ({ scenario, runState, events, fingerprint, command }) => [
      [scenario.name, scenario.digest, runState, events, fingerprint, command],
    ],
  },
  {
    name: 'figures',
    row: 'a figure of the scorecard',
    columns: ['figure', 'label', 'unit', 'better', 'value', 'at_least', 'why'],
    rows: (record) =>
      Object.entries(record.figures).map(([name, { unit, better, value, atLeast, why }]) => [
        name,
        qualifiedFigureLabel(record, name),
        unit,
        better,
        value,
        atLeast === true ? 1 : 0,
        why ?? null,
      ]),
  },
  {
    name: 'operations',
    clock: 'window',
    row: 'an operation in a time bucket',
    columns: ['at_ms', 'op', 'requests', 'failed', 'unknown', 'p50_ms', 'p99_ms', 'max_ms'],
    rows: ({ operations, buckets }) =>
      operations.flatMap(({ op, series }) =>
        series.requests.map((requests, i) => [
          i * buckets.widthMs,
          op,
          requests,
          series.failed[i] ?? null,
          series.unknown[i] ?? null,
          series.p50Ms[i] ?? null,
          series.p99Ms[i] ?? null,
          series.maxMs[i] ?? null,
        ]),
      ),
  },
  {
    name: 'latencies',
    row: 'a quantile of an operation’s latency, after warm-up; of a long run, in its worst window',
    columns: ['op', 'quantile', 'latency_ms'],
    rows: ({ operations }) =>
      operations.flatMap(({ op, latency }) => latency.percentiles.map(([quantile, ms]) => [op, quantile, ms])),
  },
  {
    name: 'nodes',
    clock: 'window',
    row: 'a node in a time bucket',
    columns: [
      'at_ms',
      'node',
      'role',
      'zone',
      'rack',
      'weight',
      'state',
      'requests',
      'errors',
      'bytes',
      'utilisation',
      'queue_mean',
      'queue_max',
      'stored_bytes',
    ],
    rows: function* ({ nodes, buckets }) {
      for (const { id, role, zone, rack, weight, series } of nodes)
        for (const [i, requests] of series.requests.entries())
          yield [
            i * buckets.widthMs,
            id,
            role,
            zone,
            rack,
            weight,
            NODE_STATES[series.state[i] ?? -1] ?? null,
            requests,
            series.errors[i] ?? null,
            series.bytes[i] ?? null,
            series.utilisation[i] ?? null,
            series.queueMean[i] ?? null,
            series.queueMax[i] ?? null,
            series.storedBytes[i] ?? null,
          ];
    },
  },
  {
    name: 'imbalance',
    clock: 'window',
    row: 'a time bucket',
    columns: ['at_ms', 'peak_to_mean', 'cov', 'jain', 'gini', 'random_peak_to_mean', 'stored_peak_to_mean'],
    rows: ({ imbalance, buckets }) =>
      imbalance.peakToMean.map((peak, i) => [
        i * buckets.widthMs,
        peak,
        imbalance.cov[i] ?? null,
        imbalance.jain[i] ?? null,
        imbalance.gini[i] ?? null,
        imbalance.random[i] ?? null,
        imbalance.storedPeakToMean[i] ?? null,
      ]),
  },
  {
    name: 'durability',
    row: 'a time bucket',
    columns: ['at_ms', 'under_replicated', 'unavailable', 'lost'],
    // A long run simulates only a short window in full, whose redundancy is artificial. The table `course` has the real
    // values.
    rows: (record) =>
      (viewOf(record).measured.isWhole ? record.durability.underReplicated : []).map((under, i) => [
        i * record.buckets.widthMs,
        under,
        record.durability.unavailable[i] ?? null,
        record.durability.lost[i] ?? null,
      ]),
  },
  {
    name: 'phases',
    clock: 'window',
    row: 'a phase before, during or after a fault',
    columns: [
      'phase',
      'from_ms',
      'to_ms',
      'requests',
      'ok',
      'failed',
      'unknown',
      'goodput_per_s',
      'p50_ms',
      'p99_ms',
      'max_ms',
      'peak_to_mean',
    ],
    rows: ({ phases }) =>
      phases.map((phase) => [
        phase.name,
        phase.startMs,
        phase.endMs,
        phase.requests,
        phase.ok,
        phase.failed,
        phase.unknown,
        phase.goodputPerS,
        phase.p50Ms,
        phase.p99Ms,
        phase.maxMs,
        phase.peakToMean,
      ]),
  },
  {
    name: 'faults',
    clock: 'run',
    row: 'a fault',
    columns: ['from_ms', 'to_ms', 'kind', 'targets', 'line', 'effects'],
    rows: (record) =>
      viewOf(record).script.map(({ startMs, endMs, kind, targets, line, effects }) =>
        // A long run has a row for each start and each end.
        effects === undefined
          ? [startMs, null, null, null, line, null]
          : [startMs, endMs, kind, targets.join(' '), line, effects],
      ),
  },
  {
    name: 'hotspots',
    clock: 'window',
    row: 'an episode in which a node, partition or key was hot',
    columns: ['from_ms', 'to_ms', 'subject', 'id', 'peak_factor', 'mean_factor', 'keys', 'ended', 'cause', 'harm'],
    rows: ({ hotspots }) =>
      hotspots.map(({ startMs, endMs, subject, id, peakFactor, meanFactor, keys, ended, cause, harm }) => [
        startMs,
        endMs,
        subject,
        id,
        peakFactor,
        meanFactor,
        keys.map(({ key, share }) => `${key} ${share}`).join('; '),
        ended,
        cause?.kind ?? null,
        harm?.share ?? null,
      ]),
  },
  {
    name: 'moves',
    clock: 'run',
    row: 'a move or repair of a partition',
    columns: [
      'from_ms',
      'to_ms',
      'cause',
      'partition',
      'sender',
      'receiver',
      'bytes',
      'blocks',
      'outcome',
      'why',
      'stored_peak_to_mean_before',
      'stored_peak_to_mean_after',
    ],
    omitted: (record) => viewOf(record).moves.omitted,
    rows: moveRows,
  },
  {
    name: 'flows',
    row: 'all that one node sent another for one cause',
    columns: ['cause', 'sender', 'receiver', 'bytes'],
    rows: ({ ledger }) => ledger.flows.map(({ cause, from, to, bytes }) => [cause, from, to, bytes]),
  },
  {
    name: 'requests',
    clock: 'window',
    row: 'a step of a request that was followed',
    columns: [
      'at_ms',
      'op',
      'key',
      'status',
      'latency_ms',
      'step',
      'for_step',
      'node',
      'what',
      'from_ms',
      'to_ms',
      'outcome',
    ],
    rows: ({ requests }) =>
      (requests?.entries ?? []).flatMap(({ atMs, op, key, status, latencyMs, spans }) =>
        spans.map(({ parent, node, what, fromMs, toMs, outcome }, i) => [
          atMs,
          op,
          key,
          status,
          latencyMs,
          i,
          parent,
          node,
          what,
          fromMs,
          toMs,
          outcome,
        ]),
      ),
  },
  {
    name: 'decisions',
    clock: 'run',
    row: 'a decision, or an answer to an operator',
    columns: ['at_ms', 'by', 'subject', 'chose', 'why', 'rejected'],
    rows: ({ decisions }) =>
      decisions.entries.map(({ atMs, by, subject, chose, why, rejected }) => [
        atMs,
        by,
        subject,
        chose,
        why,
        rejected.map((other) => `${other.option}: ${other.why}`).join('; '),
      ]),
  },
  {
    name: 'epochs',
    row: 'a version of the cluster map',
    columns: ['at_ms', 'epoch', 'why'],
    rows: ({ epochs }) => epochs.map(({ atMs, epoch, why }) => [atMs, epoch, why]),
  },
  {
    name: 'checks',
    row: 'a check',
    columns: ['check', 'kind', 'verdict', 'evaluated', 'statement', 'detail'],
    rows: ({ checks }) =>
      checks.map(({ id, kind, verdict, evaluated, statement, detail }) => [
        id,
        kind,
        verdict,
        evaluated,
        statement,
        detail,
      ]),
  },
  {
    name: 'course',
    clock: 'run',
    row: 'a moment of a long run',
    columns: ['at_ms', 'left_bytes', 'under_replicated'],
    rows: (record) =>
      viewOf(record).moves.course.map(({ atMs, leftBytes, underReplicated }) => [atMs, leftBytes, underReplicated]),
  },
  {
    name: 'fills',
    row: 'a disk of a long run, with the share of it in use',
    columns: ['node', 'name', 'host', 'before', 'after'],
    rows: (record) =>
      viewOf(record).fill.disks.map(({ id, name, host, before, after }) => [id, name, host, before, after]),
  },
  {
    name: 'clocks',
    row: 'a table of a long run, with the clock of its times',
    columns: ['table', 'clock', 'zero_at_ms'],
    rows: (record) => {
      const { isWhole, atMs } = viewOf(record).measured;
      return TABLES.flatMap(({ name, clock }) =>
        clock && !isWhole ? [[name, clock, clock === 'window' ? atMs : 0]] : [],
      );
    },
  },
];

function moveRows(record: RunRecord): Cell[][] {
  const { moves, fill } = viewOf(record);
  const names = new Map(fill.disks.map(({ id, name }) => [id, name]));
  return moves.transfers.map((move) => [
    move.startMs,
    move.endMs,
    move.cause,
    move.partition,
    names.get(move.from) ?? move.from,
    names.get(move.to) ?? move.to,
    move.bytes,
    move.blocks ?? null,
    move.outcome === 'unfinished' ? 'cancelled' : move.outcome,
    move.why ?? null,
    move.helped?.before ?? null,
    move.helped?.after ?? null,
  ]);
}

export const EXPORT_FORMATS = ['csv', 'json'] as const;
export type ExportFormat = (typeof EXPORT_FORMATS)[number];

/** Writes each table into a file of its own, holding the rows of only one record in memory. */
export async function writeTables(records: readonly RunRecord[], folder: string, format: ExportFormat) {
  const fileOf = ({ name }: ExportTable) => join(folder, `${name}.${format}`);
  for (const table of TABLES) requireReplaceable(fileOf(table), 'table');
  const written = [];
  for (const table of TABLES) {
    const file = fileOf(table);
    const omitted = records.reduce((sum, record) => sum + (table.omitted?.(record) ?? 0), 0);
    const clock =
      table.clock && records.some((record) => viewOf(record).model) ? `, on the ${table.clock}’s clock` : '';
    written.push({ file, omitted, row: `${table.row}${clock}`, rows: await writeTable(table, records, file, format) });
  }
  return written;
}

async function writeTable(table: ExportTable, records: readonly RunRecord[], path: string, format: ExportFormat) {
  const columns = ['variant', 'seed', ...table.columns];
  let count = 0;
  function* text(): Iterable<string> {
    yield format === 'csv' ? csvOf([columns]) : '[';
    for (const record of records) {
      const rows = [...table.rows(record)].map((cells): Cell[] => [record.variant.name, record.seed, ...cells]);
      if (rows.length === 0) continue;
      yield format === 'csv' ? `\n${csvOf(rows)}` : `${count > 0 ? ',' : ''}\n${jsonOf(rows, columns)}`;
      count += rows.length;
    }
    yield format === 'csv' ? '\n' : '\n]\n';
  }
  await writeAtomically(path, text());
  return count;
}

function jsonOf(rows: readonly (readonly Cell[])[], columns: readonly string[]): string {
  return rows
    .map((cells) => JSON.stringify(Object.fromEntries(columns.map((column, i) => [column, cells[i] ?? null]))))
    .join(',\n');
}
