import type { z } from 'zod';
import { formatList } from '../../../reports/answer/format.ts';
import { propertiesOf } from '../../base/collections.ts';
import { valueAt } from '../../experiment/scenario/file/set-path.ts';
import { isObject } from '../../input/fields.ts';
import { clientConfigSchema } from '../../store/client/config.ts';
import { dataNodeConfigSchema } from '../../store/datanode/config.ts';
import { gatewayConfigSchema } from '../../store/gateway/config.ts';
import { metadataConfigSchema } from '../../store/metadata/config.ts';
import type { Settings } from '../changed-variant.ts';
import type { ConfigChange } from './catalogue.ts';

interface Group {
  readonly path: string;
  readonly owner: string;
  readonly shape: Readonly<Record<string, z.ZodType>>;
  /** The fields that may be reset to their defaults. Other fields are kept, since the user's value may be safer. */
  readonly fields: RegExp;
  /** Set if the fields constrain each other, so that they can only be reset together. */
  readonly isCoupled?: true;
}

const GROUPS: readonly Group[] = [
  { path: 'cluster.client', owner: 'clients', shape: clientConfigSchema.shape, fields: /^(hedge|retryBudget)$/ },
  { path: 'cluster.settings.client', owner: 'clients', shape: clientConfigSchema.shape, fields: /^(?!stale|cache)/ },
  { path: 'cluster.settings.gateway', owner: 'gateways', shape: gatewayConfigSchema.shape, fields: /./ },
  {
    path: 'cluster.settings.metadata',
    owner: 'metadata',
    shape: metadataConfigSchema.shape,
    fields: /^(heartbeat|lease|\w+After)Ms$/,
    isCoupled: true,
  },
  {
    path: 'cluster.settings.metadata',
    owner: 'metadata',
    shape: metadataConfigSchema.shape,
    fields: /^(transfers|gray|suspicion|raft|(flapHold|settle|\w*planEvery)Ms)$/,
  },
  {
    path: 'cluster.settings.dataNode',
    owner: 'data nodes',
    shape: dataNodeConfigSchema.shape,
    fields: /^(compaction|transfer|yieldAbove|maxInFlight|maxCopiesOut)/,
  },
];

/** At most this many settings are reset one at a time. The rest are reset only along with their whole group. */
const MAX_SINGLE_SETTINGS = 10;

/** Lists the changes that reset the scenario's settings to their defaults: one at a time, then group by group. */
export function resetsToDefaults(written: unknown): ConfigChange[] {
  const groups = GROUPS.map((group) => {
    const values: Settings = propertiesOf(valueAt(written, group.path));
    const fields = Object.keys(values).filter((field) => group.fields.test(field));
    const undo = (chosen: readonly string[]): ConfigChange => ({
      words: `the default ${formatList(chosen)} of ${group.owner}`,
      settings: defaultsOf(group, values, chosen),
      helps: [],
    });
    const singly = group.isCoupled ? [] : fields.map((field) => undo([field]));
    return { singly, together: fields.length > 0 ? [undo(fields)] : [] };
  });
  return [
    ...groups.flatMap(({ singly }) => singly).slice(0, MAX_SINGLE_SETTINGS),
    ...groups.flatMap(({ together }) => together),
  ];
}

function defaultsOf({ path, shape }: Group, values: Settings, fields: readonly string[]): Settings {
  const defaults = fields.map((field) => [`${path}.${field}`, shape[field]?.safeParse(undefined).data] as const);
  if (defaults.every(([, value]) => value !== undefined))
    return Object.fromEntries(defaults.map(([field, value]) => [field, isObject(value) ? {} : value]));
  // `--set` cannot remove a field, so a feature is turned off by writing its group without it.
  return { [path]: Object.fromEntries(Object.entries(values).filter(([field]) => !fields.includes(field))) };
}
