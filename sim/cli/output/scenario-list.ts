import { basename, dirname } from 'node:path';
import { MAX_COLUMNS, wrapText } from '../../../reports/export/terminal.ts';
import { isBuiltInScenario } from '../../experiment/scenario/file/find.ts';

export interface ListedScenario {
  readonly name: string;
  /** Undefined if the name leads to no single file. */
  readonly path: string | undefined;
  /** Its question, or why it cannot be read. */
  readonly about: string;
  readonly variants: readonly string[];
}

/** The shipped scenarios, by the question that brings a user to them. */
const NAMES_BY_QUESTION: Readonly<Record<string, readonly string[]>> = {
  'Which balancer keeps reads fast?': ['demo', 'web-day', 'flash-crowd', 'warm-caches'],
  'What relieves a hotspot?': ['hot-spot', 'hot-key-doubles', 'hot-range', 'sequential-keys', 'noisy-tenant'],
  'What happens when machines fail?': ['week', 'node-loss', 'rack-loss', 'outages', 'petabyte', 'gfs-recovery'],
  'How do I add, drain or restart nodes?': ['scale-out', 'noon-expansion', 'drain', 'rolling-restart', 'cold-restart'],
  'Copies or an erasure code?': ['host-loss-codes', 'small-objects', 'slow-shard'],
};
const OWN = 'Your scenarios';
const INCIDENTS = 'How do known incidents come about, and what prevents them?';
const NAME_COLUMNS = 21;
const MARGIN = '  ';

/** Formats the scenarios in groups, the user's own first. */
export function formatScenarioList(scenarios: readonly ListedScenario[]): string {
  const groups = Map.groupBy(scenarios, headingOf);
  return [OWN, ...Object.keys(NAMES_BY_QUESTION), INCIDENTS]
    .flatMap((heading) => {
      const entries = groups.get(heading)?.map(formatScenario);
      return entries ? `${heading}\n${entries.join('\n')}\n` : [];
    })
    .join('\n');
}

function headingOf({ name, path }: ListedScenario): string {
  if (path === undefined || !isBuiltInScenario(path)) return OWN;
  if (basename(dirname(path)) === 'incidents') return INCIDENTS;
  return Object.entries(NAMES_BY_QUESTION).find(([, names]) => names.includes(name))?.[0] ?? OWN;
}

function formatScenario({ name, about, variants }: ListedScenario): string {
  const beside = (label: string, text: string) => wrapText(text, MAX_COLUMNS, MARGIN + label.padEnd(NAME_COLUMNS));
  return [
    ...(name.length < NAME_COLUMNS ? [beside(name, about)] : [MARGIN + name, beside('', about)]),
    ...(variants.length > 1 ? [beside('', `variants: ${variants.join(', ')}`)] : []),
  ].join('\n');
}
