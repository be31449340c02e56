import type { PartOrigin } from '../../../experiment/custom/parts.ts';
import type { Family } from '../../../experiment/scenario.ts';
import type { Profile } from '../../../traffic/profile/schema.ts';

/** All that a playground holds beside code: inputs of trials as JSON, and no result. */
export interface PlaygroundConfig {
  readonly name: string;
  /** The scenario as YAML, with the command line's settings, its imported cluster and its outages written out. */
  readonly yaml: string;
  readonly profiles: Readonly<Record<string, Profile>>;
  readonly parts: readonly CustomPartInfo[];
  readonly choices: readonly Choice[];
  /** The variant that said in the comparison which nodes `hottest` stands for. */
  readonly scout: string | undefined;
  /** Whether a drain would start a long run, which the page does not play. */
  readonly hasImportedBytes: boolean;
  readonly initialEdits: Edits;
  readonly timing: Timing;
  /** The figure that decided the comparison, which the picture follows. */
  readonly figure: string;
  /** How `run` is started in the project. */
  readonly runCommand: string;
}

/** The times of the first variant; of `downAfterMs`, the longest of all. */
export interface Timing {
  readonly durationMs: number;
  readonly warmupMs: number;
  readonly downAfterMs: number;
  readonly replaceAfterMs: number;
}

/** A custom part. Its `file` is the path by which the YAML names it. */
export interface CustomPartInfo extends Pick<PartOrigin, 'kind' | 'name' | 'file' | 'label'> {
  readonly namesNodes: boolean;
}

/** What one side can show: a variant, as it is or with another shipped algorithm. */
export interface Choice {
  readonly name: string;
  /** The name, quoted for the shell. */
  readonly shellWord: string;
  readonly variant: string;
  readonly algorithm?: { readonly family: Family; readonly name: string; readonly purpose: string };
}

/** What the reader has chosen. */
export interface Edits {
  /** Names of one or two choices. */
  readonly sides: readonly string[];
  readonly seed: number;
  readonly loadFactor: number;
  /** These two are undefined while they are the scenario's own. */
  readonly durationMs?: number | undefined;
  readonly replaceAfterMs?: number | undefined;
  readonly faults: readonly AddedFault[];
}

/** A fault as scenarios write it, with times in ms. */
export interface AddedFault {
  readonly kind: 'crash' | 'slow-disk' | 'slow-cpu' | 'drain';
  readonly mode?: 'machine' | undefined;
  readonly target: string;
  readonly at: number;
  readonly duration?: number | undefined;
  readonly factor?: number | undefined;
}

export function findProfile({ profiles }: Pick<PlaygroundConfig, 'profiles'>, name: string): Profile {
  const profile = profiles[name];
  if (profile === undefined) throw new Error(`the playground holds no profile ${name}`);
  return profile;
}
