import { mkdir, readFile, rm, symlink } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { folderForTest } from '../testdata/folders.ts';
// esbuild keeps the working directory at which it was first imported, and these tests delete theirs.
import 'esbuild';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { parse } from 'yaml';
import { writeAtomically } from '../base/files.ts';
import { HOME } from '../installation.ts';
import { evenkeel, shell } from '../testdata/command-line.ts';
import { COMMANDS } from './command-list.ts';

/** The command line in a user's project. `package.installed.test.ts` installs it there for real. */

let root = '';
beforeEach(() => {
  root = folderForTest();
  vi.spyOn(process, 'cwd').mockReturnValue(root);
});
afterEach(() => {
  vi.restoreAllMocks();
});

const write = (file: string, text: string) => writeAtomically(join(root, file), text);
const read = (file: string) => readFile(join(root, file), 'utf8');

it('writes the workflow for the main branch, and warns of a dependency that it cannot install', async () => {
  const commit = 'git -c user.name=test -c user.email=test@example.com commit -qm x --allow-empty';
  await shell(`cd '${root}' && git init -qb master && ${commit} && git switch -qc feature`);
  const warning = async (address: string) => {
    await write('package.json', JSON.stringify({ devDependencies: { evenkeel: address } }));
    return (await evenkeel('init')).stderr;
  };
  expect(await warning('git+file:///src/evenkeel')).toContain('cannot install git+file:///src/evenkeel');
  expect(await warning('github:owner/evenkeel')).toContain('allow-git=root');
  await expect(read('.npmrc')).rejects.toThrow('ENOENT');
  expect(await warning('file:../evenkeel.tgz')).toContain('cannot install');
  expect(await warning('file:vendor/evenkeel.tgz')).toBe('');
  expect(await read('.github/workflows/evenkeel.yml')).toContain('branches: [master]');
});

it.each([
  ['package-lock.json', '{}', 'npm ci', 'npx --no-install'],
  ['pnpm-lock.yaml', '', 'pnpm install --frozen-lockfile', 'pnpm exec'],
  ['yarn.lock', '# yarn lockfile v1', 'yarn install --frozen-lockfile', 'yarn'],
  ['yarn.lock', '__metadata:', 'yarn install --immutable', 'yarn'],
])('gives each project of a workspace with %s (%s) a workflow at the root', async (lock, text, install, exec) => {
  await shell(`git init -q '${root}'`);
  await write(lock, text);
  const jobOf = async (project: string, file: string) => {
    await write(`${project}/package.json`, '{}');
    vi.spyOn(process, 'cwd').mockReturnValue(join(root, project));
    await evenkeel('init');
    expect((await evenkeel('init')).stdout).not.toContain('wrote');
    return parse(await read(`.github/workflows/${file}`)).jobs.gate;
  };
  const { defaults, steps } = await jobOf('packages/app', 'evenkeel.yml');
  expect(defaults.run['working-directory']).toBe('packages/app');
  expect(steps).toContainEqual({ run: install, 'working-directory': '.' });
  expect(steps).toContainEqual({ run: `${exec} vitest run scenarios --passWithNoTests` });
  expect(steps.at(-1).with.path).toBe('packages/app/reports/out');
  expect((await jobOf('other', 'evenkeel-other.yml')).defaults.run['working-directory']).toBe('other');
});

it('names the schema by the link that pnpm makes, and not by its target', async () => {
  await mkdir(join(root, 'node_modules'));
  await symlink(HOME, join(root, 'node_modules/evenkeel'));
  await evenkeel('init');
  expect(await read('scenarios/my-cluster.yaml')).toContain('$schema=../node_modules/evenkeel/sim/');
});

it('replaces no file at init, and adds each line to .gitignore once', async () => {
  await write('scenarios/my-balancer.ts', 'export {};');
  await write('.gitignore', '/node_modules');
  expect((await evenkeel('init')).stdout).toContain('kept  scenarios/my-balancer.ts');
  expect((await evenkeel('init')).stdout).not.toMatch(/wrote|added/);
  expect(await read('scenarios/my-balancer.ts')).toBe('export {};');
  expect(await read('.gitignore')).toBe('/node_modules\n.evenkeel/\nreports/out/\n');
  expect((await evenkeel('list')).stdout).toMatch(/my-cluster.*web-day.*looked up in scenarios\//s);
});

it('adds npm scripts at init, and uses their names in its advice and its workflow', async () => {
  await write('package.json', JSON.stringify({ scripts: { gate: 'open' } }));
  const { stdout } = await evenkeel('init');
  expect(JSON.parse(await read('package.json')).scripts).toEqual({
    gate: 'open',
    scenario: 'evenkeel run scenarios/my-cluster.yaml',
    compare: 'evenkeel compare scenarios/my-cluster.yaml',
    'gate:evenkeel': 'evenkeel gate',
  });
  expect(stdout).toContain('added the script "gate:evenkeel" to package.json, because the name "gate" is taken');
  expect(stdout).toMatch(/npm run scenario -- --open\n.*npm run gate:evenkeel -- accept.*npm run gate:evenkeel\n/s);
  expect(await read('.github/workflows/evenkeel.yml')).toContain('npm run gate:evenkeel -- --if-baselines');
  expect((await evenkeel('init')).stdout).not.toContain('script "');
});

it('installs Corepack in a workflow for pnpm, which takes arguments without `--`', async () => {
  await write('package.json', '{}');
  await write('pnpm-lock.yaml', '');
  await evenkeel('init');
  expect(await read('.github/workflows/evenkeel.yml')).toMatch(
    /npm install --global corepack && corepack enable.*pnpm run gate --if-baselines/s,
  );
});

const TINY = 'duration: 1s, seeds: 2, cluster: { data: { count: 3 } }, traffic: { rate: 50, keys: { count: 20 } }';

it('keeps one index for all commands that write below the configured folder', async () => {
  await write('evenkeel.config.json', '{ "out": "built", "jobs": 1 }');
  await write('a.yaml', `{ ${TINY} }`);
  await write('disks.csv', 'name,capacity,used\na,9TB,1TB\nb,9TB,1TB\nc,9TB,1TB\nd,9TB,1TB\n');
  await evenkeel('run', 'a.yaml', '--out', 'other');
  await write('built/runs/index.html', await read('other/index.html'));
  await evenkeel('compare', 'a.yaml', '--playground');
  await evenkeel('run', 'a.yaml');
  await evenkeel('what-if', '--cluster', 'disks.csv', '--lose', 'a', '--out', join(root, 'built/what-if'));
  const links = [...(await read('built/index.html')).matchAll(/href="([^"]+)"/g)].map(([, link]) => link);
  expect(links).toEqual([
    expect.stringMatching(/^what-if/),
    'runs/a/report.html',
    'a/report.html',
    'a/playground.html',
  ]);
  for (const link of links)
    expect(await read(`built/${link}`)).toContain(
      `href="${link?.replace(/[^/]+\//g, '../').replace(/\w+\.html/, 'index.html')}"`,
    );
  await expect(read('built/runs/index.html')).rejects.toThrow('ENOENT');
  expect(await read('built/index.html')).toMatch(/<b>a \(runs\)<\/b>.*1 variant, 1 seed.*<b>a<\/b>/s);
});

const linksIn = async (folder: string) =>
  [...(await read(`${folder}/index.html`)).matchAll(/href="([^"]+)"/g)].map(([, link]) => link);

it.each([[['.', 'x', 'x/y']], [['x/y', 'x', '.']]])('gives any other --out its own index: %j', async (folders) => {
  await write('a.yaml', `{ ${TINY} }`);
  for (const out of folders) await evenkeel('run', 'a.yaml', '--jobs', '1', '--out', out);
  for (const out of folders) expect(await linksIn(out)).toEqual(['a/report.html']);
});

it('lists no page that a shard has removed, and no failure of a scenario that has left the suite', async () => {
  await write('evenkeel.config.json', '{ "suite": "suite", "jobs": 1 }');
  const writeScenario = (name: string, max: number) =>
    write(`suite/${name}.yaml`, `{ ${TINY}, gate: { getP50Ms: { kind: budget, max: ${max} } } }`);
  for (const name of ['a', 'b']) await writeScenario(name, 1000);
  await evenkeel('gate', 'accept', '--reason', 'first');
  for (const name of ['a', 'b']) await writeScenario(name, 0.001);
  expect((await evenkeel('gate')).code).toBe(1);
  await evenkeel('compare', 'suite/a.yaml');
  await evenkeel('compare', 'suite/a.yaml', '--shard', '1/2');
  expect(await linksIn('reports/out')).toEqual(['gate/b/gate.html', 'gate/a/gate.html']);
  await evenkeel('gate', '--only', 'a', '--shard', '1/2');
  expect(await linksIn('reports/out')).toEqual(['gate/b/gate.html']);

  await writeScenario('a', 1000);
  for (const file of ['suite/b.yaml', 'reports/baseline/b.json']) await rm(join(root, file));
  expect((await evenkeel('gate')).code).toBe(0);
  expect(await read('reports/out/index.html')).not.toContain('The gate failed');
});

it('takes folders and result files from the configuration, unless the command line names them', async () => {
  await write(
    'evenkeel.config.ts',
    "export default { scenarios: 'load', out: 'built', junit: 'j.xml', markdown: 'no.md' } as const;",
  );
  await write(
    'load/web-day.yaml',
    `{ name: hides, question: q, hypothesis: h, duration: 2s, seeds: 1, cluster: { data: { count: 3 } },
       traffic: { rate: 100, keys: { count: 10 } }, variants: { 'a|<b>': {}, c: {} },
       slo: { getP50Ms: { max: 0.001 } } }`,
  );
  expect(await evenkeel('compare', 'web-day', '--markdown', 'm.md')).toMatchObject({ code: 1 });
  expect(await read('built/hides/comparison.json')).toContain('npx --no-install evenkeel compare web-day');
  expect(await read('m.md')).toContain('| a\\|&lt;b> ');
  expect((await read('j.xml')).match(/<failure [^>]*/g)).toEqual(
    Array(2).fill(expect.stringContaining('missed on seed 1')),
  );
  await expect(read('no.md')).rejects.toThrow('ENOENT');
});

it('chooses the same seeds with any number of workers, and a fixed plan for a shard', { tags: 'full' }, async () => {
  await write(
    'auto.yaml',
    `{ name: auto, question: q, hypothesis: h, duration: 1s, seeds: auto, answeredBy: [getP50Ms],
       cluster: { data: { count: 3 }, partitions: 8 }, traffic: { rate: 100, keys: { count: 10 } },
       variants: { fast: {}, slow: { set: { cluster.data.disk.seek: 20ms } } } }`,
  );
  const printed = async (...words: string[]) => (await evenkeel('compare', 'auto.yaml', '--json', ...words)).stdout;
  const result = await printed('--jobs', '1');
  expect(JSON.parse(result)).toMatchObject({
    answer: { best: ['fast'] },
    undecided: null,
    comparison: { seeds: [1, 2, 3, 4], sequential: true },
  });
  expect(await printed('--jobs', '2')).toBe(result);
  expect(await printed('--shard', '1/2')).toContain('5 trials');
});

it.each([
  ['{ "jobs": 0 }', /evenkeel.config.json: jobs: found 0/],
  ['{ "job": 2 }', /evenkeel.config.json: .*job.*jobs/],
  ['{ "jobs": ', /evenkeel.config.json/],
])('refuses the configuration %s', async (text, message) => {
  await write('evenkeel.config.json', text);
  expect(await evenkeel('list')).toEqual({ code: 2, stdout: '', stderr: expect.stringMatching(message) });
});

it.each(Object.keys(COMMANDS))('shows examples of %s, and where its page is', async (name) => {
  const { stdout } = await evenkeel(name, '--help');
  expect(stdout).toContain(`Examples:\n  npx --no-install evenkeel ${name}`);
  expect(await readFile(/^Manual: (.*)/m.exec(stdout)?.[1] ?? '', 'utf8')).toMatch(/^# /);
});

it('lists the three uses first, and every command only under help --all', async () => {
  const listed = async (...words: string[]) =>
    (await evenkeel(...words)).stdout.match(/(?<=^ {2})(?!npx)[a-z][a-z-]*/gm);
  expect((await listed('--help'))?.slice(0, 5)).toEqual(['run', 'compare', 'gate', 'init', 'list']);
  expect(await listed('--help')).not.toContain('serve');
  expect(await listed('help', '--all')).toEqual([...Object.keys(COMMANDS), 'help']);
  expect((await evenkeel('help', 'serve')).stdout).toContain('--port');
  expect(await evenkeel('srve')).toMatchObject({ code: 2, stderr: expect.stringContaining('Did you mean serve?') });
});

it("names the manual's index in the help, in the output of init and in its scenario", async () => {
  const index = async (text: string, folder: string) =>
    readFile(resolve(root, folder, /Manual: (.*)/.exec(text)?.[1] ?? ''), 'utf8');
  expect(await index((await evenkeel('--help')).stdout, '.')).toMatch(/^# The manual/);
  expect(await index((await evenkeel('init')).stdout, '.')).toMatch(/^# The manual/);
  expect(await index(await read('scenarios/my-cluster.yaml'), 'scenarios')).toMatch(/^# The manual/);
});

it.each([
  ['ga', 'gate'],
  ['gate accept --rea', '--reason'],
  ['compare web', 'web-day'],
  ['compare --trace web', ''],
])('completes "%s" in bash', async (typed, completed) => {
  await write(
    'try.sh',
    `${(await evenkeel('completion', 'bash')).stdout}
    evenkeel() { echo web-day; echo 'web$(echo run)'; }
    COMP_WORDS=(evenkeel ${typed}) COMP_CWORD=${typed.split(' ').length}; _evenkeel; echo "\${COMPREPLY[@]}"`,
  );
  expect((await shell(`bash ${join(root, 'try.sh')}`)).stdout).toBe(`${completed}\n`);
});
