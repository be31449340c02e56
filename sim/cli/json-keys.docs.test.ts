import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { mockLog } from '../studies/backends/testdata/mock-log.ts';
import { SMALL } from '../studies/what-if/testdata/clusters.ts';
import { cassandraRing, garageLayout, UNEQUAL_RING } from '../studies/what-if/testdata/listings.ts';
import { evenkeel } from '../testdata/command-line.ts';
import { folderForFile } from '../testdata/folders.ts';
import { hasPath, valuesAt } from '../testdata/json-path.ts';
import { keyTablesOf, pagesIn, readPage } from '../testdata/manual.ts';

/** Each key in the manual's tables of `--json` occurs in real output, at the place that the table describes. */

const folder = folderForFile();

function file(name: string, content: string | object): string {
  writeFileSync(join(folder, name), typeof content === 'string' ? content : JSON.stringify(content));
  return join(folder, name);
}

const small = {
  duration: '3s',
  warmup: 0,
  fill: 'bulk',
  seeds: 1,
  cluster: { data: { count: 3 }, partitions: 8 },
  traffic: { rate: 30, keys: { count: 20 }, sizes: '4KiB', mix: { get: 1 } },
};

/**
 * Every 40th delay outlasts the deadline, so there are causes and a remedy. The search runs out of replays before it
 * has narrowed its groups of suspects down.
 */
const delayed = file('delayed.json', {
  ...small,
  cluster: { ...small.cluster, settings: { client: { deadlineMs: 150 } } },
  faults: Array.from({ length: 120 }, (_, at) => ({
    kind: 'delay',
    target: 'gateway-*',
    at: `${20 * at}ms`,
    ...(at % 40 === 0 ? { byMs: 200, duration: '600ms' } : { byMs: 1, duration: '1ms' }),
  })),
  checks: { idleFaults: true },
  slowAbove: '4s',
  slo: { harmedRequests: 0 },
});

const long = file('long.json', {
  duration: '2h',
  seeds: 1,
  cluster: { data: { count: 5, disk: { capacity: '100GiB' } }, zones: 1, partitions: 8, stored: '80GiB' },
  traffic: { ...small.traffic, rate: 10 },
  faults: [
    { kind: 'drain', target: 'data-5', at: '10min' },
    { kind: 'crash', target: 'data-1', at: '1h' },
  ],
});

const datacenters = file(
  'datacenters.txt',
  cassandraRing('abcabc', { tokens: 16 }).replace('UN n6', 'DN n6') + cassandraRing('abc', { name: 'm', tokens: 16 }),
);
const oneRack = file('one-rack.txt', cassandraRing('aaaaaaaa', { tokens: 4 }));
const layout = file('layout.txt', garageLayout('aabbc', 3));
const fullDisks = file(
  'disks.csv',
  ['name,capacity,used', ...[...'abcd'].map((name) => `${name},1TiB,0.8TiB`)].join('\n'),
);
/** Only a long log has a typical period beside its worst. */
const longLog = file('nginx.log', mockLog({ seconds: 730 }));
const whatIf = (cluster: string, ...words: string[]) => ['what-if', '--cluster', cluster, ...words];

/** The calls whose outputs together have all keys of a command. */
const CALLS = {
  compare: [
    ['compare', delayed, '--remedies'],
    ['compare', long, '--no-causes'],
    ['compare', delayed, '--sweep', 'cluster.settings.client.deadlineMs=150,5000', '--no-causes'],
    ['compare', file('copies.json', { ...small, seeds: 2 }), '--sweep', 'cluster.replication=2,3', '--no-causes'],
  ],
  backends: [['compare', 'backends', '--trace', longLog, '--variants', 'round-robin', '--seeds', '1']],
  capacity: [['capacity', file('small.json', small), '--slo', 'getP50Ms=100', '--seeds', '2']],
  duel: [['duel', 'random', 'round-robin', '--cases', '2', '--confirm', '2']],
  durability: [['durability', '--cluster', SMALL, '--years', '200']],
  traits: [['traits', '--balancers', 'random']],
  whatIf: [
    whatIf(SMALL, '--drain', 'host:host03'),
    whatIf(SMALL, '--drain', 'host:host03', '--balance', '85%', '--growth', '2%/month'),
    whatIf(SMALL, '--lose', 'each:host'),
    whatIf(datacenters),
    whatIf(datacenters, '--drain', 'n1', '--capacity', '1TiB', '--class', 'n'),
    whatIf(oneRack, '--lose', 'n1,n2,n3'),
    whatIf(oneRack, '--drain', 'n1', '--capacity', '1TiB'),
    whatIf(layout, '--code', '3', '--stored', '20%', '--drain', 'n1'),
    whatIf(layout, '--code', '3', '--stored', '20%', '--drain', 'n5'),
    whatIf(file('swift.txt', UNEQUAL_RING), '--capacity', '1TiB', '--stored', '20%', '--drain', 'host:192.0.2.1'),
    whatIf(fullDisks, '--drain', 'd'),
  ],
};

/** The exit code of each call, for the commands with a call that does not pass. */
const EXIT_CODES: Readonly<Record<string, readonly number[]>> = {
  compare: [1, 0, 0, 0],
  whatIf: [1, 0, 1, 0, 1, 1, 1, 0, 1, 0, 1],
};

/** For each table, its command and the path of the objects that it describes. */
const PLACES: Record<string, readonly [command: keyof typeof CALLS, path: string]> = {
  'guides/duel.md, Studying a worst case: field': ['duel', 'worst'],
  'reference/backends.md, JSON output: key': ['backends', ''],
  'reference/capacity.md, In --json: key': ['capacity', 'capacity'],
  'reference/causes.md, In --json: key of a cause': ['compare', 'answer.causes'],
  'reference/causes.md, In --json: key of a remedy': ['compare', 'answer.remedies'],
  'reference/commands.md, Output: key': ['compare', ''],
  'reference/commands.md, Events in --json: key': ['compare', 'answer.events'],
  'reference/commands.md, Events in --json: key of a row': ['compare', 'answer.events.rows'],
  'reference/durability.md, JSON: key': ['durability', ''],
  'reference/durability.md, JSON: fields': ['durability', 'durability'],
  'reference/traits.md, JSON output: field': ['traits', 'algorithms.traits'],
  'reference/what-if.md, JSON: keys': ['whatIf', ''],
};

const tables = pagesIn('sim/docs').flatMap((page) =>
  keyTablesOf(readPage(page)).map(({ title, keys }) => ({ name: `${page.replace('sim/docs/', '')}, ${title}`, keys })),
);

it('knows the command of every table', () => {
  expect(tables.map(({ name }) => name).sort()).toEqual(Object.keys(PLACES).sort());
});

it.each(Object.entries(CALLS))('%s prints every key of its tables', { tags: 'full' }, async (command, calls) => {
  const outputs: unknown[] = [];
  for (const [at, words] of calls.entries()) {
    const { code, stdout, stderr } = await evenkeel(...words, '--json', '--out', join(folder, 'out'));
    expect.soft(code, `${words.join(' ')}\n${stderr}`).toBe(EXIT_CODES[command]?.[at] ?? 0);
    outputs.push(JSON.parse(stdout));
  }
  const missing = tables.flatMap(({ name, keys }) => {
    const [printedBy, path = ''] = PLACES[name] ?? [];
    if (printedBy !== command) return [];
    const found = valuesAt(outputs, path);
    return keys.filter((key) => !hasPath(found, key)).map((key) => `${name}: ${key}`);
  });
  expect(missing).toEqual([]);
});
