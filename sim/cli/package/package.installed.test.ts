import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { expect, it, vi } from 'vitest';
import { parse } from 'yaml';
import { HOME, version } from '../../installation.ts';
import { shell } from '../../testdata/command-line.ts';
import { folderForFile } from '../../testdata/folders.ts';
import { WAIT_LIMIT_MS } from '../../testdata/time-limit.ts';
import { BALANCER } from '../commands/init/init-files.ts';

/**
 * evenkeel as users get it, in new projects outside the checkout. The git address gives the last commit, the packed
 * file the working tree. The tests use the npm on the PATH, where `.ci/run` puts npm 12.
 */

const scratch = folderForFile();

const EVENKEEL = 'npx --no-install evenkeel';
const COMMIT = 'git add -A && git -c user.name=test -c user.email=test@example.com commit -qm test';
const WORSE = BALANCER.replace('Math.min(', 'Math.max(');

const NPM_MAJOR = Number.parseInt((await shell('npm --version')).stdout, 10);
/** At its usual log level, npm 12 adds notices to the output of each command. */
const NPM_SETTINGS = 'npm_config_loglevel=error npm_config_prefer_offline=true npm_config_audit=false';

let projects = 0;

function emptyProject(name: string) {
  const root = join(scratch, `${name} project ${++projects}`);
  mkdirSync(root);
  const write = (file: string, text: string) => writeFileSync(join(root, file), text);
  const run = async (line: string, code = 0) => {
    const ended = await shell(`cd '${root}' && export ${NPM_SETTINGS} && ${line}`);
    expect(ended.code, `${line}\n${ended.stdout}${ended.stderr}`).toBe(code);
    return ended.stdout + ended.stderr;
  };
  return { root, run, write };
}

type Project = ReturnType<typeof emptyProject>;

async function installPackedFile({ run }: Project): Promise<void> {
  await run(`cp '${await packedFile()}' evenkeel-${version()}.tgz && npm install --save-dev ./evenkeel-*.tgz`);
}

async function installFromGit({ run, write }: Project): Promise<void> {
  const install = `npm install --save-dev 'git+file://${HOME}'`;
  if (NPM_MAJOR >= 12) {
    expect(await run(install, 1)).toContain('EALLOWGIT');
    write('.npmrc', 'allow-git=root\n');
  }
  await run(install);
}

/** Installs evenkeel in a new project, and runs `init`. */
async function newProject(type: 'commonjs' | 'module', install: (project: Project) => Promise<void>) {
  const project = emptyProject(type);
  const { run, write } = project;
  write('package.json', JSON.stringify({ type }));
  write('.gitignore', 'node_modules');
  await install(project);
  expect(await run(`${EVENKEEL} --version`)).toBe(`${version()}\n`);
  await run(`git init -qb main && ${COMMIT} && ${EVENKEEL} init`);
  return project;
}

/** Runs the commands of `init`'s workflow in a fresh clone, as a hosted runner does. Returns the clone. */
async function expectWorkflowToPass({ root, run }: Project): Promise<Project> {
  const clone = emptyProject('cloned');
  await run(`${COMMIT} && git clone -q . '${clone.root}'`);
  const workflow = readFileSync(join(root, '.github/workflows/evenkeel.yml'), 'utf8');
  const steps: readonly { run?: string }[] = parse(workflow).jobs.gate.steps;
  const commands = steps.flatMap((step) => step.run ?? []);
  expect(await clone.run(['set -e', 'BASE=HEAD^1', ...commands].join('\n'))).toContain('new since that revision');
  return clone;
}

/** To judge a library's upgrade, the gate has npm install the earlier lock file, which names evenkeel's address too. */
async function expectGateToCatchUpgrade({ root, run, write }: Project): Promise<void> {
  const installLibrary = (release: string, source: string) => {
    write('picks/package.json', JSON.stringify({ name: 'picks', version: release }));
    write('picks/index.js', source);
    return run(`npm pack ./picks && npm install ./picks-${release}.tgz`);
  };
  mkdirSync(join(root, 'picks'));
  write('scenarios/my-balancer.ts', `import choose from 'picks';\n${BALANCER.replace('Math.min(', 'choose(')}`);
  await installLibrary('1.0.0', 'module.exports = Math.min;');
  await run(COMMIT);
  await installLibrary('2.0.0', 'module.exports = Math.max;');
  const output = await run(`${EVENKEEL} gate --against HEAD --no-wall-clock`, 1);
  expect(output).toContain('for its version of picks');
  expect(output).toContain('regressed my-cluster mine');
}

/** A user's first commands. They depend neither on where the package came from, nor on the project's type. */
async function expectFirstStepsToWork({ root, run }: Project): Promise<void> {
  await run(`${EVENKEEL} trace describe scenarios/examples/nginx.log.gz`);
  await run('npx --no-install vitest run scenarios');
  expect(await run(`${EVENKEEL} compare my-cluster --junit junit.xml`)).toMatch(
    /^Use mine or power-of-two\n +result +time lost is [^\n]*, against [^\n]* with round-robin\n/,
  );
  expect(existsSync(join(root, 'node_modules/evenkeel/.built/page-scripts.json.gz'))).toBe(true);
  expect(readFileSync(join(root, 'junit.xml'), 'utf8')).toContain('classname="my-cluster.mine"');
  expect(await run(`${EVENKEEL} gate`, 2)).toContain(`${EVENKEEL} gate accept`);
  // The pull request that brings the workflow must pass it.
  expect(await run(`${EVENKEEL} gate --against main`)).toContain('new since that revision');
}

/** Node and TypeScript resolve the package's exports by the project's type. */
async function expectImportsToWork({ run, write }: Project): Promise<void> {
  const scenario = `defineScenario({ name: 'two', question: 'q', hypothesis: 'h', duration: '2s', cluster: { data: { count: 3 } },
    traffic: { rate: 50, keys: { count: 20 } }, faults: [at('1s').crash('data-1').for('1s')], variants: { a: {} }, seeds: z.number().parse(2) })`;
  for (const file of ['two.ts', 'three.mjs'])
    write(`scenarios/${file}`, `import { at, defineScenario, z } from 'evenkeel';\nexport default ${scenario};`);
  write('scenarios/four.cjs', `const { at, defineScenario, z } = require('evenkeel');\nmodule.exports = ${scenario};`);
  write(
    'program.ts',
    "import { compare } from 'evenkeel/compare';\ncompare('two', { jobs: 1 }).then(({ answer }) => console.log(answer.sentence));",
  );
  write(
    'study.ts',
    `import { whatIf } from 'evenkeel/studies';
    whatIf({ cluster: 'node_modules/evenkeel/scenarios/examples/small-24', drain: 'osd.5' })
      .then(({ bytesToMove }) => console.log(bytesToMove > 0));`,
  );
  write('tsconfig.json', JSON.stringify({ compilerOptions: { strict: true, module: 'node16', declaration: true } }));
  await run(join(HOME, 'node_modules/.bin/tsc'));
  await run(`${EVENKEEL} run two three four scenarios/two.js --jobs 1`);
  expect(await run('node program.js')).toMatch(/^Get p99 is /);
  expect(await run('npx --no-install tsx program.ts')).toMatch(/^Get p99 is /);
  expect(await run('node study.js')).toMatch(/^true/);
  await run('rm scenarios/two.* scenarios/three.* scenarios/four.*');
}

async function pack(): Promise<string> {
  const { root, run } = emptyProject('packing');
  await run(`npm pack '${HOME}'`);
  return join(root, `evenkeel-${version()}.tgz`);
}

let packed: string | Promise<string> | undefined = process.env['EVENKEEL_PACKAGE'];

async function packedFile(): Promise<string> {
  packed ??= pack();
  return packed;
}

it.concurrent("writes pages and judges another revision under Yarn's Plug'n'Play", { tags: 'full' }, async ({
  skip,
}) => {
  skip(process.env['EVENKEEL_NIGHTLY'] !== 'true', 'Yarn downloads every package again; set EVENKEEL_NIGHTLY=true');
  const root = join(scratch, 'yarn project');
  mkdirSync(root);
  writeFileSync(join(root, 'package.json'), '{}');
  writeFileSync(join(root, '.gitignore'), '.yarn\n.pnp.*');
  const steps = [
    `cd '${root}' && cp '${await packedFile()}' ../outside.tgz`,
    'npm install --prefix ../yarn --prefer-offline --no-audit --no-fund @yarnpkg/cli-dist@4.19.0',
    `export PATH="${scratch}/yarn/node_modules/.bin:$PATH" YARN_GLOBAL_FOLDER='${scratch}/yarn/global'`,
    'export YARN_NPM_REGISTRY_SERVER="$(npm config get registry)" YARN_ENABLE_TELEMETRY=0',
    'git init -qb main && yarn add -D evenkeel@file:../outside.tgz && yarn evenkeel init',
    'yarn evenkeel compare my-cluster --seeds 1 --playground',
    'test -f reports/out/my-cluster/playground.html',
    `${COMMIT} && yarn evenkeel gate --against HEAD --no-wall-clock`,
  ];
  const { code, stdout, stderr } = await shell(steps.join(' && '));
  expect(code, stdout + stderr).toBe(0);
});

it.concurrent('installs with all that it imports', async () => {
  await expectImportsToWork(await newProject('module', installPackedFile));
});

it.concurrent.for([
  ['a committed file', installPackedFile],
  ['a git address', installFromGit],
] as const)('passes its workflow and catches a bad upgrade, from %s', { tags: 'full' }, async ([, install]) => {
  const clone = await expectWorkflowToPass(await newProject('module', install));
  await expectGateToCatchUpgrade(clone);
});

it.concurrent('works from a packed file, in a CommonJS project', { tags: 'full' }, async () => {
  const file = await packedFile();
  expect(gunzipSync(readFileSync(file)).length).toBeLessThan(20_000_000);
  const paths = (await shell(`tar tzf '${file}'`)).stdout.split('\n');
  expect(paths).toContain('package/.built/sim-cli-main.mjs');
  expect(paths.filter((path) => /\.test\.|testdata/.test(path))).toEqual([]);
  // `--help` points to the installed manual, so its pictures belong in the package. Users commit it, so no others do.
  const shown = (await shell(`cd '${HOME}' && git grep -ho 'pictures/[a-z-]*\\.png' -- 'sim/docs/*.md'`)).stdout;
  const pictures = shown.trim().split('\n');
  expect(new Set(paths.filter((path) => /\.(png|svg)$/.test(path)))).toEqual(
    new Set(pictures.map((picture) => `package/sim/docs/${picture}`)),
  );
  expect(['.built', 'sim/index.js', 'sim/cli/api/compare.js'].filter((path) => existsSync(path))).toEqual([]);
  const project = await newProject('commonjs', installPackedFile);
  const { run, write } = project;
  await expectFirstStepsToWork(project);
  await expectImportsToWork(project);

  // Stack traces show the names in the sources, and editors their comments.
  const built = 'node_modules/evenkeel/.built';
  await run(`grep -q 'function loadScenario(' ${built}/*.mjs && grep -rq '@example' ${built}/types/sim/algorithms`);

  await run(`${EVENKEEL} gate accept --reason first && ${COMMIT}`);
  write('scenarios/my-balancer.ts', WORSE);
  expect(await run(`${EVENKEEL} gate`, 1)).toContain('changed scenarios/my-balancer.ts');
  const { figures, divergences } = JSON.parse(await run(`${EVENKEEL} gate --against main --json --quiet`, 1));
  expect(figures).toContainEqual(
    expect.objectContaining({ variant: 'mine', figure: 'getP99Ms', judgement: 'regressed' }),
  );
  expect(divergences).toMatchObject([{ variant: 'mine' }]);

  await run(`${EVENKEEL} init --placement --rebalancer && ${join(HOME, 'node_modules/.bin/tsc')} --noEmit`);
  await run('npx --no-install vitest run my-placement my-rebalancer');
  expect(await run(`${EVENKEEL} compare my-layout --variants mine --seed 1 --playground`)).toContain('playground.html');
  await run(`${EVENKEEL} run my-layout my-moves --variants mine --jobs 1`);
});

it.concurrent('works from a git address, in a module project', { tags: 'full' }, async () => {
  const project = await newProject('module', installFromGit);
  const { root, run, write } = project;
  await expectImportsToWork(project);
  // One shipped scenario needs a shipped profile, the other a defect planted in the store's sources.
  await run(`${EVENKEEL} run web-day --variants power-of-two && ${EVENKEEL} run lost-registrations --jobs 1`);

  await run(`${EVENKEEL} init --placement --language python && npx --no-install vitest run my-placement`);
  await run(`${EVENKEEL} run my-layout --variants mine --jobs 1`);

  const watching = spawn('node_modules/.bin/evenkeel', ['run', 'my-cluster', '--watch'], { cwd: root });
  let printed = '';
  watching.stderr.on('data', (text) => {
    printed += text;
  });
  const nextRun = async () => {
    printed = '';
    await vi.waitUntil(() => printed.includes('Waiting for changes'), { timeout: WAIT_LIMIT_MS });
    return printed;
  };
  try {
    await nextRun();
    write('scenarios/part.ts', 'export const = ;');
    write('scenarios/my-balancer.ts', `import './part.ts';\n${BALANCER}`);
    expect(await nextRun()).toContain("can't be loaded");
    write('scenarios/part.ts', 'export {};');
    expect(await nextRun()).toMatch(/part\.ts changed.*2 of 3 trials ran before/s);
  } finally {
    watching.kill('SIGINT');
  }
  expect(await once(watching, 'exit')).toEqual([130, null]);
});
