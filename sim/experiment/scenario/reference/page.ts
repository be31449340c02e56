import { itemAt } from '../../../base/collections.ts';
import { allSettings, type SettingDescription } from './settings.ts';

const INTRODUCTION = `# Settings

<!-- Written from the schemas by: npm run generate -- reference -->

This page lists every field of a [scenario](scenarios.md), except [faults](faults.md). You can set a field in the
scenario's file, in a variant's \`set\`, or with an option such as
\`--set cluster.settings.gateway.attemptTimeoutMs=2s\`. To search the fields for a word such as "timeout", run
\`npx --no-install evenkeel list settings timeout\`.

- A *time* is a number of ms, or a text such as \`250ms\`, \`60s\` or \`2h\`.
- A *size* is a number of bytes, or a text with [a unit](scenarios.md#units), such as \`64kB\` or \`8TiB\`.
- A *size/s* is a size per second, with or without \`/s\`, or a bit rate such as \`25Gbps\` or \`1Gb/s\`.
- A *share* is a number such as \`0.3\`, or a percentage such as \`30%\`. Where the unit is *%*, both \`5\` and \`5%\`
  mean five percent.
- A *file* is the path of a [custom part](scenarios.md#custom-parts), alone or as \`{ name, options }\`.
- \`*\` stands for any name, or any position in a list.
- Brackets after a path name the algorithms, kinds or forms of traffic that have the setting.
- A *required* field is needed only if you use its group or form. For example, \`incident.story\` is needed only if the
  scenario has an \`incident\`.
`;

/** The page's sections by path prefix. A setting goes under the longest prefix that matches. */
const SECTIONS = {
  '': 'Scenario',
  cluster: 'Cluster',
  traffic: 'Traffic',
  'cluster.settings.client': 'Client',
  'cluster.settings.gateway': 'Gateway',
  'cluster.settings.dataNode': 'Data node',
  'cluster.settings.metadata': 'Metadata',
  'cluster.balancer.options': 'Options of balancers',
  'cluster.placement.options': 'Options of placements',
  'cluster.rebalancer.options': 'Options of rebalancers',
  distribution: 'Distributions',
};

/** These distributions have the fields of `traffic.sizes`, which the page lists once. */
const REPEATED_SIZES = /^(cluster\.partitionSizes|traffic\.sizes\.sizes)\./;

/** The text of `sim/docs/reference/settings.md`. */
export function settingsPage(): string {
  const settings = allSettings().filter(({ path }) => !REPEATED_SIZES.test(path));
  const sectionOf = ({ path }: SettingDescription) => Object.keys(SECTIONS).findLast((start) => path.startsWith(start));
  const sections = Object.entries(SECTIONS).map(([start, title]) => {
    const own = settings.filter((setting) => sectionOf(setting) === start);
    const rows = [...Map.groupBy(own, contentOf).values()].map(rowOf);
    return `## ${title}\n\n| path | unit | default | meaning |\n| --- | --- | --- | --- |\n${rows.join('')}`;
  });
  return [INTRODUCTION, ...sections].join('\n');
}

/** Settings that differ only in their group or algorithm share a row. */
function contentOf({ path, unit, byDefault, meaning }: SettingDescription): string {
  return JSON.stringify([path.split('.').at(-1), unit, byDefault, meaning]);
}

function rowOf(alike: readonly SettingDescription[]): string {
  const paths = [...Map.groupBy(alike, ({ path }) => path)].map(([path, settings]) => {
    const of = settings.map((setting) => setting.of).join(', ');
    return `\`${path}\`${of && ` (${of})`}`;
  });
  const { unit, byDefault, meaning } = itemAt(alike, 0);
  const cells = [paths.join(', '), unit, byDefault, meaning];
  return `| ${cells.map((cell) => cell.replace(/[|<]/g, '\\$&')).join(' | ')} |\n`;
}
