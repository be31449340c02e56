import type { Pg } from './cluster.ts';

/** A PG without and with the plan. */
export type Remap = readonly [old: Pg, planned: Pg];

/** Shell scripts by file name. They hold only numbers from the dumps, so no name can become a command. */
export function upmapScripts(remaps: readonly Remap[], epoch: number, followsChange: boolean) {
  const order = followsChange
    ? ['It belongs to the changed map: ceph osd set nobackfill, make the change, run it, ceph osd unset nobackfill.']
    : [];
  return {
    'plan.sh': script(
      [`Planned from epoch ${epoch} of the OSD map. Ceph's balancer may undo it while it is on.`, ...order],
      remaps.map(([, planned]) => planned),
    ),
    'undo.sh': script(
      [`Restores the upmap entries that the plan from epoch ${epoch} replaced.`],
      remaps.map(([old]) => old).reverse(),
    ),
  };
}

function script(comments: readonly string[], pgs: readonly Pg[]): string {
  return ['#!/bin/sh', ...comments.map((line) => `# ${line}`), 'set -e', ...pgs.map(commandFor), ''].join('\n');
}

/** The command replaces the whole entry of a PG, so it repeats the pairs that stay. */
function commandFor({ id, pairs }: Pg): string {
  if (pairs.length === 0) return `ceph osd rm-pg-upmap-items ${id}`;
  return `ceph osd pg-upmap-items ${id} ${pairs.map(({ from, to }) => `${from} ${to}`).join(' ')}`;
}
