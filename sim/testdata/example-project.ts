import { cp, mkdir, symlink } from 'node:fs/promises';
import { join } from 'node:path';
import { HOME } from '../installation.ts';
import { type Ended, shell } from './command-line.ts';
import { scriptsAfterInit, withProgram } from './manual.ts';

const PROGRAM = `node '${join(HOME, 'sim/cli/start.mjs')}'`;

/** A project with evenkeel and the files that the manual's examples name. All share the checkout's cache of trials. */
export async function createProject(project: string): Promise<void> {
  for (const folder of ['scenarios/examples', 'scenarios/profiles'])
    await cp(join(HOME, folder), join(project, folder), { recursive: true });
  await mkdir(join(project, 'node_modules'));
  await symlink(HOME, join(project, 'node_modules/evenkeel'));
  await mkdir(join(HOME, '.evenkeel'), { recursive: true });
  await symlink(join(HOME, '.evenkeel'), join(project, '.evenkeel'));
}

/** Runs shell commands as the manual writes them, up to the first that fails. */
export function runInProject(project: string, commands: string, page = ''): Promise<Ended> {
  return shell(`set -e; cd '${project}'\n${withProgram(commands, PROGRAM, scriptsAfterInit(page))}`);
}
