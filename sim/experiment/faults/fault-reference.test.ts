import { expect, it } from 'vitest';
import { z } from 'zod';
import type { FaultKind } from '../../simulator/faults/fault.ts';
import { WORLD_FAULTS } from '../../simulator/faults/registry.ts';
import { faultRegistry } from './operations.ts';
import { failureLogSchema } from './schema.ts';

const HEAD = `# Faults and operations

A scenario schedules faults and operations under \`faults\`:

\`\`\`ts
import { at, dataNodes, gateways, some } from 'evenkeel';

faults: [
  at('10s').crash('data-3').for('6s'),
  at('20s').slowDisk(some(2, dataNodes), { factor: 6 }).for('8s'),
  at('60s').cut(gateways, dataNodes).for('10s'), // short for partition
],
\`\`\`

In TypeScript, a kind such as \`slow-disk\` is the method \`slowDisk\`. Its arguments are the target, the other side of a
network fault, and the fault's own fields. YAML and JSON give the same fields as plain data:
\`{ at: 10s, kind: crash, target: data-3, duration: 6s }\`. Without a \`duration\`, a fault lasts to the end of the run.

\`every: 1d\` repeats a fault daily, from its \`at\` until the scenario's \`duration\` ends, and at most 1,000 times. A
random target is drawn anew each time, among the nodes that the fault has hit least often. All repeats together are one
suspect for [a cause](../guides/causes.md). There are also [limits on all faults together](commands.md#limits).

| target | strikes |
| --- | --- |
| \`data-3\` | this node |
| \`zone:a\`, \`rack:a/1\`, \`host:h1\` | the servers there, not the clients. A host's name alone will do, and so will \`rack:r2\` if only one zone has that rack |
| \`group:old\` | the disks of this [group of hosts](scenarios.md#hosts-and-groups) |
| \`host-*\` | the disks of all hosts. \`old-*\` stands for the hosts whose names begin with \`old-\` |
| \`role:data\`, \`role:client\` | all nodes of this role. \`data-*\` is short for \`role:data\` |
| \`all\` | all nodes, including the clients |
| \`servers\` | all nodes but the clients |
| \`leader\` | the leader of the metadata service |
| \`replicas-of:KEY\`, \`partition:7\` | the nodes that hold this key or partition |
| \`hottest\` | the running data node that has recently answered the most requests |
| \`rack-of:hottest\`, \`rack-of:data-3\` | the nodes of the same role in that node's rack, or on its host if the cluster has only one rack |
| \`{ random: 2, of: 'role:data' }\` | two random data nodes, chosen by the seed |
| a list | all targets in the list |

\`leader\`, \`replicas-of\` and \`partition\` are resolved when the fault begins, so they can differ between variants. The
answer then says so. \`hottest\` is the same node in all variants: that of the baseline, or of the first variant
without custom code.

A fault or operation that affected nothing, by the column "counted", fails the run unless you set \`checks.idleFaults\`.
Defaults are in brackets.
`;

const OPERATIONS = `## Operations

An operation is an action of an operator, and is listed under \`faults\` too. Operations such as \`drain\` reach the
metadata service even when a fault cuts the clients off.
`;

const LOG = `## A recorded failure log

\`--failures outages.csv\` replays [your own outages](../guides/outages.md#the-list) in any scenario, in place of its
faults. Machines lose power and return at the listed times. In a scenario, the log is one entry under \`faults\`:

\`\`\`ts
{ kind: 'failure-log', file: 'outages.csv', timeScale: 'fit', repairTime: '4h' }
\`\`\`

This entry replays a month of cluster 20 from the public failure log of Los Alamos National Laboratory (\`lanl\`):

\`\`\`ts
{ kind: 'failure-log', file: 'failures.csv.gz', only: '20/', from: '1000d', until: '1030d', timeScale: 'fit' }
\`\`\`

`;

const PACE = `
### Speeding up a log

A failure log covers weeks, but an ordinary run only minutes. \`timeScale: fit\` therefore skips the periods in which no
machine fails, returns or is being repaired, and speeds up the rest evenly.

Heartbeats, timeouts and repairs are sped up by the same factor, so that a repair overlaps the next outage only if it
would in your cluster. Give your own time to repair as in \`--set faults.0.repairTime=3h\`. Since that sets the
speed of repairs, a sped-up log refuses \`cluster.backfillRate\`.

Requests are never sped up. With \`fit\`, latencies and availability therefore describe the time around the outages, and
not the whole period of the log.

A [long run](../guides/long-runs.md) replays the log at its real pace, even with \`fit\`. If an imported cluster gets a
long run by default, setting \`repairTime\` together with \`fit\` selects an ordinary, sped-up run instead.
`;

it('the manual lists exactly the registered faults', async () => {
  const kinds = faultRegistry(() => undefined).kinds();
  const operations = kinds.filter((kind) => !WORLD_FAULTS.some(({ kind: name }) => name === kind.kind));
  const tables = `## Faults\n\n${table(WORLD_FAULTS)}\n${OPERATIONS}\n${table(operations)}`;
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
