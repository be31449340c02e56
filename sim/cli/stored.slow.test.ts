import { cpSync, existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, normalize } from 'node:path';
import { expect, it } from 'vitest';
import { parse as parseYaml } from 'yaml';
import { readBaselines, writeBaseline } from '../../reports/gate/baseline.ts';
import { judge } from '../../reports/gate/judge/judge.ts';
import { MODEL_VERSION } from '../../reports/gate/model-version.ts';
import { meanOf, propertiesOf } from '../base/collections.ts';
import { readMachineFile } from '../experiment/scenario/file/machine-file.ts';
import { loadScenario } from '../experiment/scenario/load.ts';
import { readOwner, readRemembered } from '../live/serve/folders.ts';
import type { RunRecord } from '../record/schema.ts';
import { readStoredResult } from '../studies/compare/stored-result.ts';
import { evenkeel } from '../testdata/command-line.ts';
import { runInProject } from '../testdata/example-project.ts';
import { folderForTest } from '../testdata/folders.ts';
import { valuesAt } from '../testdata/json-path.ts';
import { copyOf, jsonAt, optionalJsonAt, SAMPLES } from '../testdata/stored.ts';
import { readCluster } from '../topology/read.ts';
import { loadProfile } from '../traffic/profile/profile-file.ts';
import { readTrace } from '../traffic/trace/read-trace.ts';

/** What earlier releases stored opens with today's readers, and loses no value. */

const CHECKS: Record<string, (folder: string) => Promise<void>> = {
  'result-1': checkResult,
  'baseline-3': checkBaseline,
  'profile-1': checkProfile,
  'machine-1': checkMachine,
  'fit-1': checkFit,
  'trial-1': checkTrial,
  'status-1': checkStatus,
  'access-log-1': checkAccessLog,
  'serve-1': checkDataFolder,
  'serve-2': checkDataFolder,
  'serve-3': checkDataFolder,
};

it('has a check for every format, and a sample for every check', () => {
  expect([...new Set(SAMPLES.map(({ format }) => format))].sort()).toEqual(Object.keys(CHECKS).sort());
});

for (const sample of SAMPLES)
  it(`opens ${sample.format}/${sample.name}`, () => CHECKS[sample.format]?.(copyOf(sample)));

async function checkResult(folder: string): Promise<void> {
  const { comparison, records } = await readStoredResult(folder);
  const stored = jsonAt(folder, 'comparison.json');
  const storedRecords = stored.trials.map(({ file }: { file: string }) => jsonAt(folder, file));
  expectNothingLost(stored, comparison);
  expectNothingLost(storedRecords, records);

  const result = await (stored.shard ? merge(folder, stored.scenario) : jsonOf('report', folder));
  const { shard, command, environment, ...unchangedByMerge } = stored;
  expectNothingLost(stored.shard ? unchangedByMerge : stored, result.comparison);
  expectNothingLost(storedRecords, (await readStoredResult(result.folder)).records);
  expectNothingLost(stored.remedies?.found ?? null, result.answer.remedies);
  expect(result.answer.causes === null).toBe(stored.causes === undefined);
  expect(result.headline).not.toBe('');
  for (const { figure, cells } of result.scorecard.rows)
    for (const { variant, bySeed } of cells) {
      // The table rounds to ten digits.
      const values = valuesOf(records, variant, figure).map((value) => Number(value.toPrecision(10)));
      const shown = bySeed.map((value: number | null) => Number(value?.toPrecision(10)));
      expect(shown, `${figure} of ${variant}`).toEqual(expect.arrayContaining(values));
    }

  const { page = [], figures = [], values = {}, matches = {} } = optionalJsonAt(folder, 'expected.json');
  const html = readFileSync(result.report, 'utf8');
  expect(['</html>', ...page].filter((text) => !html.includes(text))).toEqual([]);
  for (const name of figures) {
    const row = result.scorecard.rows.find(({ figure }: { figure: string }) => figure === name);
    expect(valuesAt(row, 'cells.mean').filter(Boolean), name).toHaveLength(comparison.variants.length);
  }
  for (const path in values) expect(valuesAt(result, path), path).toEqual(values[path]);
  for (const path in matches)
    for (const pattern of matches[path])
      expect(valuesAt(result, path), path).toContainEqual(expect.stringMatching(pattern));

  const out = folderForTest();
  expect(await evenkeel('export', result.folder, '--format', 'json', '--out', out)).toMatchObject({ code: 0 });
  const figureRows = records.flatMap(({ variant, seed, figures }) =>
    Object.entries(figures).map(([name, { value }]) => [variant.name, seed, name, value]),
  );
  expectExported(out, 'figures', { columns: ['variant', 'seed', 'figure', 'value'], rows: figureRows });
  const tables = optionalJsonAt(folder, 'exported.json');
  for (const table in tables) expectExported(out, table, tables[table]);
}

function valuesOf(records: readonly RunRecord[], variant: string, figure: string): number[] {
  const own = records.filter((record) => record.variant.name === variant);
  return own.flatMap(({ figures }) => figures[figure]?.value ?? []);
}

/** `merge` takes the folder above that of a scenario. */
function merge(shard: string, scenario: string) {
  const parent = folderForTest();
  cpSync(shard, join(parent, scenario), { recursive: true });
  return jsonOf('merge', parent, '--no-causes', '--out', folderForTest());
}

/** New rows and columns may appear. */
function expectExported(out: string, table: string, { columns, rows }: { columns: string[]; rows: unknown[] }): void {
  const textOf = (row: Record<string, unknown>) => JSON.stringify(columns.map((column) => row[column]));
  const exported = new Set(jsonAt(out, `${table}.json`).map(textOf));
  const missing = rows.filter((row) => !exported.has(JSON.stringify(row)));
  expect(missing, `rows of ${table}`).toEqual([]);
}

async function checkBaseline(folder: string): Promise<void> {
  const baselines = await readBaselines(folder);
  expect(baselines.size).toBe(1);
  for (const [scenario, baseline] of baselines) {
    const { measurement, accepted } = baseline;
    expectNothingLost(jsonAt(folder, `${scenario}.json`), baseline);

    const rows = Object.entries(measurement.variants).flatMap(([variant, { figures }]) =>
      Object.entries(figures).map(([figure, { values }]) => ({ variant, figure, base: meanOf(values.map(Number)) })),
    );
    const policies = Object.fromEntries(rows.map(({ figure }) => [figure, { kind: 'exact' } as const]));
    for (const [modelsAhead, judgement] of ['same', 'not-comparable'].entries())
      expect(judge([{ baseline: measurement, head: measurement, policies, modelsAhead }])).toMatchObject(
        rows.map((row) => ({ ...row, judgement })),
      );

    if (existsSync(join(folder, 'suite'))) await checkGate(folder, rows);
    else for (const acceptance of accepted.slice(0, 1)) await writeBaseline(folder, baseline, acceptance);
    expectNothingLost(accepted, (await readBaselines(folder)).get(scenario)?.accepted.slice(1));
  }
}

/** What a user does after an upgrade: the gate shows the stored figures, and `accept` renews them. */
async function checkGate(folder: string, rows: readonly object[]): Promise<void> {
  const project = dirname(folder);
  writeFileSync(join(project, 'evenkeel.config.json'), '{ "traits": false }');
  const options = `--suite ${basename(folder)}/suite --baselines ${basename(folder)} --jobs 1 --quiet`;
  const gate = (words: string) => runInProject(project, `npx --no-install evenkeel gate ${words} ${options}`);

  const { code, stdout, stderr } = await gate('--json');
  // Without the commit of an older model's baseline, the gate may be unable to judge.
  expect([0, 2], stderr).toContain(code);
  const { figures } = JSON.parse(stdout);
  expect(figures).toMatchObject(rows);
  for (const { policy, verdict } of figures) if (policy === 'budget') expect(verdict).toBe('met');

  expect(await gate('accept --reason Upgrade')).toMatchObject({ code: 0 });
  expect([...(await readBaselines(folder)).values()]).toMatchObject([{ environment: { model: MODEL_VERSION } }]);
  expect(await gate('')).toMatchObject({ code: 0 });
}

async function checkProfile(folder: string): Promise<void> {
  const profile = join(folder, 'profile.json');
  expectNothingLost(jsonAt(profile), await loadProfile(profile));
  await play(smallScenario({ traffic: { profile, timeScale: 1 } }));
}

async function checkMachine(folder: string): Promise<void> {
  const file = join(folder, 'machine.yaml');
  expectNothingLost(parseYaml(readFileSync(file, 'utf8')), readMachineFile(folder, file));
  await play(smallScenario(), '--machine', file);
}

async function checkFit(folder: string): Promise<void> {
  const file = join(folder, 'fit.yaml');
  const stored = parseYaml(readFileSync(file, 'utf8'));
  // The loader spells out a rebalancer's name, and normalizes a path.
  const cluster = { ...stored.cluster, rebalancer: { name: stored.cluster.rebalancer } };
  const traffic = { ...stored.traffic, trace: normalize(stored.traffic.trace) };
  expectNothingLost({ ...stored, cluster, traffic }, (await loadScenario(folder, file, [])).scenario);
  const arrivals = join(folder, stored.traffic.trace);
  const trace = await readTrace(arrivals);
  const read = Array.from(trace.key, (key, at) => ({
    key: trace.keys.at(key),
    time_ms: Math.floor(trace.timeMs[at] ?? 0),
  }));
  expect(read).toEqual(jsonLinesAt(arrivals).map(({ key, time_ms }) => ({ key, time_ms })));
  for (const record of await play(file, '--variants', 'hash', '--set', 'duration=28s'))
    for (const name of valuesAt(Object.values(stored.cluster.data.overrides), 'name')) expect(record).toContain(name);
}

async function checkTrial(folder: string): Promise<void> {
  for (const text of await play(join(folder, 'trial.yaml'))) {
    const { nodes, faults }: RunRecord = JSON.parse(text);
    expect({
      dataNodes: nodes.filter(({ role }) => role === 'data').length,
      faultsAtMs: faults.map(({ startMs }) => startMs),
    }).toEqual(jsonAt(folder, 'expected.json'));
  }
}

async function checkStatus(folder: string): Promise<void> {
  const file = join(folder, 'status.json');
  const { nodes, replication, code: written, writeQuorum, partitions } = jsonAt(file);
  // A cluster with copies writes null.
  const code = written ?? undefined;
  const devices = nodes
    .filter(({ role }: { role: string }) => role === 'data')
    .map(({ name, zone, rack, host, weight, usedBytes, capacityBytes }: Record<string, unknown>) => ({
      name,
      zone,
      rack,
      host,
      weight,
      usedBytes,
      capacityBytes,
    }));
  expectNothingLost({ devices, settings: { replication, code, writeQuorum, partitions } }, await readCluster(file));
  for (const record of await play(smallScenario(), '--cluster', file))
    expect(record).toContain(code ?? `"replication":${replication}`);
}

async function checkAccessLog(folder: string): Promise<void> {
  const file = join(folder, 'access.log');
  const lines = jsonLinesAt(file);
  const trace = await readTrace(file);
  expect(trace.origin).toMatchObject({ format: 'evenkeel', lines: lines.length, badLines: 0 });
  const read = Array.from(trace.key, (key, at) => `${trace.keys.at(key)} ${trace.sizeBytes[at]}`);
  const stored = lines
    .filter(({ operation, status }) => /^(Get|Put)Object$/.test(operation) && status === 200)
    .map(({ bucket, key, objectBytes }) => `${bucket}/${key} ${objectBytes}`);
  expect(read).toEqual(expect.arrayContaining(stored));
  await play(smallScenario(), '--trace', file, '--time-scale', '2');
}

/** The objects are read in sim/live/serve/stored.live.test.ts. */
async function checkDataFolder(folder: string): Promise<void> {
  const files = readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((name) => join(folder, name));
  for (const [name, read] of Object.entries({ 'node.json': readOwner, 'serve.json': readRemembered })) {
    const found = files.filter((file) => basename(file) === name);
    expect(found, name).not.toEqual([]);
    for (const file of found) expectNothingLost(jsonAt(file), read(dirname(file)));
  }
}

/** A reader may add values, such as defaults. */
function expectNothingLost(stored: unknown, read: unknown): void {
  expect([...lostPaths(stored, read, '')]).toEqual([]);
}

function* lostPaths(stored: unknown, read: unknown, path: string): Generator<string> {
  if (stored === read) return;
  const isNested = [stored, read].every((value) => typeof value === 'object' && value !== null);
  if (!isNested) yield `${path}: ${JSON.stringify(stored)} is read as ${JSON.stringify(read)}`;
  else
    for (const [key, value] of Object.entries(propertiesOf(stored)))
      yield* lostPaths(value, propertiesOf(read)[key], `${path}.${key}`);
}

function jsonLinesAt(file: string) {
  return readFileSync(file, 'utf8')
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));
}

async function jsonOf(...words: string[]) {
  const { code, stdout, stderr } = await evenkeel(...words, '--json');
  expect(code, stderr).toBe(0);
  return JSON.parse(stdout);
}

function smallScenario(changes: object = {}): string {
  const file = join(folderForTest(), 'small.json');
  const small = { duration: '5s', cluster: { data: { count: 3 } }, traffic: { rate: 10, keys: { count: 10 } } };
  writeFileSync(file, JSON.stringify({ ...small, ...changes }));
  return file;
}

/** Plays one seed, and returns the text of each record. A shard spends no time on a page. */
async function play(scenario: string, ...options: string[]): Promise<string[]> {
  const out = folderForTest();
  const shard = ['--shard', '1/1', '--seeds', '1', '--jobs', '1', '--out', out];
  const { code, stderr } = await evenkeel('compare', scenario, ...options, ...shard);
  expect(code, stderr).toBe(0);
  const files = readdirSync(out, { recursive: true, encoding: 'utf8' }).filter((name) => name.endsWith('-seed-1.json'));
  expect(files).not.toEqual([]);
  return files.map((name) => readFileSync(join(out, name), 'utf8'));
}
