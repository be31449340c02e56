import { UserError } from '../../errors.ts';
import { show } from '../../input/fields.ts';
import type { FaultSpec } from '../../simulator/faults/fault.ts';
import { type FaultRegistry, faultSchema } from '../../simulator/faults/registry.ts';
import { parseDuration } from '../../units.ts';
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
  return faults.map(({ at, duration, every: _every, repeatOf, ...rest }, position) => {
    const place = `faults.${position}`;
    const times = { ...timeField(place, 'at', at), ...timeField(place, 'duration', duration) };
    const parsed = schema.safeParse({ ...rest, ...times });
    if (parsed.success) return typeof repeatOf === 'number' ? { ...parsed.data, repeatOf } : parsed.data;
    const lines = parsed.error.issues.map(
      ({ path, message }) => `${[place, ...path.map(scenarioFieldName)].join('.')}: ${message}`,
    );
    throw new UserError(lines.join('\n'));
  });
}

function timeField(place: string, name: string, value: unknown): Record<string, number> {
  if (value === undefined && name !== 'at') return {};
  const ms = typeof value === 'string' ? parseDuration(value) : value;
  if (typeof ms === 'number' && ms >= 0 && ms < Number.POSITIVE_INFINITY) return { [`${name}Ms`]: ms };
  throw new UserError(
    `${place}.${name}: ${value === undefined ? 'missing' : `found ${show(value)}`}; accepted: ms from 0, or a text such as '250ms', '10s', '1m'`,
  );
}

/** Maps a simulator field to its name in scenarios. */
function scenarioFieldName(field: PropertyKey): string {
  return String(field).replace(/^(at|duration)Ms$/, '$1');
}
