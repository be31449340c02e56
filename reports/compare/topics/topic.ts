import type { Notice } from '../../../sim/notices/notice.ts';
import type { Finding, Trial } from '../../answer/findings.ts';
import type { Decision } from '../decision/decide.ts';
import type { Scorecard } from '../statistics/scorecard.ts';

export type { Compared } from '../decision/compared.ts';

/** What one topic of a comparison, such as a sweep or a hotspot, has found. */
export interface Topic {
  readonly kind: string;
  /**
   * `question`: the scenario asks about this topic, so it stands in for the usual verdict and its findings.
   * `alarm`: an assumption behind the figures fails, which comes before any other verdict.
   * `advice`: it says what to do next, so its findings come before all others of their labels.
   */
  readonly role?: 'question' | 'alarm' | 'advice' | undefined;
  /** The headline if the topic has a role. Its words must fit 100 characters. */
  readonly verdict?: Finding;
  /** The findings that deserve a line, the most important first. */
  readonly findings: readonly Finding[];
  /** The findings for the page and `--verbose` only. */
  readonly details?: readonly Finding[];
  /** A notice is no note if a line was made from the same object of facts. */
  readonly notices?: readonly Notice[];
  /** The variant that the findings are about, which the picture then shows. */
  readonly variant?: string | undefined;
  /** A table that takes the place of the table of variants. */
  readonly table?: { readonly head: readonly string[]; readonly rows: readonly (readonly string[])[] };
  /** Variants that all outputs leave out, because their figures would mislead. */
  readonly withheld?: readonly string[];
  /** For `--json`: the decision that the verdict states, its recommended variants, and the values behind it all. */
  readonly decision?: Decision;
  readonly best?: readonly string[];
  readonly facts?: object;
}

/** @param seed - Null for means over the seeds. */
export function trialOf({ variants, seeds }: Scorecard, variant: string, seed: number | null = null): Trial {
  return { variant: variants.length > 1 ? variant : null, seed: seeds.length > 1 ? seed : null };
}
