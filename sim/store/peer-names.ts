import { z } from 'zod';

/**
 * The names of processes that do the same work. A name that is listed twice would get twice its share, and would be
 * asked again after it has failed.
 */
export const peerNames = z.array(z.string().min(1)).min(1).check(distinct);

/** Refuses a list in which a name stands twice, naming it. */
export function distinct({ value, issues }: z.core.ParsePayload<readonly string[]>): void {
  value.forEach((name, position) => {
    if (value.indexOf(name) === position) return;
    issues.push({
      code: 'custom',
      input: value,
      path: [position],
      message: `found ${name} twice, accepted: each once`,
    });
  });
}
