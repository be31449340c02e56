import { propertiesOf } from '../../../base/collections.ts';
import type { Override } from '../../../experiment/scenario/file/override.ts';
import { loadScenario, readWrittenSetting, resolveVariant } from '../../../experiment/scenario/load.ts';
import { isLoadField, type LoadSpec, traceSchema } from '../../../traffic/schema.ts';

/** The fields that give traffic its requests. */
const SOURCE_FIELDS = ['loads', 'trace', 'profile', 'workload', 'rate', 'arrivals'];

/** What is left of a scenario's traffic when `--trace` replaces it. */
export interface KeptSettings {
  /** The fields that apply to the log. */
  readonly fields: object;
  /** The names of the loads, if the log would replace several. */
  readonly loads: readonly string[];
  readonly hasPhases: boolean;
  /** The settings that keep what the written `sizes` say about the stored data. */
  readonly ofStoredData: Readonly<Record<string, number>>;
}

/** A written log passes on its settings. Other traffic passes on what any load can have, and so no rate. */
export async function findKeptSettings(
  root: string,
  reference: string,
  sets: readonly Override[],
): Promise<KeptSettings> {
  const traffic = propertiesOf(await readWrittenSetting(root, reference, sets, 'traffic'));
  const named = Object.entries(propertiesOf(traffic['loads']));
  if (named.length > 1) return { fields: {}, loads: named.map(([name]) => name), hasPhases: false, ofStoredData: {} };
  const written = named[0] === undefined ? traffic : propertiesOf(named[0][1]);
  const hasPhases = Object.keys(propertiesOf(written['phases'])).length > 0;
  // Traffic that has no source of requests was written for `--trace`.
  if ('trace' in written || !SOURCE_FIELDS.some((field) => field in written)) {
    // An unknown field stays, so that it is refused. A profile must not play in place of a mistyped log.
    const isKept = (field: string) => field !== 'elseProfile' && (field in traceSchema.shape || !isLoadField(field));
    const fields = Object.fromEntries(Object.entries(written).filter(([field]) => isKept(field)));
    return { fields, loads: [], hasPhases, ofStoredData: {} };
  }
  const loaded = await loadScenario(root, reference, sets);
  const parsed = loaded.scenario.traffic;
  const [load] = 'loads' in parsed ? Object.values(parsed.loads) : [parsed];
  const { meanBlockBytes } = resolveVariant(loaded, Object.keys(loaded.scenario.variants)[0] ?? '').scenario.cluster;
  const ofStoredData = meanBlockBytes === undefined ? {} : { 'cluster.meanBlockBytes': meanBlockBytes };
  return { fields: load === undefined ? {} : fieldsOfAnyLoad(load), loads: [], hasPhases, ofStoredData };
}

function fieldsOfAnyLoad(load: LoadSpec): object {
  const { at, duration, clients, hottestKeyFactor, salt, herd } = load;
  // A log cannot come again at intervals, so it plays throughout.
  const isRepeated = 'every' in load && load.every !== undefined;
  return { ...(!isRepeated && { at, duration }), clients, hottestKeyFactor, salt, herd };
}
