import type { DiskMediaType } from '../../record/schema.ts';
import type { ClusterImportInput } from './cluster-import.ts';
import type { HostsInput } from './hosts.ts';
import type { OptionalScenarioField, ScenarioInput } from './scenario-schema.ts';
import type { SettingHints } from './setting-hints.ts';
import type { WithUnits } from './with-units.ts';

type Hinted<T> = T | (T & SettingHints);
type Short<T> = T extends unknown
  ? Omit<T, OptionalScenarioField> & Partial<Pick<ScenarioInput, OptionalScenarioField>>
  : never;
type ClusterInput = ScenarioInput['cluster'];

/** A scenario whose data nodes are those of a real cluster. */
type ImportingScenario = Omit<ScenarioInput, 'cluster'> & {
  cluster: Omit<ClusterInput, 'zones' | 'data'> & {
    import: ClusterImportInput;
    data?: Omit<ClusterInput['data'], 'count'>;
  };
};

/** A scenario whose data nodes are the disks of `hosts` or `groups`. */
type ScenarioOfHosts = Omit<ScenarioInput, 'cluster'> & {
  cluster: Omit<ClusterInput, 'data'> & {
    data: Omit<ClusterInput['data'], 'count'> &
      Pick<HostsInput, 'disksPerHost'> &
      (Required<Pick<HostsInput, 'hosts'>> | Required<Pick<HostsInput, 'groups'>>);
  };
};

/**
 * The argument and result of {@link defineScenario}.
 *
 * @example `const longer = (base: ScenarioDefinition) => defineScenario({ ...base, duration: '2m' })`
 */
export type ScenarioDefinition = ScenarioInput | ScenarioOfHosts | ImportingScenario;

type Widened<T, Field, Extra> = { [Name in keyof T]: Name extends Field ? T[Name] | Extra : T[Name] };
type TerseLoad<T> = T extends { readonly loads: Readonly<Record<string, infer Load>> }
  ? { readonly loads: Readonly<Record<string, TerseLoad<Load>>> }
  : Widened<T, 'sizes', number | string>;
type TerseNodes<T> = {
  [Name in keyof T]: Name extends 'disk'
    ? T[Name] | DiskMediaType
    : Name extends 'overrides' | 'groups'
      ? TerseGroups<T[Name], string>
      : T[Name];
};
type TerseGroups<T, Group> = { [Name in keyof T]: Name extends Group ? TerseNodes<T[Name]> : T[Name] };
type PlainScenario = WithUnits<Short<ScenarioDefinition>>;

type NestedVariant = NonNullable<PlainScenario['variants']>[string] &
  Pick<PlainScenario, 'faults' | 'duration' | 'warmup'> & { cluster?: object; traffic?: object };

/** A scenario with short forms. */
type TerseScenario = Omit<PlainScenario, 'cluster' | 'traffic' | 'slo' | 'variants'> & {
  variants?: Record<string, NestedVariant>;
  cluster: Widened<
    TerseGroups<PlainScenario['cluster'], 'data' | 'gateways' | 'metadata' | 'clients'>,
    'zones',
    number
  >;
  traffic: TerseLoad<PlainScenario['traffic']>;
  slo?: Widened<NonNullable<PlainScenario['slo']>, string, number | string>;
};

/**
 * Gives a scenario its types, with which editors complete and explain each setting. The loader checks the values.
 *
 * @example
 * ```ts
 * export default defineScenario({
 *   name: 'slow-node',
 *   question: 'Does a slow disk show in p99?',
 *   hypothesis: 'Round robin keeps sending reads to it, and they queue.',
 *   duration: '20s',
 *   cluster: { data: { count: 9 }, replication: 3 },
 *   traffic: { rate: 600, keys: { count: 2_000 } },
 *   faults: [at('8s').slowDisk('data-2', { factor: 4 }).for('6s')],
 *   variants: { 'round-robin': { balancer: 'round-robin' }, 'power-of-two': { balancer: 'power-of-two' } },
 * });
 * ```
 */
export function defineScenario(scenario: Hinted<ScenarioDefinition>): ScenarioDefinition;
/** Also accepts texts with units, such as `'1s'`, in place of numbers. */
export function defineScenario(scenario: Hinted<WithUnits<ScenarioDefinition>>): WithUnits<ScenarioDefinition>;
/** Also accepts a short scenario, which needs only a cluster and traffic. */
export function defineScenario(
  scenario: Hinted<WithUnits<Short<ScenarioDefinition>>>,
): WithUnits<Short<ScenarioDefinition>>;
/** Also accepts `zones: 3`, `disk: 'nvme'`, `sizes: '1MiB'`, a bare limit under `slo` and variants without `set`. */
export function defineScenario(scenario: Hinted<TerseScenario>): TerseScenario;
export function defineScenario(scenario: object): object {
  return scenario;
}
