import { formatList } from '../../answer/format.ts';
import type { Baseline } from '../baseline.ts';
import type { IdlePolicy } from '../judge/judge.ts';

/** A baseline that `gate accept` has written. */
export interface StoredBaseline extends Pick<Baseline, 'measurement' | 'further' | 'traits'> {
  /** The file's path, for display. */
  readonly file: string;
  /** What differs from the baseline that it replaces; undefined if it is the first. */
  readonly changes: readonly string[] | undefined;
  readonly idlePolicies: readonly IdlePolicy[];
}

/** The file keeps all changes. */
const MAX_CHANGES = 5;

/** Says what `gate accept` has stored, and what that changes. */
export function describeAccepted(stored: readonly StoredBaseline[]): string {
  const lines = stored.flatMap((baseline) => [
    `${baseline.file}: ${describeContent(baseline)}`,
    ...[...describeChanges(baseline), ...baseline.idlePolicies.map(describeIdlePolicy)].map((line) => `  ${line}`),
  ]);
  const them = stored.length === 1 ? 'it' : 'them';
  return `Stored ${counted(stored.length, 'baseline')}. Commit ${them} with your change.\n${lines.join('\n')}\n`;
}

function describeContent({ measurement: { variants, seeds }, further, traits }: StoredBaseline): string {
  const figures = new Set(Object.values(variants).flatMap((variant) => Object.keys(variant.figures)));
  const names = formatList(Object.keys(variants));
  const algorithms = Object.keys(traits?.algorithms ?? {}).length;
  const withTraits = algorithms === 0 ? '' : `, and the traits of ${counted(algorithms, 'algorithm')}`;
  const again = further === undefined ? '' : ` (${further.seeds.length} for a second look)`;
  return `${counted(figures.size, 'figure')} of ${names} on ${counted(seeds.length, 'seed')}${again}${withTraits}`;
}

function describeChanges({ changes }: StoredBaseline): readonly string[] {
  if (changes === undefined) return [];
  if (changes.length === 0) return ['no significant change from the last baseline'];
  const more = changes.length - MAX_CHANGES;
  return more > 1 ? [...changes.slice(0, MAX_CHANGES), `${more} more changes are listed in the file`] : changes;
}

function describeIdlePolicy({ figure, variants, isOfBound }: IdlePolicy): string {
  const why = isOfBound
    ? 'the moves did not finish, so the baseline is only a lower bound. Try a longer duration'
    : 'it allows every possible value';
  return `the policy on ${figure} cannot fail for ${formatList(variants)}: ${why}`;
}

function counted(count: number, noun: string): string {
  return `${count} ${noun}${count === 1 ? '' : 's'}`;
}
