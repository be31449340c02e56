#!/usr/bin/env node
// Starts the command line from a bundled build. The npm package ships the build; a checkout rebuilds it whenever a
// source file has changed, because compiling a thousand modules one by one would cost each command seconds.
import { createHash } from 'node:crypto';
import {
  accessSync,
  constants,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  utimes,
} from 'node:fs';
import nodeModule from 'node:module';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';

const HOME = fileURLToPath(new URL('../..', import.meta.url));
const PROGRAMS = join(HOME, '.evenkeel/program');
/** An outdated build is kept this long after its last use, since another command may still be running it. */
const KEPT_MS = 24 * 60 * 60 * 1_000;

/** Hashes the modification times and sizes of all source files. Hashing their contents would take too long. */
function stamp() {
  const hash = createHash('sha256');
  const addFile = (path) => {
    const { mtimeMs, size } = statSync(path);
    hash.update(`${path}:${mtimeMs}:${size};`);
  };
  const addFolder = (folder) => {
    for (const entry of readdirSync(folder, { withFileTypes: true })) {
      // Editors leave hidden lock files, some of them dangling links.
      if (/^\.|^(out|testdata)$|\.test\.ts$/.test(entry.name)) continue;
      if (entry.isDirectory()) addFolder(`${folder}/${entry.name}`);
      else if (/\.(ts|mjs)$/.test(entry.name)) addFile(`${folder}/${entry.name}`);
    }
  };
  addFile(join(HOME, 'package-lock.json'));
  for (const folder of ['sim', 'reports']) addFolder(join(HOME, folder));
  return hash.digest('hex').slice(0, 16);
}

async function build(folder) {
  const { buildProgram } = await import('./package/build.mjs');
  mkdirSync(PROGRAMS, { recursive: true });
  accessSync(PROGRAMS, constants.W_OK);
  for (const other of readdirSync(PROGRAMS)
    .filter((name) => /^[0-9a-f]{16}\b/.test(name))
    .map((name) => join(PROGRAMS, name)))
    if (statSync(other, { throwIfNoEntry: false })?.mtimeMs < Date.now() - KEPT_MS)
      rmSync(other, { recursive: true, force: true });
  const draft = `${folder}.${process.pid}`;
  await buildProgram(HOME, draft, { sourcemap: 'linked', sourcesContent: false });
  // Stop esbuild's child process, which would otherwise hold its memory for as long as the command runs.
  await (await import('esbuild')).stop();
  try {
    renameSync(draft, folder);
  } catch (error) {
    // Another command has built the same program meanwhile.
    rmSync(draft, { recursive: true, force: true });
    if (!existsSync(folder)) throw error;
  }
}

async function programFolder() {
  if (!existsSync(join(HOME, 'sim/cli/main.ts'))) return join(HOME, '.built');
  const folder = join(PROGRAMS, stamp());
  // Touching the folder protects this build from cleanup. Errors are ignored: a read-only checkout is never cleaned.
  const markUsed = () => utimes(folder, new Date(), new Date(), () => {});
  if (existsSync(folder)) markUsed();
  else await build(folder);
  // Keep touching the folder, since `serve` runs for days and restarts its nodes from it.
  setInterval(markUsed, KEPT_MS / 24).unref();
  return folder;
}

/**
 * Stops this process when the shell that npm started it in dies. npm forwards SIGTERM only to that `sh -c`, and dash
 * dies without passing it on. `exec` in the script would not help npx, and would deliver each Ctrl-C twice. A process
 * that was started in the background, or not by npm, may outlive its parent.
 */
function stopWithNpm() {
  const script = process.env.npm_lifecycle_script ?? '';
  if (!/^["']?(evenkeel|node sim\/cli\/start\.mjs)\b/.test(script) || script.replace(/&&|>&/g, '').includes('&'))
    return;
  const shell = process.ppid;
  const timer = setInterval(() => {
    if (process.ppid === shell) return;
    clearInterval(timer);
    process.kill(process.pid, 'SIGTERM');
  }, 200).unref();
}

/** V8's compiled code is kept between commands. Threads find its folder in the environment. */
function keepCompiledCode() {
  const { directory } = nodeModule.enableCompileCache();
  if (directory !== undefined) process.env.NODE_COMPILE_CACHE ??= directory;
}

/** npm only warns about `engines`, and an older Node would fail somewhere in the middle of a command. */
function refuseOlderNode() {
  const needed = JSON.parse(readFileSync(join(HOME, 'package.json'), 'utf8')).engines.node.replace('>=', '');
  if (Number.parseInt(process.versions.node, 10) >= Number(needed)) return;
  process.stderr.write(`error evenkeel needs Node ${needed} or newer, and this is Node ${process.versions.node}\n`);
  process.exit(2);
}

refuseOlderNode();
keepCompiledCode();
if (process.argv[2] === 'serve') stopWithNpm();
try {
  await import(pathToFileURL(join(await programFolder(), 'sim-cli-main.mjs')).href);
} catch (error) {
  // Node's own exit code would be 1, which CI reads as a regression.
  const isUnwritable = ['EROFS', 'EACCES', 'EPERM', 'ENOSPC'].includes(error?.code);
  const advice = 'run any command once while the checkout can be written';
  process.stderr.write(
    isUnwritable
      ? `error ${PROGRAMS}: the program can't be built there (${error.code}); ${advice}\n`
      : `${error?.stack ?? error}\n`,
  );
  process.exitCode = isUnwritable ? 2 : 70;
}
