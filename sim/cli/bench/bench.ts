import { spawnSync } from 'node:child_process';
import Table from 'cli-table3';
import { sum } from 'simple-statistics';
import { type BalancerBenchRow, runBalancerBench } from '../../algorithms/balancers/balancer.bench.ts';
import { balancers } from '../../algorithms/balancers/registry.ts';
import { type PlacementBenchRow, runPlacementBench } from '../../algorithms/placements/placement.bench.ts';
import { CHANGES, type RebalancerBenchRow, runRebalancerBench } from '../../algorithms/rebalancers/rebalancer.bench.ts';
import { arrivals, type RivalBenchRow, runRivalBench } from '../../algorithms/rivals.bench.ts';
import { didYouMean } from '../../base/names.ts';
import {
  type FullStackFigures,
  fullStack,
  HUGE,
  LARGE,
  type MemoryFigure,
  memory,
  SMALL,
  writes,
} from '../../experiment/full-stack.bench.ts';
import { runLongRunBench } from '../../experiment/long-run.bench.ts';
import { loadNativeChecksum } from '../../live/serve/native-checksum.ts';
import { largeGet } from '../../live/serve/serve.bench.ts';
import { againstCpp, type HoldFigures, hold, mm1, p2c } from '../../simulator/kernel/kernel.bench.ts';
import { runStripeBench } from '../../store/stripes/stripe.bench.ts';
import { runBackendsBench } from '../../studies/backends/backends.bench.ts';
import { runCausesBench } from '../../studies/causes/causes.bench.ts';
import { runWhatIfBench } from '../../studies/what-if/what-if.bench.ts';
import { type LargeLogFigures, largeLogs } from '../../traffic/trace/read-trace.bench.ts';
import { runLiveBench } from './live.bench.ts';
import { largeClusterQuestions, programQuestions, realSizeQuestions, timeQuestions } from './questions.bench.ts';
import { runUnchangedBench } from './unchanged.bench.ts';

/** `npm run bench -- [group…]`: runs benchmark groups by name, the usual ones if none is named. */

interface BenchmarkGroup {
  readonly name: string;
  readonly about: string;
  /** Runs only when named: it takes very long, or prints JSON for comparison with other simulators. */
  readonly alone: boolean;
  /** Needs a process of its own, with these options of Node. */
  readonly nodeOptions?: readonly string[];
  run(): string | Promise<string>;
}

/** A run makes much short-lived garbage: a nursery that is large from the start is what trials should have, too. */
const NURSERY = ['--min-semi-space-size=16', '--max-semi-space-size=64'];

const GROUPS: readonly BenchmarkGroup[] = [
  { name: 'hold', about: 'event queue against a binary heap of objects', alone: false, run: () => holdTable(hold()) },
  {
    name: 'picks',
    about: 'time and allocation of a balancer per pick, among three replicas and among all backends, against random',
    alone: false,
    nodeOptions: [...NURSERY, '--expose-gc'],
    run: async () => picksTable(await runBalancerBench(undefined, undefined, progressBySize())),
  },
  {
    name: 'placements',
    about: 'time of a placement per lookup of three replicas, against weighted-rendezvous',
    alone: false,
    nodeOptions: ['--expose-gc'],
    run: async () => placementsTable(await runPlacementBench(25)),
  },
  {
    name: 'rebalancers',
    about: 'processor time of one plan for 1,000 disks, 5 PB and 32,768 partitions',
    alone: false,
    run: () => rebalancersTable(runRebalancerBench()),
  },
  {
    name: 'rivals',
    about: `finding the owner of a key: ours against packages from npm that do the same. Fresh keys; keys that come again, as new
  texts; and the same again where the caller kept the text, or the request with its hash as a gateway does`,
    alone: false,
    nodeOptions: ['--expose-gc'],
    run: () => rivalsTable(runRivalBench()),
  },
  {
    name: 'codes',
    about: 'erasure coding of 1 MiB blocks at 8+3 on one core, with the checksum that serve uses',
    alone: false,
    nodeOptions: NURSERY,
    run: async () => {
      await loadNativeChecksum();
      return runStripeBench()
        .map(([task, rate]) => `${task}: ${rate.toFixed(0)} MB/s`)
        .join('\n');
    },
  },
  {
    name: 'full-stack',
    about: 'simulated requests a second: 95 % get, 5 % put, recorder and checks on',
    alone: false,
    nodeOptions: NURSERY,
    run: async () => fullStackTable([await fullStack(SMALL, 60_000, 7), await fullStack(LARGE, 60_000, 5)]),
  },
  {
    name: 'real-size',
    about: 'three long runs, timed like the questions; then one on 1,000 disks and 5 PB, with 20,000 gets a second',
    alone: true,
    nodeOptions: NURSERY,
    run: async () => `${await questionsTable(realSizeQuestions)}\n${await runLongRunBench()}`,
  },
  {
    name: 'large-clusters',
    about: 'a long run on 1,000 disks and an ordinary run on 500, timed like the questions',
    alone: true,
    run: () => questionsTable(largeClusterQuestions),
  },
  {
    name: 'unchanged',
    about: 'a run on a long log, and the gate with a custom balancer: with an empty cache, and again',
    alone: true,
    run: runUnchangedBench,
  },
  {
    name: 'programs',
    about: 'web-day with a Python balancer and with its twin, timed like the questions',
    alone: true,
    run: () => questionsTable(programQuestions),
  },
  { name: 'backends', about: 'compare backends on a day of 2 million requests', alone: true, run: runBackendsBench },
  { name: 'causes', about: 'drawn scenarios whose harmful entry replays find', alone: true, run: runCausesBench },
  { name: 'what-if', about: 'processor time of a drain and of a plan on 876 disks', alone: true, run: runWhatIfBench },
  {
    name: 'memory',
    about: 'retained memory over a long run, 12 data nodes',
    alone: true,
    nodeOptions: [...NURSERY, '--expose-gc'],
    run: async () => memoryTable(await memory(SMALL, [1, 2e6, 4e6, 6e6, 8e6])),
  },
  {
    name: 'writes',
    about: 'processor time of a put, and of filling the store, 12 data nodes',
    alone: false,
    nodeOptions: NURSERY,
    run: async () => {
      const { microsecondsPerPut, fillSeconds } = await writes(100_000, 3);
      return `${microsecondsPerPut.toFixed(0)} µs a put; ${fillSeconds.toFixed(1)} s to fill 100,000 keys`;
    },
  },
  scaleGroup('scale', 100_000, 500_000, 5),
  // Memory rises and falls over millions of requests, so it takes a row for each.
  scaleGroup('scale-full', 1_000_000, 12_000_000, 12),
  {
    name: 'traces',
    about: 'processor time and peak memory to read, describe and profile a day of web logs',
    alone: false,
    run: async () => tracesTable(await largeLogs()),
  },
  {
    name: 'large-get',
    about: 'a get of 1 GiB from serve; in turns with the checkout that EVENKEEL_AGAINST names',
    alone: true,
    run: () => largeGet(process.env['EVENKEEL_AGAINST']),
  },
  {
    name: 'questions',
    about: "processor time of the manual's table of questions; in turns with the checkout that EVENKEEL_AGAINST names",
    alone: true,
    run: () => questionsTable(),
  },
  {
    name: 'live',
    about: 'the winners and errors of the simulation against real processes; takes about 45 minutes of idle cores',
    alone: true,
    run: runLiveBench,
  },
  cppGroup('mm1', 1),
  cppGroup('p2c', 1_000),
  { name: 'mm1', about: 'M/M/1 at load 0.9, a million customers', alone: true, run: () => JSON.stringify(mm1()) },
  { name: 'p2c', about: 'two choices among 1,000 queues at load 0.9', alone: true, run: () => JSON.stringify(p2c()) },
];

const BAD_USAGE = 2;

function cppGroup(model: string, queues: number): BenchmarkGroup {
  return {
    name: `${model}-cpp`,
    about: `${model} against a plain C++ kernel; needs a C++ compiler`,
    alone: true,
    nodeOptions: ['--max-semi-space-size=16'],
    run: () => `${model}: ${againstCpp(queues).toFixed(2)} times the speed of C++`,
  };
}

function scaleGroup(name: string, keys: number, requests: number, rows: number): BenchmarkGroup {
  const marks = [1, ...Array.from({ length: rows }, (_, i) => (requests * (i + 1)) / rows)];
  const showProgress = (figure: MemoryFigure) =>
    process.stderr.write(
      `  ${figure.requests} of ${requests} requests: ${figure.seconds.toFixed(0)} s, ${(figure.retainedBytes / 1e6).toFixed(0)} MB\n`,
    );
  return {
    name,
    about: `time and memory with 1,000 data nodes, ${keys} keys and ${requests} requests`,
    alone: true,
    nodeOptions: [...NURSERY, '--expose-gc', '--max-old-space-size=8192'],
    run: async () => {
      process.stderr.write(`  filling ${keys} keys\n`);
      return memoryTable(await memory({ ...HUGE, keys }, marks, showProgress));
    },
  };
}

function holdTable(figures: readonly HoldFigures[]): string {
  const table = new Table({
    head: ['pending', 'delays', 'kernel ns/hold', 'heap ns/hold', 'times faster'],
    colAligns: ['right', 'left', 'right', 'right', 'right'],
    style: { head: [], border: [] },
  });
  for (const { pending, delays, kernelNs, heapNs, ratio } of figures) {
    table.push([pending, delays, kernelNs.toFixed(0), heapNs.toFixed(0), ratio.toFixed(2)]);
  }
  return table.toString();
}

/** Reports progress after each table size, since the result takes minutes. */
function progressBySize(): (row: BalancerBenchRow) => void {
  const startMs = performance.now();
  let measured = 0;
  return ({ backends }) => {
    measured++;
    if (measured % balancers.size !== 0) return;
    const seconds = ((performance.now() - startMs) / 1_000).toFixed(0);
    process.stderr.write(`  ${backends} backends: ${balancers.size} balancers measured, after ${seconds} s\n`);
  };
}

function picksTable(rows: readonly BalancerBenchRow[]): string {
  const head = ['balancer', 'backends', 'ns, of 3', 'times random', 'ns, of all', 'times random', 'bytes a pick'];
  const table = tableOf([...head, 'build ms', 'resize ms', 'kB'], 1);
  for (const row of rows) {
    const random = rows.find(({ balancer, backends }) => balancer === 'random' && backends === row.backends);
    table.push([
      row.balancer,
      row.backends,
      row.nsPerPickOfFew.toFixed(0),
      ratio(row.nsPerPickOfFew, random?.nsPerPickOfFew),
      row.nsPerPickOfAll.toFixed(0),
      ratio(row.nsPerPickOfAll, random?.nsPerPickOfAll),
      row.bytesPerPick?.toFixed(0) ?? '',
      row.buildMs.toFixed(2),
      row.resizeMs.toFixed(2),
      kilobytes(row.bytes),
    ]);
  }
  return table.toString();
}

function placementsTable(rows: readonly PlacementBenchRow[]): string {
  const head = ['placement', 'nodes', 'zones', 'ns/look-up', 'times rendezvous', 'ns/owner', 'build ms', 'kB'];
  const table = tableOf(head, 1);
  for (const { placement, nodes, zones, nsPerLookup, nsPerOwner, buildMs, bytes } of rows) {
    const rendezvous = rows.find(
      (row) => row.placement === 'weighted-rendezvous' && row.nodes === nodes && row.zones === zones,
    );
    const times = ratio(nsPerLookup, rendezvous?.nsPerLookup);
    const costs = [nsPerLookup.toFixed(0), times, nsPerOwner.toFixed(0), buildMs.toFixed(2), kilobytes(bytes)];
    table.push([placement, nodes, zones, ...costs]);
  }
  return table.toString();
}

function rebalancersTable(rows: readonly RebalancerBenchRow[]): string {
  const table = tableOf(
    ['rebalancer', ...CHANGES.flatMap(({ event, zones }) => [`${event}, zones: ${zones}, ms`, 'moves'])],
    1,
  );
  for (const { rebalancer, plans } of rows)
    table.push([rebalancer, ...plans.flatMap((plan) => (plan ? [plan.ms.toFixed(0), plan.moves] : ['too slow', '']))]);
  return table.toString();
}

function rivalsTable(rows: readonly RivalBenchRow[]): string {
  const table = tableOf(
    ['who', 'nodes', ...arrivals.flatMap((arrival) => [`ns, ${arrival}`, 'times ours']), 'build ms', 'join ms', 'kB'],
    1,
  );
  for (const { name, nodes, nsPerKey, timesOurs, buildMs, growMs, bytes } of rows) {
    const keys = arrivals.flatMap((arrival) => [nsPerKey[arrival].toFixed(0), timesOurs[arrival].toFixed(2)]);
    table.push([name, nodes, ...keys, buildMs.toFixed(2), growMs.toFixed(2), kilobytes(bytes)]);
  }
  return table.toString();
}

/** Heap differences are noisy, so a negative one counts as none. */
function kilobytes(bytes: number | undefined): string {
  return bytes === undefined ? '' : (Math.max(0, bytes) / 1e3).toFixed(0);
}

function fullStackTable(rows: readonly FullStackFigures[]): string {
  const table = tableOf(
    ['data nodes', 'keys', 'events/request', 'requests/s, best', 'median', 'unobserved, median', 'recorder and checks'],
    0,
  );
  for (const { cluster, eventsPerRequest, best, median, bareMedian, observers } of rows) {
    table.push([
      cluster.dataNodes,
      cluster.keys,
      eventsPerRequest.toFixed(1),
      best.toFixed(0),
      median.toFixed(0),
      bareMedian.toFixed(0),
      `+${(100 * observers).toFixed(0)} % time`,
    ]);
  }
  return table.toString();
}

function memoryTable(rows: readonly MemoryFigure[]): string {
  const table = tableOf(
    ['requests', 'processor s', 'retained MB', 'of it in buffers', 'MB per million more', 'times the first'],
    0,
  );
  for (const { requests, seconds, retainedBytes, bufferBytes, bytesPerMillion } of rows) {
    const more = bytesPerMillion === null ? '' : (bytesPerMillion / 1e6).toFixed(1);
    table.push([
      requests,
      seconds.toFixed(0),
      (retainedBytes / 1e6).toFixed(1),
      (bufferBytes / 1e6).toFixed(1),
      more,
      ratio(retainedBytes, rows[0]?.retainedBytes),
    ]);
  }
  return table.toString();
}

function tracesTable(rows: readonly LargeLogFigures[]): string {
  const head = [
    'requests',
    'keys',
    'MB',
    'read s',
    'requests/s',
    'describe s',
    'profile s',
    'key map ×',
    'times the first',
    'peak MiB',
  ];
  const table = tableOf(head, 0);
  const secondsOf = (row: LargeLogFigures) => row.readSeconds + row.describeSeconds + row.profileSeconds;
  for (const row of rows) {
    table.push([
      row.requests,
      row.keys,
      (row.bytes / 1e6).toFixed(0),
      row.readSeconds.toFixed(1),
      (row.requests / row.readSeconds).toFixed(0),
      row.describeSeconds.toFixed(1),
      row.profileSeconds.toFixed(1),
      row.keyMapRatio.toFixed(2),
      ratio(secondsOf(row), rows[0] && secondsOf(rows[0])),
      (row.peakBytes / (1024 * 1024)).toFixed(0),
    ]);
  }
  return table.toString();
}

async function questionsTable(questionsOf?: typeof realSizeQuestions): Promise<string> {
  const against = process.env['EVENKEEL_AGAINST'];
  const rows = await timeQuestions(against, questionsOf);
  const paired = rows.filter(([, , theirs]) => against === undefined || theirs !== undefined);
  const total = (column: 1 | 2) => sum(paired.map((row) => row[column] ?? 0));
  const table = tableOf(['question', 'processor s', ...(against ? ['other checkout', 'ratio'] : [])], 1);
  for (const [question, ours, theirs] of [...rows, [against ? 'sum of pairs' : 'sum', total(1), total(2)] as const])
    table.push([question, ours.toFixed(1), ...(against ? [theirs?.toFixed(1), ratio(ours, theirs)] : [])]);
  return table.toString();
}

/** The first `texts` columns hold text, the others numbers. */
function tableOf(head: string[], texts: number): Table.Table {
  const colAligns = head.map((_, column) => (column < texts ? ('left' as const) : ('right' as const)));
  return new Table({ head, colAligns, style: { head: [], border: [] } });
}

function ratio(value: number, reference: number | undefined): string {
  return reference === undefined ? '' : (value / reference).toFixed(2);
}

function find(name: string): BenchmarkGroup | undefined {
  return GROUPS.find((group) => group.name === name);
}

function unknown(name: string): string {
  const list = GROUPS.map((group) => `  ${group.name.padEnd(16)}${group.about}`).join('\n');
  return `unknown benchmark group "${name}"${didYouMean(
    name,
    GROUPS.map((group) => group.name),
  )}\n${list}\n`;
}

async function main(names: readonly string[]): Promise<void> {
  const strange = names.find((name) => find(name) === undefined);
  if (strange !== undefined) {
    process.stderr.write(unknown(strange));
    process.exitCode = BAD_USAGE;
    return;
  }
  const chosen = GROUPS.filter((group) => (names.length === 0 ? !group.alone : names.includes(group.name)));
  for (const group of chosen) {
    if (needsOwnProcess(group)) {
      runApart(group);
      continue;
    }
    if (!group.alone) process.stdout.write(`${group.name}: ${group.about}\n`);
    process.stdout.write(`${await group.run()}\n`);
  }
}

function needsOwnProcess({ nodeOptions = [] }: BenchmarkGroup): boolean {
  return nodeOptions.some((option) => !process.execArgv.includes(option));
}

/** The same command for one group, under the options that it needs. */
function runApart({ name, nodeOptions = [] }: BenchmarkGroup): void {
  const script = process.argv[1];
  if (script === undefined) throw new Error('bench: this script has no file');
  const options = [...process.execArgv, ...nodeOptions];
  const { status } = spawnSync(process.execPath, [...options, script, name], { stdio: 'inherit' });
  if (status !== 0) process.exitCode = status ?? 1;
}

await main(process.argv.slice(2));
