/** What a setting needs in order to act. `reads` are gets and heads. */
export type SettingNeed =
  | 'gets'
  | 'reads'
  | 'puts'
  | 'cacheable-gets'
  | 'figure-of-gets'
  | 'second-replica'
  | 'read-cache'
  | 'erasure-code'
  | 'long-run';

/** The facts of each kind of notice about a setting that the user gave, and that does nothing, or more than it says. */
export type SettingFacts = {
  /** `others` are further variants in which the same happened. `isPartial`: the policy was on for a part of the run. */
  'switched-off': {
    variant: string;
    others?: readonly string[];
    policy: string;
    why: string;
    isPartial?: true | undefined;
  };
  /** `option` gave the value, or else the scenario's file. `by` is the path that the variants set. */
  'replaced-by-variant': { setting: string; option: string | null; by: string; variants: readonly string[] };
  /** A variant has its own `faults`, and so lacks the scenario's faults of these kinds. */
  'faults-replaced': { kinds: readonly string[] };
  /** `--set` gave the value. `by` is the path of the sweep, or of a later `--set`. */
  'replaced-by-option': { setting: string; option: 'sweep' | '--set'; by: string };
  /** Each imported node has its own value for this setting of all data nodes. */
  'replaced-by-listing': { setting: string };
  'setting-cannot-act': { setting: string; need: SettingNeed };
  /** `variant` is null if all variants have these timers. */
  'timers-follow': { timers: readonly { name: string; ms: number }[]; variant: string | null };
};
