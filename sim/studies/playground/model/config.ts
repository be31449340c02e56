import type { PluginOrigin } from '../../../experiment/custom/plugins.ts';
import type { Family } from '../../../experiment/schema/scenario-schema.ts';
import type { Profile } from '../../../traffic/profile/schema.ts';

/** The data embedded in a playground page: the inputs of its trials as JSON. It holds no results. */
export interface PlaygroundConfig {
  readonly name: string;
  /** The scenario as YAML, with the command line's settings, its imported cluster and its outages written out. */
  readonly yaml: string;
  readonly profiles: Readonly<Record<string, Profile>>;
  readonly parts: readonly PluginInfo[];
  readonly choices: readonly MenuChoice[];
  /** The nodes, hosts, racks and zones of all variants, which a fault in the address may name. */
  readonly targets: readonly FaultTarget[];
  /** The variant whose run decided, in the comparison, which nodes the fault target `hottest` stands for. */
  readonly pilot: string | undefined;
  /** True if the cluster has imported data, so that a drain would start a long run, which the page cannot play. */
  readonly hasImportedBytes: boolean;
  readonly initialEdits: Edits;
  readonly timing: TimingSettings;
  /** The figure that decided the comparison. The picture plots this figure. */
  readonly figure: string;
  /** The command line that starts `evenkeel run` in the user's project. */
  readonly runCommand: string;
}

export interface FaultTarget {
  /** The target as a scenario writes it: `data-6`, `host:host-1`, `rack:a/r1` or `zone:a`. */
  readonly id: string;
  readonly name: string;
  /** A host, rack or zone has the role `data`. */
  readonly role: string;
  /**
   * What a drain names in place of `id`, which may include gateways and nodes on standby. Metadata refuses to drain
   * those. Empty if the variants differ in it.
   */
  readonly drained?: readonly string[];
}

/** The timing settings of the first variant, except `downAfterMs`, which is the longest of all variants. */
export interface TimingSettings {
  readonly durationMs: number;
  readonly warmupMs: number;
  readonly downAfterMs: number;
  readonly replaceAfterMs: number;
}

/** Describes a plugin, such as a custom algorithm. `file` is the path by which the YAML refers to it. */
export interface PluginInfo extends Pick<PluginOrigin, 'kind' | 'name' | 'file' | 'label'> {
  readonly namesNodes: boolean;
}

/** An entry in a side's menu: a variant, either unchanged or with one algorithm replaced by a shipped one. */
export interface MenuChoice {
  readonly name: string;
  /** The choice's name, quoted for the shell. */
  readonly shellWord: string;
  readonly variant: string;
  readonly algorithm?: { readonly family: Family; readonly name: string; readonly purpose: string };
}

/** The reader's changes to the scenario. */
export interface Edits {
  /** The names of the one or two choices that are compared. */
  readonly sides: readonly string[];
  readonly seed: number;
  readonly loadFactor: number;
  /** The duration and the wait before repair are undefined until the reader changes them. */
  readonly durationMs?: number | undefined;
  readonly replaceAfterMs?: number | undefined;
  readonly faults: readonly AddedFault[];
}

/** A fault that the reader added, in the scenario's format, with times in ms. */
export interface AddedFault {
  readonly kind: 'crash' | 'slow-disk' | 'slow-cpu' | 'drain';
  readonly mode?: 'machine' | undefined;
  readonly target: string | readonly string[];
  readonly at: number;
  readonly duration?: number | undefined;
  readonly factor?: number | undefined;
}

export function findProfile({ profiles }: Pick<PlaygroundConfig, 'profiles'>, name: string): Profile {
  const profile = profiles[name];
  if (profile === undefined) throw new Error(`the playground holds no profile ${name}`);
  return profile;
}
