import { isDeepStrictEqual } from 'node:util';
import { z } from 'zod';

/** The history in a baseline: who accepted which changes, and why. Every list has the newest first. */

export const acceptanceSchema = z.strictObject({
  reason: z.string().min(1),
  author: z.string(),
  on: z.string().describe('date, ISO 8601'),
  changes: z.array(z.string()).describe('one line a figure that moved'),
});

export type Acceptance = z.infer<typeof acceptanceSchema>;

export const MAX_ACCEPTANCES = 20;

/** Git's markers around our side, the common ancestor if it is shown, and their side. */
const CONFLICT = /^<{7}.*\r?\n([\s\S]*?)(?:^\|{7}[\s\S]*?)?^={7}\r?\n([\s\S]*?)^>{7}.*/gm;

/** Our and their version of a text with a merge conflict; otherwise the text alone. */
export function sidesOf(text: string): string[] {
  return [...new Set(['$1', '$2'].map((side) => text.replace(CONFLICT, side)))];
}

/** The acceptances of one history that another lacks. An older baseline that was brought back has none. */
export function acceptedSince(then: readonly Acceptance[], today: readonly Acceptance[]): Acceptance[] {
  // A history does not know what came before its last entry, since it may have dropped or lost that.
  const firstDay = then.at(-1)?.on ?? '';
  const since = without(today, then).filter(({ on }) => on >= firstDay);
  return since[0] === today[0] ? since : [];
}

/** The acceptances in a baseline's text, also if it was edited, or holds both sides of a merge conflict. */
export function salvageAcceptances(text: string): Acceptance[] {
  const [ours = [], theirs = ours] = sidesOf(text).map(acceptancesIn);
  const onlyOurs = without(ours, theirs);
  return onlyOurs.length === 0 ? theirs : [...onlyOurs, ...theirs].sort((a, b) => Date.parse(b.on) - Date.parse(a.on));
}

/** Reads only the list, which ends the file: what git has merged of the figures need not be valid JSON. */
function acceptancesIn(text: string): Acceptance[] {
  const [, list = '[]'] = /"accepted":\s*(\[[\s\S]*\])/.exec(text) ?? [];
  try {
    return z.array(acceptanceSchema).parse(JSON.parse(list));
  } catch {
    return [];
  }
}

/** Equal entries cancel one by one, from the oldest, since the same change can be accepted twice on one day. */
function without(all: readonly Acceptance[], known: readonly Acceptance[]): Acceptance[] {
  const rest = [...all];
  for (const entry of known) {
    const at = rest.findLastIndex((each) => isDeepStrictEqual(each, entry));
    if (at >= 0) rest.splice(at, 1);
  }
  return rest;
}
