import { isWorthReporting, lineOf, sentenceOf } from '../answer/findings.ts';
import { formatNotice } from '../answer/notices.ts';
import type { Topic } from './topics/topic.ts';

/** One topic of the answer as text, as `--json` and the API give it. */
export interface Lead extends Omit<Topic, 'role' | 'verdict' | 'findings' | 'details' | 'variant'> {
  /** The topic's verdict, in at most 100 characters. */
  readonly headline?: string;
  /** The findings that deserve a line. */
  readonly why?: readonly string[];
  /** All findings, the most important first. A topic that has only notices gives those. */
  readonly sentences: readonly string[];
}

export function leadOf({ role, verdict, findings, details = [], variant, ...rest }: Topic): Lead {
  const all = [...(role && verdict ? [verdict] : []), ...findings, ...details].filter(isWorthReporting);
  return {
    ...rest,
    ...(verdict && { headline: sentenceOf(verdict) }),
    why: findings.filter(isWorthReporting).map((finding) => lineOf(finding).text),
    sentences: all.length > 0 ? all.map(sentenceOf) : (rest.notices ?? []).map(formatNotice),
  };
}
