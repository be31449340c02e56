import { join } from 'node:path';
import { git } from '../../../studies/gate/revision/git.ts';
import { textOf } from '../../../studies/gate/revision/package-manager.ts';
import type { Repository } from './init-workflow.ts';

/** Checks that a fresh clone of the project can install evenkeel from the address in its package.json. */

export interface AddressProblem {
  readonly kind: 'local' | 'ignored' | 'git-not-allowed';
  readonly address: string;
}

const LOCAL_ADDRESS = /^(git\+file:|file:(\.\.|~)?\/)/;
/** The last alternative is npm's short form for GitHub, `owner/name`. */
const GIT_ADDRESS = /^(git[+:@]|(github|gitlab|bitbucket):|https?:.*\.git(#|$)|[\w-]+\/[\w.-]+(#|$))/;
const ALLOWS_GIT = /^\s*allow-git\s*=\s*["']?(root|all)\b/m;

export async function findAddressProblems(
  root: string,
  { top, lockFolder, manager }: Repository,
): Promise<readonly AddressProblem[]> {
  const manifest = textOf(join(root, 'package.json'));
  // A script may be named evenkeel too.
  const address = /[dD]ependencies"\s*:\s*\{[^}]*"evenkeel"\s*:\s*"([^"]*)"/.exec(manifest)?.[1] ?? '';
  const problems: AddressProblem[] = [];
  if (LOCAL_ADDRESS.test(address)) problems.push({ kind: 'local', address });
  else if (await isIgnoredFile(root, address)) problems.push({ kind: 'ignored', address });
  const allowsGit = ALLOWS_GIT.test(textOf(join(root, top, lockFolder, '.npmrc')));
  if (manager.name === 'npm' && GIT_ADDRESS.test(address) && !allowsGit)
    problems.push({ kind: 'git-not-allowed', address });
  return problems;
}

/** Many projects have `*.tgz` in their `.gitignore`. */
async function isIgnoredFile(root: string, address: string): Promise<boolean> {
  const file = /^file:(.+)/.exec(address)?.[1];
  return file !== undefined && (await git(root, 'check-ignore', '--', file).catch(() => '')) !== '';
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
  }
}
