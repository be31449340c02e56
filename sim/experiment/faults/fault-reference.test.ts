import { expect, it } from 'vitest';
import { z } from 'zod';
import type { FaultKind } from '../../simulator/faults/fault.ts';
import { WORLD_FAULTS } from '../../simulator/faults/registry.ts';
import { faultRegistry } from './operations.ts';
import { failureLogSchema } from './schema.ts';

const HEAD = `# Faults and operations

This page lists everything that can happen to a cluster during a run. A scenario schedules it under \`faults\`:

\`\`\`ts
import { at, dataNodes, gateways, some } from 'evenkeel';

faults: [
  at('10s').crash('data-3').for('6s'),
  at('20s').slowDisk(some(2, dataNodes), { factor: 6 }).for('8s'),
  at('60s').cut(gateways, dataNodes).for('10s'), // short for partition
],
\`\`\`

In TypeScript, a kind such as \`slow-disk\` is the method \`slowDisk\`. Its arguments are the target, the other side of a
network fault, and the fault's own fields. YAML and JSON have the same as plain data:
\`{ at: 10s, kind: crash, target: data-3, duration: 6s }\`. Without a \`duration\`, a fault lasts to the end of the run.

\`every: 1d\` repeats a fault from its \`at\` on, within the scenario's \`duration\` and at most 1,000 times. A random
target is drawn anew each time, among the nodes that it has hit least. A replay leaves out all repeats together.
All faults together have further limits, which [commands.md](commands.md) lists.

| target | strikes |
| --- | --- |
| \`data-3\` | this node |
| \`zone:a\`, \`rack:a/1\`, \`host:h1\` | the servers there, not the clients |
| \`role:data\`, \`role:client\`, \`all\` | all nodes of this role, or all; \`data-*\` is short for the first |
| \`servers\` | all nodes but the clients |
| \`leader\`, \`replicas-of:KEY\`, \`partition:7\` | metadata's leader, or the nodes that hold this, when the fault begins. The answer says so if variants differ in them |
| \`hottest\` | the busiest running data node of the baseline (or of the first variant without custom code), and the same node in all variants |
| \`rack-of:hottest\`, \`rack-of:data-3\` | the nodes of the same role in that node's rack; on its host, if the cluster has only one rack |
| \`{ random: 2, of: 'role:data' }\` | two of these, drawn by the seed |
| a list | all of these |

The run counts what each entry affected. An entry that affected nothing fails the run, unless \`checks.idleFaults\` is
set.
`;

const LOG = `## A recorded failure log

\`--failures outages.csv\` plays [your own outages](../guides/outages.md#the-list) in any scenario, in place of its
faults. Machines lose power and return at the listed times. In a scenario, the list is one entry under \`faults\`:

\`\`\`ts
{ kind: 'failure-log', file: 'outages.csv', timeScale: 'fit', repairTime: '4h' }
\`\`\`

\`fit\` plays the whole log within the scenario's duration. This entry plays a month of cluster 20 from the public failure
log of Los Alamos National Laboratory (\`lanl\`):

\`\`\`ts
{ kind: 'failure-log', file: 'failures.csv.gz', only: '20/', from: '1000d', until: '1030d', timeScale: 'fit' }
\`\`\`

`;

const PACE = `
### Weeks in a minute

A short run plays a log faster, and speeds up heartbeats, waits and copies as much as the outages. So a repair overlaps
the next outage only if it would in your cluster. \`repairTime\` says how long your cluster takes to copy what a lost
machine held; with \`fit\` or \`--failures\`, a short run assumes 6 hours unless you add \`--set faults.0.repairTime=3h\`. An
entry with neither \`fit\` nor \`repairTime\` repairs at real speed while days of the log pass, and gets a warning.

\`fit\` cuts out the gaps in which nothing changes, and speeds up the rest evenly. Requests are never sped up, so
latencies and availability are those around outages, not those of the whole log. A [long run](../guides/long-runs.md)
plays the log at its real pace, unless you set \`repairTime\`.
`;

it('the manual lists exactly the registered faults', async () => {
  const kinds = faultRegistry(() => undefined).kinds();
  const operations = kinds.filter((kind) => !WORLD_FAULTS.some(({ kind: name }) => name === kind.kind));
  const tables = `## Faults\n\n${table(WORLD_FAULTS)}\n## Operations\n\n${table(operations)}`;
  const text = `${HEAD}\n${tables}\n${LOG}${fieldLines(failureLogSchema)}${PACE}`;
  expect(text).not.toContain('undefined');
  await expect(text).toMatchFileSnapshot('../../docs/reference/faults.md');
});

function table(kinds: readonly FaultKind[]): string {
  const rows = kinds.map((kind) => `| \`${kind.kind}\` | ${kind.summary} | ${fields(kind)} | ${kind.counts} |\n`);
  return `| kind | what happens | its own fields | counted |\n| --- | --- | --- | --- |\n${rows.join('')}`;
}

function fieldLines(schema: z.ZodObject): string {
  const { kind, ...own } = schema.shape;
  return described(own)
    .map((line) => `- ${line}\n`)
    .join('');
}

function described(shape: z.core.$ZodShape): string[] {
  return Object.entries(shape).map(([name, field]) => {
    const fallback = field instanceof z.ZodDefault ? ` (${JSON.stringify(field.def.defaultValue)})` : '';
    return `\`${name}\`${fallback}: ${field instanceof z.ZodType ? field.description : undefined}`;
  });
}

function fields({ params, target, duration }: FaultKind): string {
  const common = [
    ...(target === 'none' ? ['no `target`'] : []),
    ...(duration === 'none' ? ['no `duration`'] : []),
    ...(duration === 'required' ? ['`duration` needed'] : []),
  ];
  return [...described(params.shape), ...common].join('<br>');
}
