import { FieldError } from '../../base/errors.ts';
import { parseDuration } from '../../base/units.ts';
import { show } from '../../input/fields.ts';
import { schemaWordingOf } from '../../input/readable-issues.ts';
import type { FaultSpec } from '../../simulator/faults/fault.ts';
import { type FaultRegistry, faultSchema } from '../../simulator/faults/registry.ts';
import type { ParsedScenarioFault } from '../schema/scenario-schema.ts';
import { faultRegistry } from './operations.ts';

/** A cached fault registry for validation. Building its schemas takes longer than validating a whole scenario. */
let cachedRegistry: FaultRegistry | undefined;

export function validationOnlyFaultRegistry(): FaultRegistry {
  cachedRegistry ??= faultRegistry(() => undefined);
  return cachedRegistry;
}

/**
 * Converts a scenario's faults (`at: '10s'`, `duration: '5s'`, or numbers in ms) to the simulator's form.
 * The default registry only validates: it has no cluster to act on.
 *
 * @throws UserError naming the fault by its position, the field, what was found and what is accepted.
 */
export function toFaultSpecs(
  faults: readonly ParsedScenarioFault[],
  registry = validationOnlyFaultRegistry(),
): readonly FaultSpec[] {
  const schema = faultSchema(registry);
  return faults.map(({ at, duration, every: _every, isListed: _isListed, repeatOf, ...rest }, position) => {
    const place = `faults.${position}`;
    const times = { ...timeField(place, 'at', at), ...timeField(place, 'duration', duration) };
    const parsed = schema.safeParse({ ...rest, ...times });
    if (parsed.success) return typeof repeatOf === 'number' ? { ...parsed.data, repeatOf } : parsed.data;
    const pathOf = (fields: readonly PropertyKey[]) => [place, ...fields.map(scenarioFieldName)].join('.');
    throw new FieldError(parsed.error.issues.map((issue) => ({ ...schemaWordingOf(issue), path: pathOf(issue.path) })));
  });
}

function timeField(place: string, name: string, value: unknown): Record<string, number> {
  if (value === undefined && name !== 'at') return {};
  const ms = typeof value === 'string' ? parseDuration(value) : value;
  if (typeof ms === 'number' && ms >= 0 && ms < Number.POSITIVE_INFINITY) return { [`${name}Ms`]: ms };
  const wrong = value === undefined ? { problem: 'missing' } : { found: show(value) };
  const accepted = "ms from 0, or a text such as '250ms', '10s', '1m'";
  throw new FieldError([{ path: `${place}.${name}`, ...wrong, accepted }]);
}

/** Maps a simulator field to its name in scenarios. */
function scenarioFieldName(field: PropertyKey): string {
  return String(field).replace(/^(at|duration)Ms$/, '$1');
}
