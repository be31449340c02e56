import { realpath } from 'node:fs/promises';
import { isAbsolute, join, relative, resolve, sep } from 'node:path';
import { git } from '../../../studies/gate/revision/git.ts';
import { textOf } from '../../../studies/gate/revision/package-manager.ts';
import type { Repository } from './init-workflow.ts';

/** Checks that a fresh clone of the project can install evenkeel from the address in its package.json. */

export interface AddressProblem {
  readonly kind: 'local' | 'ignored' | 'git-not-allowed' | 'remote-not-allowed';
  readonly address: string;
}

/** npm also takes a path without `file:`, and pnpm and Yarn have links. */
const PATH_ADDRESS = /^(?:(?:file|link|portal):|(?=\.|~?\/|[a-z]:[\\/]))(.+)/i;
/** The last alternative is npm's short form for GitHub, `owner/name`. */
const GIT_ADDRESS = /^(git[+:@]|(github|gitlab|bitbucket):|https?:.*\.git(#|$)|[\w-]+\/[\w.-]+(#|$))/;
/** npm clones the page of a repository on these hosts, and downloads any other URL as an archive. */
const REPOSITORY_PAGE =
  /^https?:\/\/(www\.)?(github\.com|gitlab\.com|bitbucket\.org)\/[\w.-]+\/[\w.-]+(\/?(#|$)|\/tree\/)/;

export async function findAddressProblems(
  root: string,
  { top, lockFolder, manager }: Repository,
): Promise<readonly AddressProblem[]> {
  const manifest = textOf(join(root, 'package.json'));
  // A script may be named evenkeel too.
  const address = /[dD]ependencies"\s*:\s*\{[^}]*"evenkeel"\s*:\s*"([^"]*)"/.exec(manifest)?.[1] ?? '';
  const problems: AddressProblem[] = [];
  const path = PATH_ADDRESS.exec(address)?.[1];
  if (address.startsWith('git+file:') || (path !== undefined && !(await isInRepository(root, top, path))))
    problems.push({ kind: 'local', address });
  else if (path !== undefined && (await isIgnoredFile(root, path))) problems.push({ kind: 'ignored', address });
  const source = restrictedSourceOf(address);
  if (manager.name === 'npm' && source !== undefined && !allows(textOf(join(root, top, lockFolder, '.npmrc')), source))
    problems.push({ kind: `${source}-not-allowed`, address });
  return problems;
}

/** Whether a path from the project leads to the same file in a clone, wherever that lies. */
async function isInRepository(root: string, top: string, path: string): Promise<boolean> {
  if (isAbsolute(path) || path.startsWith('~')) return false;
  const project = await realpath(root);
  const file = resolve(project, path);
  const fromTop = relative(resolve(project, top), await realpath(file).catch(() => file));
  return !isAbsolute(fromTop) && fromTop.split(sep)[0] !== '..';
}

/** Many projects have `*.tgz` in their `.gitignore`. */
async function isIgnoredFile(root: string, path: string): Promise<boolean> {
  return (await git(root, 'check-ignore', '--', path).catch(() => '')) !== '';
}

/** The kind of address, if npm 12 installs it only with `allow-KIND`. */
function restrictedSourceOf(address: string): 'git' | 'remote' | undefined {
  if (GIT_ADDRESS.test(address) || REPOSITORY_PAGE.test(address)) return 'git';
  return /^https?:/i.test(address) ? 'remote' : undefined;
}

function allows(npmrc: string, source: string): boolean {
  return new RegExp(String.raw`^\s*allow-${source}\s*=\s*["']?(root|all)\b`, 'm').test(npmrc);
}

export function describeAddressProblem({ kind, address }: AddressProblem): string {
  switch (kind) {
    case 'local':
      return (
        `The workflow cannot install ${address}, which is on this machine only.\n` +
        'Run `npm pack /path/to/evenkeel` in this project, then install that file and commit it.'
      );
    case 'ignored':
      return `The workflow cannot install ${address}, which git ignores.\nAdd the file with \`git add --force\`.`;
    case 'git-not-allowed':
      return (
        `npm 12 refuses ${address}, also in \`npm ci\`, unless the project's .npmrc has allow-git=root.\n` +
        'npm 11 needs no setting, and 11.12 fails with this one. A file from `npm pack` works with both.'
      );
    case 'remote-not-allowed':
      return (
        `npm 12 refuses ${address}, also in \`npm ci\`, unless the project's .npmrc has allow-remote=root.\n` +
        'Add that line, or download the file into this project, install it from there and commit it.'
      );
  }
}
