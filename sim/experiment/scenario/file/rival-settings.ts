import { propertiesOf } from '../../../base/collections.ts';
import { type SettingAssignment, valueAt, withSetting } from './set-path.ts';

/** A cluster's size is written in only one way, so a setting that gives it in another way replaces the written one. */

const DATA = 'cluster.data';
const SIZES = ['count', 'hosts', 'groups'].map((field) => `${DATA}.${field}`);

/** Removes what a setting is about to replace from an unvalidated scenario. */
export function withoutRivalsOf({ path, value }: SettingAssignment, scenario: unknown): unknown {
  if (value === undefined || value === null) return scenario;
  const [, fault, field] = /^(faults\.\d+)\.(count|hosts)$/.exec(path) ?? [];
  if (fault !== undefined) {
    const isOfGroup = valueAt(scenario, `${DATA}.groups`) !== undefined;
    const rivals = field === 'count' ? ['hosts'] : ['count', ...(isOfGroup ? [] : ['target'])];
    return without(scenario, fault, rivals);
  }
  if (/^cluster\.import(\.file)?$/.test(path)) return without(scenario, DATA, ['hosts', 'disksPerHost', 'groups']);
  if (path === `${DATA}.groups`) return without(scenario, DATA, ['count', 'hosts', 'standby']);
  const { count, hosts, disksPerHost = 1, standby } = propertiesOf(valueAt(scenario, DATA));
  // `standby` counts what the size beside it counts.
  const recounted = (rival: string, factor: number) => {
    const spare = typeof standby === 'number' && { standby: Math.ceil(standby * factor) };
    const rest = propertiesOf(valueAt(without(scenario, DATA, [rival]), DATA));
    return withSetting(scenario, { path: DATA, value: { ...rest, disksPerHost, ...spare } });
  };
  if (path === `${DATA}.hosts` && count !== undefined) return recounted('count', 1 / Number(disksPerHost));
  if (path === `${DATA}.count` && hosts !== undefined) return recounted('hosts', Number(disksPerHost));
  return scenario;
}

/** Whether the path gives the cluster's size in another way than the scenario does. */
export function isRivalSize(path: string, scenario: unknown): boolean {
  return SIZES.includes(path) && SIZES.some((other) => other !== path && valueAt(scenario, other) !== undefined);
}

function without(scenario: unknown, path: string, fields: readonly string[]): unknown {
  const entries = Object.entries(propertiesOf(valueAt(scenario, path)));
  const kept = entries.filter(([field]) => !fields.includes(field));
  return kept.length === entries.length ? scenario : withSetting(scenario, { path, value: Object.fromEntries(kept) });
}
