import { allSettings, type SettingDescription } from './settings.ts';

const INTRODUCTION = `# Settings

<!-- Written from the schemas by: npm run generate -- reference -->

Every field of a [scenario](scenarios.md), except [faults](faults.md). Set one in the file, in a variant's \`set\`, or
with \`--set cluster.settings.gateway.attemptTimeoutMs=2s\`. \`npx --no-install evenkeel list settings timeout\` searches
them.

- A *time* is a number of ms, or a text such as \`250ms\`, \`60s\` or \`2h\`.
- A *size* is a number of bytes, or a text such as \`64kb\` or \`1tb\`; 1 kb is 1,024 bytes. Reports count in
  1,000s, so \`100TB\` gets a warning: write \`100TiB\` or \`100e12\`.
- A *size/s* is such a size, with or without \`/s\`, or bits counted in 1,000s: \`25Gbps\`, \`10 Gbit/s\`.
- A *share* is a number such as \`0.3\`, or a percentage such as \`30%\`. In %, \`5\` and \`5%\` are the same.
- A *file* is the path of a [custom part](scenarios.md#custom-parts), alone or as \`{ name, options }\`.
- \`*\` stands for any name, or any position in a list.
- Brackets name the algorithms, kinds or forms of traffic that have the setting.
- A field that is *required* is so only where its group or form is used.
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

/** The text of `sim/docs/reference/settings.md`. */
export function settingsPage(): string {
  const settings = allSettings();
  const sectionOf = ({ path }: SettingDescription) => Object.keys(SECTIONS).findLast((start) => path.startsWith(start));
  const sections = Object.entries(SECTIONS).map(([start, title]) => {
    const rows = settings.filter((setting) => sectionOf(setting) === start).map(rowOf);
    return `## ${title}\n\n| path | unit | default | meaning |\n| --- | --- | --- | --- |\n${rows.join('')}`;
  });
  return [INTRODUCTION, ...sections].join('\n');
}

function rowOf({ path, of, unit, byDefault, meaning }: SettingDescription): string {
  const cells = [`\`${path}\`${of && ` (${of})`}`, unit, byDefault, meaning];
  return `| ${cells.map((cell) => cell.replace(/[|<]/g, '\\$&')).join(' | ')} |\n`;
}
