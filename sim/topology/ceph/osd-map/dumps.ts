import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { z } from 'zod';
import { withoutControlCharacters } from '../../../base/control-characters.ts';
import { hasJson } from '../../../input/embedded-json.ts';
import { isObject } from '../../../input/fields.ts';
import { InputError } from '../../../input/input-error.ts';
import { readText, whyUnreadable } from '../../../input/read-text.ts';
import { readableIssues } from '../../../input/readable-issues.ts';
import { parseCephJson } from '../json.ts';

const MAX_POOL_SIZE = 64;

/** A name with its control characters replaced, because names are printed to the terminal. */
const name = z.string().transform((text) => withoutControlCharacters(text));
const count = z.int().min(0);
const bytes = z.number().min(0);
const shards = z.coerce.number().int().min(0).optional();
const osdLists = z.array(z.object({ pgid: name, osds: z.array(count) })).default([]);
/** Ceph keeps a ratio in 32 bits, and prints 0.9 as 0.8999999762. */
const ratio = (usual: number) =>
  z
    .number()
    .min(0)
    .max(1)
    .default(0)
    .transform((share) => Number(share.toFixed(6)) || usual);

const osdDump = z.object({
  epoch: count.default(0),
  // Anonymised dumps have zeros or a placeholder here.
  fsid: z
    .string()
    .regex(/^(?![0-]+$)[\da-f-]+$/)
    .optional()
    .catch(undefined),
  flags: name.default(''),
  require_osd_release: name.default(''),
  require_min_compat_client: name.default(''),
  full_ratio: ratio(0.95),
  backfillfull_ratio: ratio(0.9),
  stretch_mode: z.object({ stretch_mode_enabled: z.boolean() }).optional(),
  pools: z.array(
    z.object({
      pool: count,
      pool_name: name,
      flags: count,
      type: z.literal([1, 3]),
      size: count.min(1).max(MAX_POOL_SIZE),
      min_size: count,
      crush_rule: count,
      pg_num: count.min(1),
      pg_placement_num: count.min(1),
      pg_num_target: count.optional(),
      pg_placement_num_target: count.optional(),
      peering_crush_bucket_count: count.optional(),
      pg_autoscale_mode: name.optional(),
      erasure_code_profile: name.default(''),
    }),
  ),
  osds: z.array(z.object({ osd: count, up: z.literal([0, 1]), weight: z.number().min(0).max(1) })),
  pg_upmap: osdLists,
  pg_upmap_items: z
    .array(z.object({ pgid: name, mappings: z.array(z.object({ from: z.int(), to: z.int() })) }))
    .default([]),
  pg_temp: osdLists,
  erasure_code_profiles: z.record(name, z.object({ k: shards, m: shards, plugin: name.optional() })).default({}),
});

/** Ceph prints these steps of a rule by number. Source: `CrushWrapper::dump_rule` and `crush_opcodes`. */
export const NUMBERED_STEPS = new Map<unknown, string>([
  [10, 'set_choose_local_tries'],
  [11, 'set_choose_local_fallback_tries'],
  [12, 'set_chooseleaf_vary_r'],
  [13, 'set_chooseleaf_stable'],
]);

const ruleStep = z.preprocess(
  (step) =>
    isObject(step) && 'opcode' in step
      ? { op: NUMBERED_STEPS.get(step['opcode']) ?? `opcode ${step['opcode']}`, num: step['arg1'] }
      : step,
  z.object({ op: name, item: z.int().optional(), num: z.int().default(0), type: name.optional() }),
);

const chooseArg = z.object({
  bucket_id: z.int(),
  weight_set: z.array(z.array(z.number().min(0))).default([]),
  ids: z.array(z.int()).default([]),
});

const crushDump = z.object({
  devices: z.array(z.object({ id: count, class: name.default('') })),
  types: z.array(z.object({ type_id: count, name })),
  buckets: z.array(
    z.object({
      id: z.int().max(-1),
      name,
      type_id: count,
      type_name: name,
      alg: name,
      hash: name,
      items: z.array(z.object({ id: z.int(), weight: count })),
    }),
  ),
  rules: z.array(
    z.object({
      rule_id: count,
      rule_name: name,
      steps: z.array(ruleStep),
    }),
  ),
  tunables: z.object({
    choose_local_tries: count,
    choose_local_fallback_tries: count,
    choose_total_tries: count,
    chooseleaf_descend_once: count,
    chooseleaf_vary_r: count,
    chooseleaf_stable: count,
    straw_calc_version: count.default(0),
  }),
  choose_args: z.record(z.string().regex(/^-?\d+$/), z.array(chooseArg)).default({}),
});

const diskUsage = z.array(z.object({ id: z.int(), kb: bytes, kb_used: bytes, kb_used_meta: bytes.default(0) }));
const osdDf = z.object({ nodes: diskUsage, stray: diskUsage.default([]) }).transform(({ nodes, stray }) => {
  const disks = [...nodes, ...stray].filter(({ id }) => id >= 0);
  return new Map(
    disks.map(({ id, kb, kb_used, kb_used_meta }) => [
      id,
      { capacityBytes: kb * 1024, usedBytes: kb_used * 1024, metadataBytes: kb_used_meta * 1024 },
    ]),
  );
});

/** Before Ceph Nautilus, a pool's statistics have no `stored`, and `bytes_used` has that meaning. */
const poolStats = z.preprocess(
  (stats) => (isObject(stats) ? { stored: stats['bytes_used'], ...stats } : stats),
  z.object({ stored: bytes, bytes_used: bytes.optional() }),
);
const df = z
  .object({
    stats: z.object({ num_osds: count.optional(), num_per_pool_osds: count.optional() }).default({}),
    pools: z.array(z.object({ id: count, stats: poolStats })),
  })
  .transform(({ stats: { num_osds, num_per_pool_osds }, pools }) => {
    // Unless every OSD counts its space by pool, `bytes_used` only repeats `stored`.
    const isCounted = num_osds !== undefined && num_osds === num_per_pool_osds;
    return new Map(
      pools.map(({ id, stats }) => [id, { stored: stats.stored, allocated: isCounted ? stats.bytes_used : undefined }]),
    );
  });

const pgStat = z.object({
  pgid: name,
  state: name.default(''),
  up: z.array(count).optional(),
  acting: z.array(count).optional(),
  stat_sum: z.object({
    num_bytes: z.number(),
    num_omap_bytes: z.number().default(0),
    num_objects: z.number().default(0),
    num_objects_misplaced: z.number().default(0),
    num_objects_degraded: z.number().default(0),
  }),
});
/** A PG that has not reported to the manager is `unknown`, with a size of 0. A counter can also drift below 0. */
const pgDump = z.object({ pg_stats: z.array(pgStat) }).transform(({ pg_stats }) => {
  const reported = pg_stats.filter(({ state }) => state !== 'unknown');
  return new Map(
    reported.map(({ pgid, stat_sum: { num_bytes, num_omap_bytes, ...objects }, ...rest }) => [
      pgid,
      {
        ...rest,
        bytes: num_bytes < 0 ? undefined : num_bytes + Math.max(0, num_omap_bytes),
        /** How many shards' worth of objects the PG's targets still lack; 0 if the dump does not count them. */
        shardsLeft: (objects.num_objects_misplaced + objects.num_objects_degraded) / Math.max(1, objects.num_objects),
      },
    ]),
  );
});

const SCHEMAS = { osdDump, crushDump, osdDf, df, pgDump };
type Kind = keyof typeof SCHEMAS;
type AllDumps = { readonly [K in Kind]: z.output<(typeof SCHEMAS)[K]> };

/** The parsed output of the Ceph commands that show where data is placed and how large it is. */
export type Dumps = Omit<AllDumps, 'pgDump'> & Partial<AllDumps>;

const COMMANDS: Readonly<Record<Kind, string>> = {
  osdDump: 'ceph osd dump -f json > osd-dump.json',
  crushDump: 'ceph osd crush dump -f json > crush-dump.json',
  osdDf: 'ceph osd df tree -f json > osd-df-tree.json',
  df: 'ceph df -f json > df.json',
  pgDump: 'ceph pg dump pgs -f json > pg-dump.json',
};

/** Reads a folder of Ceph's dumps. @throws InputError that names the command for each missing dump */
export async function readDumps(folder: string): Promise<Dumps> {
  const found = await findDumps(folder);
  const { osdDump, crushDump, osdDf, df } = found;
  if (osdDump && crushDump && osdDf && df) return { ...found, osdDump, crushDump, osdDf, df };
  const missing = (['osdDump', 'crushDump', 'osdDf', 'df'] as const).filter((kind) => !found[kind]);
  throw new InputError(`lacks the output of:${missing.map((kind) => `\n  ${COMMANDS[kind]}`).join('')}`);
}

/**
 * The OSD map and the CRUSH map within the output of `ceph report`. Undefined if the report is too old or incomplete.
 */
export function mapsInReport(report: object): Pick<Dumps, 'osdDump' | 'crushDump'> | undefined {
  const { data } = z.object({ osdmap: osdDump, crushmap: crushDump }).safeParse(report);
  return data && { osdDump: data.osdmap, crushDump: data.crushmap };
}

/** Reads a folder that holds only the maps that have changed. */
export async function readChangedDumps(folder: string): Promise<Partial<Dumps>> {
  const found = await findDumps(folder);
  if (found.osdDump || found.crushDump) return found;
  throw new InputError(`has no map; accepted: one or both of\n  ${COMMANDS.osdDump}\n  ${COMMANDS.crushDump}`);
}

async function findDumps(folder: string): Promise<Partial<Dumps>> {
  const entries = await readdir(folder, { withFileTypes: true }).catch((error: NodeJS.ErrnoException) => {
    throw new InputError(error.code === 'ENOTDIR' ? 'is a file; accepted: a folder' : whyUnreadable(error));
  });
  const files = entries.filter((entry) => (entry.isFile() || entry.isSymbolicLink()) && !entry.name.startsWith('.'));
  const dumps: Partial<Dumps> = {};
  const sources = new Map<Kind, string>();
  for (const file of files.map((entry) => entry.name).sort()) {
    const fields = topLevelFields(await readJson(folder, file));
    const kind = kindOf(fields);
    if (kind === undefined) continue;
    const { data, error } = SCHEMAS[kind].safeParse(fields, { reportInput: true });
    if (error) throw new InputError(`has a mistake in ${file} at ${readableIssues(error)[0]?.line}`);
    if (sources.has(kind) && !isDeepStrictEqual(dumps[kind], data))
      throw new InputError(`has two different dumps of one kind, ${sources.get(kind)} and ${file}; accepted: one`);
    sources.set(kind, file);
    Object.assign(dumps, { [kind]: data });
  }
  return dumps;
}

/**
 * Reads one file of the folder. Notes and binary maps are skipped, but a damaged dump is an error, because even an
 * optional dump changes the answer.
 */
async function readJson(folder: string, file: string): Promise<unknown> {
  let text = '';
  try {
    text = await readText(join(folder, file));
    if (hasJson(text)) return parseCephJson(text);
    throw new InputError('is not JSON; accepted: what ceph prints with -f json');
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    if (!/\.json(\.\w+)?$/i.test(file) && !/^\s*\{\s*"/.test(text)) return undefined;
    throw new InputError(`has a file that cannot be used: ${error.about(file)}`);
  }
}

/**
 * Depending on the command and the Ceph release, the PG list is the whole JSON, a top-level field, or inside `pg_map`.
 */
function topLevelFields(json: unknown): Readonly<Record<string, unknown>> {
  if (anyItemHasField(json, 'pgid')) return { pg_stats: json };
  if (!isObject(json)) return {};
  return isObject(json['pg_map']) ? json['pg_map'] : json;
}

function kindOf(fields: Readonly<Record<string, unknown>>): Kind | undefined {
  if ('osds' in fields && 'pools' in fields) return 'osdDump';
  if ('buckets' in fields) return 'crushDump';
  if (anyItemHasField(fields['nodes'], 'kb')) return 'osdDf';
  if (anyItemHasField(fields['pools'], 'stats')) return 'df';
  return anyItemHasField(fields['pg_stats'], 'stat_sum') ? 'pgDump' : undefined;
}

function anyItemHasField(list: unknown, field: string): boolean {
  return Array.isArray(list) && list.some((item) => isObject(item) && field in item);
}
