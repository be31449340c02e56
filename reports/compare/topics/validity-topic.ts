import type { ComparisonFacts } from '../../../sim/notices/comparison.ts';
import { notice } from '../../../sim/notices/notice.ts';
import { defineFindings } from '../../answer/findings.ts';
import { shorten } from '../../answer/format.ts';
import { markVariantList } from '../../answer/lines.ts';
import { viewOf } from '../../run/view.ts';
import type { DecidedComparison, TopicFindings } from './topic.ts';
import { findValidityWarnings, type ValidityWarning } from './validity-warnings.ts';

type Urgent = Extract<ComparisonFacts['proviso'], { kind: 'stuck' | 'refused' }>;

/** The kinds of validity warning that explain a figure, but cannot change the decision. */
const MINOR_KINDS: readonly ValidityWarning['kind'][] = ['other-length'];

const finding = defineFindings({
  unfinished: {
    label: 'alarm',
    format: (warning: Urgent) => {
      const { variants, allVariants } = warning;
      const whose = variants.length === allVariants ? '' : ` with ${markVariantList(variants, 'and', 52)}`;
      if (warning.kind === 'refused') return `metadata refused an order of the scenario${whose}`;
      return `${warning.isRefusal ? 'the drain' : 'repair or rebalancing'} never finishes${whose}`;
    },
  },
  obstacle: {
    label: 'alarm',
    section: 'more-on-moves',
    format: (warning: Urgent) => {
      const { why, variant, seed, allVariants, allSeeds } = warning;
      const order = warning.kind === 'refused' ? `"${shorten(warning.order, 80)}" is refused: ` : '';
      const trial = { variant: allVariants > 1 ? variant : null, seed: allSeeds > 1 ? seed : null };
      return [order + shorten(why, 320), trial];
    },
  },
});

/** Reports the validity warnings: as an alarm if the usual answer would mislead, and otherwise as notices. */
export function summariseValidityWarnings({
  records,
  scorecard,
  seed,
  shortlist,
  worstRun,
}: DecidedComparison): TopicFindings[] {
  const isMisfitOfAll = records.every((record) => viewOf(record).fill.lacksRoom);
  const isToldByEnding = ({ kind, variants }: ValidityWarning) =>
    (kind === 'stuck' && isMisfitOfAll) ||
    (['stuck', 'without-fault'].includes(kind) && variants.every((variant) => variant === worstRun?.variant.name));
  const all = findValidityWarnings(records, scorecard, seed).filter((warning) => !isToldByEnding(warning));
  const noticeOf = ({ isUrgent, ...warning }: ValidityWarning) => {
    const matters =
      isUrgent || (!MINOR_KINDS.includes(warning.kind) && warning.variants.some((each) => shortlist.includes(each)));
    const facts = { ...warning, allVariants: scorecard.variants.length, allSeeds: scorecard.seeds.length };
    return notice('proviso', matters ? 'decisive' : 'detail', facts);
  };
  return [true, false].flatMap((isUrgent): TopicFindings | [] => {
    const provisos = all.filter((warning) => warning.isUrgent === isUrgent);
    const notices = provisos.map(noticeOf);
    const first = notices[0]?.facts;
    if (first === undefined) return [];
    const topic = { kind: 'provisos', findings: [], notices, facts: { provisos } };
    if (!isUrgent || (first.kind !== 'stuck' && first.kind !== 'refused')) return topic;
    return { ...topic, role: 'alarm', verdict: finding('unfinished', first), findings: [finding('obstacle', first)] };
  });
}
