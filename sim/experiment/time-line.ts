import type { z } from 'zod';
import type { WorldFaultKind } from '../simulator/faults/registry.ts';
import type { TargetSelector } from '../simulator/faults/targets.ts';
import type { OperationKind } from './faults/operations.ts';
import type { WithPercentages, WithUnits } from './schema/with-units.ts';

/**
 * A builder for faults: `at('60s').cut(gateways, dataNodes).for('10s')`. Each expression yields a plain entry of
 * `faults`. The methods are the kinds of fault in camel case. They are derived from the types, so a new kind of fault
 * needs no change here.
 */

/**
 * All clients, as the target of a fault.
 *
 * @example `at('5s').cut(clients, 'gateway-1').for('2s')`
 */
export const clients = 'role:client';

/**
 * All gateways, as the target of a fault.
 *
 * @example `at('5s').cut(gateways, 'data-3').for('2s')`
 */
export const gateways = 'role:gateway';

/**
 * All data nodes, as the target of a fault.
 *
 * @example `at('5s').slowDisk(dataNodes, { factor: 2 })`
 */
export const dataNodes = 'role:data';

/**
 * All metadata nodes, as the target of a fault.
 *
 * @example `at('5s').crash(metadataNodes).for('2s')`
 */
export const metadataNodes = 'role:metadata';

/**
 * Selects `random` nodes of a group, drawn by the trial's seed.
 *
 * @example `at('5s').crash(some(2, dataNodes)).for('10s')`
 */
export function some(random: number, of: string | string[]): TargetSelector {
  return { random, of };
}

/**
 * Schedules a fault at a time: ms, or a text such as `'60s'`. There is a verb for each kind of fault and operation.
 *
 * @example `at('60s').cut(gateways, dataNodes).for('10s')`
 */
export function at(time: string | number): Verbs {
  const faultBuilder =
    (verb: string) =>
    (...args: unknown[]) => {
      const [target, other] = args.filter(isGroup);
      const fault = {
        kind: verb === 'cut' ? 'partition' : verb.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`),
        ...(target === undefined ? {} : { target }),
        ...(other === undefined ? {} : { other }),
        ...(args.find((arg) => !isGroup(arg)) as object | undefined),
        at: time,
      };
      // `for` is not enumerable, so the fault stays plain data.
      return Object.defineProperty(fault, 'for', { value: (duration: unknown) => ({ ...fault, duration }) });
    };
  return new Proxy({} as Verbs, { get: (_, verb) => (typeof verb === 'string' ? faultBuilder(verb) : undefined) });
}

type Kind = WorldFaultKind | OperationKind;
type VerbsOfKinds = {
  readonly [K in Kind as CamelCase<K['kind']>]: (...args: FaultArguments<K>) => BuiltFault<K['duration']>;
};

/** The builder's methods, one for each kind of fault; `cut` is an alias of the network partition. */
export interface Verbs extends VerbsOfKinds {
  readonly cut: VerbsOfKinds['partition'];
}

interface Fault {
  readonly kind: string;
  readonly [field: string]: unknown;
}

interface TakesDuration {
  /** Sets the fault's duration: ms, or a text such as `'10s'`. */
  for(duration: string | number): Fault;
}

type BuiltFault<Duration> = Duration extends 'none'
  ? Fault
  : Duration extends 'required'
    ? TakesDuration
    : Fault & TakesDuration;

type Fields<K extends Kind> = Pick<z.input<K['params']>, keyof K['params']['shape']>;

/**
 * The arguments of a fault's method: the target, a second group of nodes if the fault needs one, and its other fields.
 */
type FaultArguments<K extends Kind> = K['target'] extends 'none'
  ? Settings<Fields<K>>
  : Fields<K> extends { other: TargetSelector }
    ? [target: TargetSelector, other: TargetSelector, ...Settings<Omit<Fields<K>, 'other'>>]
    : [target: TargetSelector, ...Settings<Fields<K>>];

type Settings<Own> = keyof Own extends never
  ? []
  : object extends Own
    ? [fields?: WithUnits<WithPercentages<Own>>]
    : [fields: WithUnits<WithPercentages<Own>>];

type CamelCase<Name extends string> = Name extends `${infer Head}-${infer Tail}`
  ? `${Head}${Capitalize<CamelCase<Tail>>}`
  : Name;

function isGroup(arg: unknown): arg is TargetSelector {
  return typeof arg === 'string' || Array.isArray(arg) || (typeof arg === 'object' && arg !== null && 'of' in arg);
}
