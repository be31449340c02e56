import { findingAsLine, findingAsSentence, hasFindingText } from '../answer/findings.ts';
import { formatNotice } from '../answer/notices.ts';
import type { TopicFindings } from './topics/topic.ts';

/** One topic of the answer as text, as `--json` and the API give it. */
export interface TopicSummary extends Omit<TopicFindings, 'role' | 'verdict' | 'findings' | 'details' | 'variant'> {
  /** The topic's verdict, in at most 100 characters. */
  readonly headline?: string;
  /** The findings that deserve a line. */
  readonly why?: readonly string[];
  /** All findings, the most important first. A topic that has only notices gives those. */
  readonly sentences: readonly string[];
}

export function topicAsSummary({
  role,
  verdict,
  findings,
  details = [],
  variant,
  ...rest
}: TopicFindings): TopicSummary {
  const all = [...(role && verdict ? [verdict] : []), ...findings, ...details].filter(hasFindingText);
  return {
    ...rest,
    ...(verdict && { headline: findingAsSentence(verdict) }),
    why: findings.filter(hasFindingText).map((finding) => findingAsLine(finding).text),
    sentences: all.length > 0 ? all.map(findingAsSentence) : (rest.notices ?? []).map(formatNotice),
  };
}
