import { formatExactMs } from '../../../sim/base/units.ts';
import type { SettingFacts, SettingNeed } from '../../../sim/notices/settings.ts';
import { formatList, formatShortList } from '../format.ts';
import type { Messages } from './messages.ts';

const UNMET: Record<SettingNeed, string> = {
  gets: 'acts only on get requests, and this traffic has no gets',
  reads: 'acts only on get and head requests, and this traffic has neither',
  puts: 'acts only on put requests, and this traffic has no puts',
  'cacheable-gets': 'serves no get request: each is larger than the cache, or than cluster.data.cacheMaxObjectBytes',
  'figure-of-gets': 'acts only on get requests, and the answer is decided by the latency of puts',
  'second-replica': 'cannot get past a slow data node, since each block has only one replica',
  'read-cache': 'does nothing without a read cache: set cluster.data.cacheBytes',
  'long-run': 'acts only in a long run; in this run, none of a disk’s used bytes move',
  'erasure-code': 'does nothing without an erasure code: set cluster.code',
};

function wayOn(setting: string): string {
  if (setting === 'cluster.data.count') return '; to add nodes, use the fault add-nodes';
  if (setting === 'cluster.data.disk.capacity') return '; to resize all disks, set it in a variant or with --set';
  return `; to change one node, set ${setting.replace('cluster.data', 'cluster.data.overrides.data-1')}`;
}

export const SETTING_MESSAGES: Messages<SettingFacts> = {
  'switched-off': ({ variant, others = [], policy, why, isPartial }) => {
    const names = formatShortList([variant, ...others], 3);
    const when = isPartial ? ' for a part of the run' : '';
    return `${names === policy ? policy : `${names}: ${policy}`} switched itself off${when}: ${why}`;
  },
  'replaced-by-variant': ({ setting, option, by, variants }) => {
    const names = `the ${variants.length === 1 ? 'variant' : 'variants'} ${formatShortList(variants, 3)}`;
    const given = option === '--set' ? `--set ${setting}` : (option ?? `the scenario's ${setting}`);
    if (!setting.startsWith(`${by}.`)) return `${given} is replaced by ${names}, whose own \`${by}\` takes precedence`;
    return `${given} is replaced by ${names}, whose \`${by}\` replaces all fields; to keep it, set single fields there`;
  },
  'faults-replaced': ({ kinds }) =>
    `its \`faults\` replace the scenario's, so it plays no ${formatList(kinds, 'or')}; to keep one, write it there too`,
  'replaced-by-option': ({ setting, option, by }) =>
    `--set ${setting} is replaced by ${option === 'sweep' ? 'the sweep of' : 'the later --set'} ${by}`,
  'replaced-by-listing': ({ setting }) => `${setting} is not played, because your listing gives it${wayOn(setting)}`,
  'setting-cannot-act': ({ setting, need }) => `${setting} ${UNMET[need]}`,
  'timers-follow': ({ timers, variant }) => {
    const values = timers.map(({ name, ms }) => `${name} ${formatExactMs(ms)}`).join(', ');
    if (variant === null) return `timers that you did not set are derived from those that you did: ${values}`;
    return `the variants also differ in timers that are derived from those you set: ${variant} has ${values}`;
  },
};
