import { type Notice, notice } from '../../../../sim/notices/notice.ts';
import { defineFindings, type Finding } from '../../../answer/findings.ts';
import { formatNotice } from '../../../answer/notices.ts';
import { isSloMissingSamples, sloKey } from '../../statistics/failures.ts';
import type { DecidedComparison } from '../topic.ts';

const finding = defineFindings({
  unjudged: { label: 'doubt', format: (notices: readonly Notice[]) => notices.map(formatNotice).join('; ') },
});

interface Unjudged {
  readonly notices: readonly Notice[];
  /** The notices that the answer's line already states. */
  readonly inLine: readonly Notice[];
  readonly findings: readonly Finding[];
}

/**
 * The objectives that are neither met nor missed, each with the run's reason. Those of the leading variants share one
 * line, since notes can be crowded out.
 */
export function summariseUnjudgedObjectives({ scorecard, decision, shortlist }: DecidedComparison): Unjudged {
  const groups = Map.groupBy(
    scorecard.slos.filter(isSloMissingSamples),
    (slo) => `${sloKey(slo)} ${slo.whyUnjudged}`,
  ).values();
  const notices = [...groups].flatMap((same) => {
    if (!same[0]?.whyUnjudged) return [];
    const variants = same.map(({ variant }) => variant);
    const seeds = scorecard.seeds.filter((seed) => same.some(({ unjudgedSeeds }) => unjudgedSeeds.includes(seed)));
    return notice('objective-open', variants.some((each) => shortlist.includes(each)) ? 'decisive' : 'detail', {
      label: same[0].label,
      why: same[0].whyUnjudged,
      variants,
      isOfAll: variants.length === scorecard.variants.length,
      seeds: same.some(({ metSeeds }) => metSeeds > 0) ? seeds : null,
    });
  });
  const leaders = decision.front?.leaders ?? scorecard.variants;
  const inLine = notices.filter(({ facts }) => facts.variants.some((variant) => leaders.includes(variant)));
  return { notices, inLine, findings: inLine.length === 0 ? [] : [finding('unjudged', inLine)] };
}
