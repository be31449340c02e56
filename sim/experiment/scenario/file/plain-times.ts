import { mapValues, propertiesOf } from '../../../base/collections.ts';
import type { FieldIssue } from '../../../base/errors.ts';
import { formatSettingValue } from '../../../base/units.ts';
import { isObject } from '../../../input/fields.ts';
import { takesTime } from './quantities.ts';

/**
 * Times of faults and phases that are written without a unit. They are milliseconds, but beside `duration: 20s`,
 * `at: 5` hardly means that.
 */

const IN_FAULT_OR_PHASE = /(^|\.)(faults|phases)\.\d+\./;

/** Lists the times without a unit in a scenario or in one setting of it. */
export function plainTimeIssues(value: unknown, at = ''): FieldIssue[] {
  const issues: FieldIssue[] = [];
  mapPlainTimes(value, at, (ms, path) =>
    issues.push({ path, found: ms, accepted: `a time with its unit, as \`duration\` has: ${ms}s or ${ms}ms` }),
  );
  return issues;
}

/** The issue of a `duration` that is a plain number, where seconds were probably meant. */
export function plainDurationIssue(duration: number): FieldIssue {
  return {
    path: 'duration',
    found: `${duration}, and a plain number is milliseconds`,
    advice: `write ${duration}s if you mean seconds, or else ${duration}ms`,
  };
}

/** Gives each such time its unit, so that the value can stand in any scenario's file, or after `--set`. */
export function withTimeUnits(value: unknown, at = ''): unknown {
  return mapPlainTimes(value, at, (ms) => formatSettingValue(ms, 'time'));
}

export function hasDurationWithUnit(scenario: unknown): boolean {
  return typeof propertiesOf(scenario)['duration'] === 'string';
}

function mapPlainTimes(value: unknown, path: string, change: (ms: number, path: string) => unknown): unknown {
  if (typeof value === 'number')
    return value > 0 && IN_FAULT_OR_PHASE.test(path) && takesTime(path) ? change(value, path) : value;
  const below = (inner: unknown, key: string | number) =>
    mapPlainTimes(inner, path ? `${path}.${key}` : `${key}`, change);
  if (Array.isArray(value)) return value.map(below);
  return isObject(value) && Object.getPrototypeOf(value) === Object.prototype ? mapValues(value, below) : value;
}
