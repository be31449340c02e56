import { propertiesOf } from '../../../base/collections.ts';
import { isObject } from '../../../input/fields.ts';
import { families } from '../../schema/scenario-schema.ts';
import { asAvailabilityLimit } from '../file/failed-share.ts';
import { valueAt } from '../file/set-path.ts';
import { coerceToSchema } from './forms.ts';
import type { NameOrShapeIssue } from './issue.ts';
import { type SettingNode, toDottedPath } from './schema-nodes.ts';

/** Explains the fields that need more than another name: their value changes its form, or belongs elsewhere. */

type Field = Pick<SettingNode, 'path' | 'value'>;
type Explain = (field: Field, scenario: unknown) => NameOrShapeIssue[];

const EXPLANATIONS: readonly (readonly [path: RegExp, Explain])[] = [
  [/^(traffic\.)?tenants$|^loads$/, asLoads],
  [/^traffic\.loads\.[^.]+\.slo$/, asObjectivesOfLoad],
  [/^cluster\.data\.overrides$/, asNodesByName],
  [/^slo\.(.+\.)?(max)?(error|fail(ure|ed)?)[-_]?(rate|ratio|share)$/i, asAvailability],
  [new RegExp(`^(cluster\\.)?(${families.join('|')})s?$`), asListOfAlgorithms],
];

/** The issues of each such field of a group. */
export function* misplacedPartsOf(group: SettingNode, scenario: unknown): Generator<NameOrShapeIssue[]> {
  for (const [name, value] of Object.entries(propertiesOf(group.value))) {
    const path = [...group.path, name];
    const explain = EXPLANATIONS.find(([pattern]) => pattern.test(toDottedPath(path)))?.[1];
    const issues = explain?.({ path, value }, scenario) ?? [];
    if (issues.length > 0) yield issues;
  }
}

function asLoads({ path, value }: Field): NameOrShapeIssue[] {
  const loads = propertiesOf(coerceToSchema({ path: ['traffic'], schema: {}, value }))['loads'];
  if (isObject(loads))
    return [{ kind: 'unknown-field', path, accepted: [], corrections: [{ path: ['traffic', 'loads'], value: loads }] }];
  const remark = 'each tenant is a load with its own rate: `traffic: { loads: { web: { rate: 100 }, … } }`';
  return [{ kind: 'wrong-form', path, found: value, corrections: [], remark }];
}

function asObjectivesOfLoad({ path, value }: Field): NameOrShapeIssue[] {
  return Object.entries(isObject(value) ? value : {}).map(([figure, limit]) => ({
    kind: 'unknown-field',
    path: [...path, figure],
    group: path.slice(0, -1),
    accepted: [],
    corrections: [{ path: ['slo', `${path.at(-2)}.${figure}`], value: limit }],
  }));
}

function asNodesByName({ path, value }: Field): NameOrShapeIssue[] {
  const remark = 'each node has its own entry: `overrides: { data-13: { disk: ssd }, data-14: … }`';
  return Array.isArray(value) ? [{ kind: 'wrong-form', path, found: value, corrections: [], remark }] : [];
}

function asAvailability({ path, value }: Field, scenario: unknown): NameOrShapeIssue[] {
  const most = isObject(value) ? value['max'] : value;
  const share = typeof most === 'number' && most < 1 ? `${100 * most}%` : most;
  const same = asAvailabilityLimit(String(path.at(-1)).replace(/[^.]+$/, 'failed'), 'max', share);
  // A custom figure may have that name.
  if (same === undefined || valueAt(scenario, 'figures') !== undefined) return [];
  const correction = { path: ['slo', same.figure], value: `${Number((100 * same.limit).toPrecision(12))}%` };
  return [{ kind: 'unknown-field', path, accepted: [], corrections: [correction] }];
}

function asListOfAlgorithms({ path, value }: Field): NameOrShapeIssue[] {
  if (!Array.isArray(value) || value.length < 2 || !value.every((name) => /^[\w./-]+$/.test(String(name)))) return [];
  const family = String(path.at(-1)).replace(/s$/, '');
  const remark = `a cluster has one ${family}; to compare several, pass \`--${family}s ${value.join(',')}\` instead`;
  return [{ kind: 'wrong-form', path, found: value, corrections: [], remark }];
}
