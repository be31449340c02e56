import { formatSettingValue } from '../../../base/units.ts';
import { meanOf } from '../../../simulator/queueing/sampler.ts';
import { type MachineSpec, mergeMachineSpec } from '../../cluster/machines.ts';
import { fractionUnitAt, numericUnitAt } from '../file/quantities.ts';
import { scenarioJsonSchema } from './json-schema.ts';
import { alternativesOf, definitionsOf, discriminatorOf, isSchema, refNameOf, type Schema } from './schema-parts.ts';
import { pathEndsWith, SETTING_SYNONYMS, synonymsMatching } from './synonyms.ts';

/** A field of a scenario, or a group of fields. */
export interface SettingDescription {
  /** The setting's path as `--set` takes it. `*` stands for any name, or any position in a list. */
  readonly path: string;
  /** The algorithms, kinds or forms of traffic that have this setting; '' for all. */
  readonly of: string;
  /** The setting's unit, or its accepted values. */
  readonly unit: string;
  readonly byDefault: string;
  readonly meaning: string;
}

/**
 * Fields that the settings page omits: faults have their own page, and evenkeel writes `outages` and `listing` itself.
 */
const UNLISTED = ['$schema', 'faults', 'outages', 'listing'];

const UNITS_OF_DEFINITIONS: Readonly<Record<string, string>> = {
  duration: 'time',
  byteSize: 'size',
  bandwidth: 'size/s',
  distribution: 'distribution',
  serviceTime: 'distribution',
  customPart: 'file',
};

/** The one path under which the page lists a group of settings that occurs in several places. */
const CANONICAL_PATHS: Readonly<Record<string, string>> = {
  cpu: 'cluster.data.cpu',
  disk: 'cluster.data.disk',
  balancer: 'cluster.balancer',
  placement: 'cluster.placement',
  rebalancer: 'cluster.rebalancer',
  load: 'traffic',
};

/** The units of plain numbers, by the suffix of the setting's name. */
const UNITS_OF_NAMES: readonly (readonly [RegExp, string])[] = [[/([pP]erS(econd)?|\.rate)$/, '1/s']];

/** The most accepted values that a row lists. Longer lists are algorithm names, which the catalogue documents. */
const MAX_LISTED_VALUES = 10;

/** Every setting, read from the same schemas that check a scenario. */
export function allSettings(): readonly SettingDescription[] {
  const root = scenarioJsonSchema();
  const hardware = hardwareDefaults();

  /** A schema together with the definitions that it refers to and its alternatives, recursively. */
  function expandSchema(schema: Schema): readonly Schema[] {
    const name = refNameOf(schema);
    const target = name in UNITS_OF_DEFINITIONS ? undefined : definitionsOf(root)[name];
    return [schema, ...[target, ...alternativesOf(schema)].filter(isSchema).flatMap(expandSchema)];
  }

  function* settingsOf(schema: Schema, path: string, of: string, isRequired: boolean): Generator<SettingDescription> {
    const layers = expandSchema(schema);
    const home = layers.map((layer) => CANONICAL_PATHS[refNameOf(layer)]).find((each) => each !== undefined) ?? path;
    const fields = home === path ? layers.flatMap((layer) => [...fieldsOf(layer, path)]) : [];
    const unit = home === path ? unitOf(layers, path) : `like ${home}`;
    const fallback = hardware[path] ?? layers.find((layer) => 'default' in layer)?.default;
    const byDefault = isRequired ? 'required' : formatDefault(fallback, unit);
    const described = layers.filter(({ description }) => description);
    const meaning = described.find((layer) => kindOf(layer) === undefined)?.description ?? '';
    // Groups and list items get no row unless they have a description; their fields or their list describe them.
    if (meaning !== '' || (unit !== '' && !path.endsWith('*'))) yield { path, of, unit, byDefault, meaning };
    for (const layer of described) {
      const kind = kindOf(layer);
      if (kind !== undefined)
        yield { path, of: kind, unit: `kind: ${kind}`, byDefault: '', meaning: layer.description ?? '' };
    }
    const inherited = path.startsWith('traffic') && path.split('.').length === 2 ? '' : of;
    for (const field of fields) yield* settingsOf(field.schema, field.path, field.of || inherited, field.isRequired);
  }

  const description = 'a time that is drawn at random; only processor times of messages take perKiBMs';
  const distribution = {
    schema: { description, allOf: [definitionsOf(root)['serviceTime']].filter(isSchema) },
    path: 'distribution',
    isRequired: false,
  };
  return mergeDuplicates(
    [...fieldsOf(root, ''), distribution]
      .filter(({ path }) => !UNLISTED.includes(path))
      .flatMap(({ schema, path, isRequired }) => [...settingsOf(schema, path, '', isRequired)]),
  );
}

/**
 * The settings for which the words are a known synonym, then those with all words in their path, algorithm or
 * description.
 */
export function findSettings(words: readonly string[]): readonly SettingDescription[] {
  const settings = allSettings();
  const usual = synonymsMatching(words.join(' '), SETTING_SYNONYMS)
    .flatMap(({ means }) => means)
    .flatMap((end) => settings.find(({ path }) => pathEndsWith(path, end)) ?? []);
  const literal = settings.filter(({ path, of, meaning }) =>
    words.every((word) => `${path} ${of} ${meaning}`.toLowerCase().includes(word.toLowerCase())),
  );
  return [...new Set([...usual, ...literal])];
}

/** Merges identical settings that several alternatives share into one row. */
function mergeDuplicates(settings: readonly SettingDescription[]): readonly SettingDescription[] {
  const byContent = new Map<string, SettingDescription>();
  for (const setting of settings) {
    if (setting !== settings.find(({ path, of }) => path === setting.path && of === setting.of)) continue;
    // Options are not merged, so that each stays listed under its algorithm.
    const key = JSON.stringify(setting.path.includes('.options.') ? setting : { ...setting, of: '' });
    byContent.set(key, { ...setting, of: [byContent.get(key)?.of, setting.of].filter(Boolean).join(', ') });
  }
  return [...byContent.values()];
}

/**
 * The default hardware, by the path of its setting. The defaults depend on the node's role, so the schema lacks them.
 */
function hardwareDefaults(): Readonly<Record<string, unknown>> {
  const roles = { data: 'data', gateways: 'gateway', metadata: 'metadata', clients: 'client' } as const;
  return Object.fromEntries(
    Object.entries(roles).flatMap(([group, role]) => {
      const { cpu, disk } = mergeMachineSpec(role);
      const { capacityBytes, seekMs: seek, bandwidthBytesPerS: bandwidthPerS, syncMs: sync, queueDepth } = disk;
      const capacity = formatDefault(capacityBytes, 'size');
      const parts = {
        cpu: { cores: cpu.cores, speed: cpu.speed, costs: formatCosts(cpu.costs) },
        disk: { capacity, seek, bandwidthPerS, sync, queueDepth },
      };
      return Object.entries(parts).flatMap(([part, values]): [string, unknown][] =>
        role === 'data'
          ? Object.entries(values).map(([name, value]) => [`cluster.data.${part}.${name}`, value])
          : [[`cluster.${group}.${part}`, values]],
      );
    }),
  );
}

/** The mean processor time of each kind of message, with the fallback last. */
function formatCosts(costs: MachineSpec['cpu']['costs']): string {
  return Object.entries(costs)
    .sort(([a], [b]) => Number(a === 'default') - Number(b === 'default'))
    .map(([kind, cost]) => `${kind} ${meanOf(cost)}ms${cost.perKiBMs ? ` + ${cost.perKiBMs}ms/KiB` : ''}`)
    .join('; ');
}

function* fieldsOf(
  { title = '', properties = {}, required = [], additionalProperties, items }: Schema,
  parent: string,
) {
  const [tag, of = title] = discriminatorOf(properties);
  for (const [name, schema] of [...Object.entries(properties), ['*', additionalProperties ?? items] as const])
    if (isSchema(schema) && name !== tag)
      yield { schema, path: parent === '' ? name : `${parent}.${name}`, of, isRequired: required.includes(name) };
}

function kindOf({ properties }: Schema): string | undefined {
  const [tag, value] = discriminatorOf(properties);
  return tag === 'kind' ? value : undefined;
}

function unitOf(layers: readonly Schema[], path: string): string {
  const kinds = layers.flatMap((layer) => kindOf(layer) ?? []);
  const values = layers.flatMap((layer) => layer.enum ?? layer.const ?? []).map(String);
  const units = layers.flatMap((layer) => (layer.enum || 'const' in layer ? [] : typesOf(layer, path)));
  const listed = values.length > MAX_LISTED_VALUES ? ['name'] : values;
  return [...new Set([...units, ...listed]), ...(kinds.length > 0 ? [`kind: ${kinds.join(', ')}`] : [])].join(', ');
}

function typesOf(schema: Schema, path: string): readonly string[] {
  const named = UNITS_OF_DEFINITIONS[refNameOf(schema)];
  if (named !== undefined) return [named];
  const share = Array.isArray(schema.type) ? fractionUnitAt(path)?.name : undefined;
  if (share !== undefined) return [share === 'share' ? share : '%'];
  const unit = Array.isArray(schema.type) ? numericUnitAt(path)?.name : undefined;
  if (unit !== undefined) return [unit === 'share' ? 'as the figure' : unit];
  return [schema.type ?? []].flat().flatMap((type) => {
    if (type !== 'number' && type !== 'integer')
      return {
        string: 'text',
        boolean: 'true, false',
        array: 'list',
        object: [],
        null: path === 'sweep' ? [] : 'null',
      }[type];
    const plain =
      type === 'integer' ? 'whole number' : (schema.maximum ?? schema.exclusiveMaximum) === 1 ? '0 to 1' : 'number';
    return UNITS_OF_NAMES.find(([ending]) => ending.test(path))?.[1] ?? plain;
  });
}

/** Formats a default value as a scenario would write it. */
function formatDefault(value: unknown, unit = ''): string {
  const kind = (['time', 'size'] as const).find((each) => unit.startsWith(each));
  if (typeof value === 'number' && kind !== undefined) return formatSettingValue(value, kind);
  if (Array.isArray(value)) return value.map((each) => formatDefault(each)).join(', ');
  if (!isSchema(value)) return String(value ?? '');
  return Object.entries(value)
    .map(([name, part]) => `${name}: ${formatDefault(part)}`)
    .join(', ');
}
