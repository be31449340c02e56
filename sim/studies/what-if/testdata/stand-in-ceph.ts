import { spawnSync } from 'node:child_process';
import { chmodSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { needsPosix } from '../../../testdata/posix.ts';
import { folderWith } from './clusters.ts';

const CEPH = `#!/bin/sh
case "$*" in
'osd dump -f json') if [ -s changes ]; then cat later; else cat map; fi ;;
'osd crush dump -f json') cat crush ;;
'balancer status -f json') cat balancer ;;
*) echo "ceph $*" >>changes; [ ! -e failing ] ;;
esac
`;

/**
 * The answers of a fake `ceph` command. `later` is the OSD map after the first change; `failing` makes every change
 * fail.
 */
export type Answers = Partial<Record<'map' | 'later' | 'crush' | 'balancer' | 'failing', unknown>>;

/** Runs a script against a fake `ceph`, which prints prepared dumps and records all other commands. */
export function runScript(script: string | undefined, answers: Answers) {
  needsPosix();
  const cwd = folderWith({ script, ceph: CEPH, changes: '', balancer: { active: false }, ...answers });
  chmodSync(join(cwd, 'ceph'), 0o755);
  const { status, stderr } = spawnSync('sh', ['script'], {
    cwd,
    env: { PATH: `${cwd}:${process.env['PATH']}` },
    encoding: 'utf8',
  });
  return { status, stderr, changes: readFileSync(join(cwd, 'changes'), 'utf8') };
}
