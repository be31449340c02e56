import { type OsdMap, osdName } from '../../../topology/ceph/osd-map/osd-map.ts';
import { withEntriesOf } from '../../../topology/ceph/osd-map/pg-mapping.ts';
import type { CephCluster, Pg } from '../pgs/cluster.ts';
import type { LoadedCluster } from '../pgs/load.ts';
import { COMPARE_FACTS, crushFacts, fact, PRINT_FACTS, poolFacts, weightFacts } from './facts.ts';

const SHELL_FUNCTIONS = String.raw`
stop() { printf '%s: %s\n' "$0" "$1" >&2; exit 1; }
warn() { printf '%s: warning: %s\n' "$0" "$1" >&2; }
ask() { ceph "$@" -f json || stop "ceph $* failed, so the cluster cannot be checked."; }
as_facts() { LC_ALL=C awk '${PRINT_FACTS}'; }
look() { json=$(ask osd dump && ask osd crush dump) && facts=$(printf '%s\n' "$json" | as_facts) || exit 1; }
expect() { { printf '%s\n--\n' "$facts"; cat; } | LC_ALL=C awk '${COMPARE_FACTS}' >&2; }
`;

/**
 * Generates plan.sh and undo.sh. Each checks the cluster, changes its upmap entries, and checks that the monitor kept
 * them.
 */
export function upmapScripts(
  loaded: LoadedCluster,
  cluster: CephCluster,
  remapped: readonly Pg[],
): Record<string, string> {
  const planned = withEntriesOf(cluster.map, cluster.pgs);
  return { 'plan.sh': planScript(loaded, planned, remapped), 'undo.sh': undoScript(loaded, planned, remapped) };
}

function planScript({ osdDump, change, cluster }: LoadedCluster, planned: OsdMap, remapped: readonly Pg[]): string {
  const changed = withEntriesOf(cluster.map, cluster.pgs);
  const ids = remapped.map(({ id }) => id);
  const targets = new Set(remapped.flatMap(({ osds, before }) => osds.filter((osd) => !before.includes(osd))));
  const advice = change.commands.length > 0 ? 'Run the commands of the answer first, or plan again.' : 'Plan again.';
  return assembleScript(osdDump, 'Sets the upmap entries of a plan', [
    preconditionCheck(`CRUSH is not as planned for. ${advice}`, crushFacts(planned)),
    preconditionCheck(`The weights are not as planned for (65536 is 1). ${advice}`, weightFacts(planned)),
    preconditionCheck(`The pools are not as planned for. ${advice}`, poolFacts(planned)),
    preconditionCheck('Upmap entries have changed since the dump. Plan again.', [
      ...ids.map((id) => upmapItemsFact(id, changed, planned, change.start)),
      ...ids.map((id) => pgUpmapFact(id, planned)),
    ]),
    preconditionCheck(
      'Clients may be too old. See ceph features, then run: ceph osd set-require-min-compat-client luminous.',
      [fact('oldest client allowed', 'luminous or later')],
    ),
    factCheck(
      'warn',
      'nothing moves to an OSD while it is down.',
      Array.from(targets, (osd) => fact(`daemon of ${osdName(osd)}`, 'up')),
    ),
    'facts=$(ask balancer status | as_facts)',
    preconditionCheck('The balancer is not off, and would undo the plan. Run: ceph balancer off.', [
      fact('balancer active', 'false'),
    ]),
    'set -e',
    `trap 'stop "The plan stopped half way. Run it again, or run undo.sh."' EXIT`,
    ...ids.map((id) => upmapCommand(id, planned)),
    'trap - EXIT\n\nlook',
    factCheck(
      'stop',
      'The monitor dropped or cut these entries. Run undo.sh, or plan again.',
      ids.map((id) => upmapItemsFact(id, planned)),
    ),
    factCheck('warn', 'entries of other PGs have changed since the dump, so the fills will differ from the answer.', [
      fact('upmap pairs', [...planned.upmapItems.values()].flat().length),
    ]),
    `echo 'The monitor kept each entry of the plan (${ids.length}).'`,
  ]);
}

/**
 * Generates undo.sh. It goes on after a failed command, since the other commands still help, and its last check lists
 * what is left.
 */
function undoScript({ osdDump, change, cluster }: LoadedCluster, planned: OsdMap, remapped: readonly Pg[]): string {
  const { start, emptied } = change;
  const lasting = change.lasting();
  const all = cluster.pgs.map(({ id }) => id);
  const dropped = all.filter((id) => formatUpmapPairs(id, start) !== formatUpmapPairs(id, planned));
  const ids = new Set([...remapped.map(({ id }) => id).reverse(), ...dropped]);
  const wholes = all.filter((id) => lasting.upmaps.has(id) && !planned.upmaps.has(id));
  const others = emptied.length > 1 ? all.filter((id) => lasting.upmapItems.has(id) && !ids.has(id)) : [];
  return assembleScript(osdDump, 'Restores the upmap entries of the dump', [
    preconditionCheck(
      'Bring the drained disks in again first, as the answer says: until then the monitor drops their entries.',
      emptied.map((osd) => fact(osdName(osd), 'in')),
    ),
    // An upmap entry cannot name an OSD that has been purged, so each command has a fallback without lost OSDs.
    ...Array.from(ids, (id) => [...new Set([upmapCommand(id, start), upmapCommand(id, lasting)])].join(' || ')),
    ...wholes.map((id) => `ceph osd pg-upmap ${id} ${lasting.upmaps.get(id)?.join(' ')}`),
    others.length === 0
      ? ''
      : '\n# Disks that leave or return one at a time can make the monitor drop further entries.\n' +
        'has_entry() { case $facts in *"entry of $1:"*) ;; *) return 1 ;; esac; }',
    ...others.map((id) => `has_entry ${id} || ${upmapCommand(id, lasting)}`),
    '\nlook',
    factCheck('stop', 'These entries are not restored. Bring CRUSH and weights back to the dump, and run this again.', [
      ...Array.from(ids, (id) => upmapItemsFact(id, start, lasting)),
      ...wholes.map((id) => pgUpmapFact(id, lasting)),
    ]),
    factCheck(
      'warn',
      'these entries differ from the dump: another change has altered them, or rules them out.',
      [...dropped, ...others].map((id) => upmapItemsFact(id, start)),
    ),
    `echo 'The plan is undone.'`,
  ]);
}

function assembleScript({ epoch, fsid }: LoadedCluster['osdDump'], purpose: string, parts: readonly string[]): string {
  const head = [
    '#!/bin/sh',
    `# ${purpose}, from epoch ${epoch} of the OSD map. It may be run again.`,
    '# It checks the cluster before and after. To see what it changes: grep "ceph osd .*upmap"',
    SHELL_FUNCTIONS,
    'look',
    fsid === undefined
      ? `warn 'the dump had no fsid, so this may be another cluster.'`
      : preconditionCheck('This is another cluster than that of the dump.', [fact('fsid', fsid)]),
    preconditionCheck('The output of ceph cannot be read.', [fact('OSD map', 'whole')]),
  ];
  return `${[...head, ...parts].filter(Boolean).join('\n')}\n`;
}

function preconditionCheck(reason: string, facts: readonly string[]): string {
  return factCheck('stop', `${reason} Nothing was changed.`, facts);
}

function factCheck(otherwise: 'stop' | 'warn', reason: string, facts: readonly string[]): string {
  return facts.length === 0 ? '' : `expect <<'END' || ${otherwise} '${reason}'\n${facts.join('\n')}\nEND\n`;
}

function formatUpmapPairs(pg: string, { upmapItems }: OsdMap): string {
  return (upmapItems.get(pg) ?? []).map(({ from, to }) => `${from} ${to}`).join(' ');
}

function upmapItemsFact(pg: string, ...maps: readonly OsdMap[]): string {
  return fact(`entry of ${pg}`, ...maps.map((map) => formatUpmapPairs(pg, map)));
}

function pgUpmapFact(pg: string, { upmaps }: OsdMap): string {
  return fact(`pg_upmap of ${pg}`, upmaps.get(pg)?.join(' ') ?? '');
}

/** The Ceph command that sets a PG's upmap entry. It replaces the whole entry, so it repeats the pairs that stay. */
function upmapCommand(pg: string, map: OsdMap): string {
  const pairs = formatUpmapPairs(pg, map);
  return pairs === '' ? `ceph osd rm-pg-upmap-items ${pg}` : `ceph osd pg-upmap-items ${pg} ${pairs}`;
}
