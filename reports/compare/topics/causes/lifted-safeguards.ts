import { type Notice, notice } from '../../../../sim/notices/notice.ts';
import type { DecidedComparison } from '../topic.ts';

/** Names the safeguard that lost the most requests, if a replay without it has shown that. */
export function harmfulSafeguardNotices({
  comparison: { causes: replays },
  records,
  scorecard,
}: DecidedComparison): Notice[] {
  const [lifted] = (replays?.safeguards ?? [])
    .filter(({ role }) => role === 'cause')
    .sort((a, b) => a.without.harmed - b.without.harmed);
  const record = records.find(({ variant, seed }) => variant.name === lifted?.variant && seed === replays?.seed);
  const acted = record?.interventions?.find(({ kind }) => kind === lifted?.kinds[0]);
  if (lifted === undefined || record === undefined || acted === undefined) return [];
  const proof = {
    variants: scorecard.variants.length > 1 ? [lifted.variant] : [],
    seed: scorecard.seeds.length > 1 ? record.seed : null,
    lifted: lifted.kinds,
    lost: lifted.with.harmed,
    lostWithout: lifted.without.harmed,
  };
  if (acted.kind === 'all-out') return [notice('all-left-out', 'decisive', { ...proof, fromMs: acted.firstMs })];
  const role = acted.kind === 'gateway-budget' ? 'gateway' : 'client';
  return [notice('retries-denied', 'decisive', { ...proof, role, retries: acted.count })];
}
