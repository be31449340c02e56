import type { z } from 'zod';
import { formatList } from '../../../reports/answer/format.ts';
import { valueAt } from '../../experiment/scenario/file/set-path.ts';
import { isObject } from '../../input/fields.ts';
import { clientConfigSchema } from '../../store/client/config.ts';
import { dataNodeConfigSchema } from '../../store/datanode/config.ts';
import { gatewayConfigSchema } from '../../store/gateway/config.ts';
import { metadataConfigSchema } from '../../store/metadata/config.ts';
import type { Settings } from '../changed-variant.ts';
import type { Change } from './catalogue.ts';

interface Group {
  readonly path: string;
  readonly owner: string;
  readonly shape: Readonly<Record<string, z.ZodType>>;
  /** The fields that may be undone. The user's value of another may be safer than its default. */
  readonly fields: RegExp;
  /** The fields limit each other, so one alone cannot go back. */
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

/** Further settings are only undone together with the others of their component. */
const MAX_SINGLE_SETTINGS = 10;

/** The changes that take written settings back to their defaults: one at a time, then all of a component. */
export function undoings(written: unknown): Change[] {
  const groups = GROUPS.map((group) => {
    const values: Settings = Object(valueAt(written, group.path));
    const fields = Object.keys(values).filter((field) => group.fields.test(field));
    const undo = (chosen: readonly string[]): Change => ({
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
