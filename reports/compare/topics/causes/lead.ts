import { rankNotices } from '../../../answer/notices.ts';
import { decide, shortlistedVariants } from '../../decision/decide.ts';
import { findLeadersByMean } from '../../decision/leaders-by-mean.ts';
import type { Compared, Lead } from '../lead.ts';
import { findHarms, type Harm, isHurtByLostRequests } from './harm.ts';
import { describeHarm } from './harm-words.ts';
import { interventionNotices } from './interventions.ts';

const MAX_HARMS = 6;
const MAX_WHY = 2;

/** Why requests were lost or slow, and where the store's own logic decided the outcome. */
export function summariseCauses({ comparison, records, card }: Compared): Lead | undefined {
  // In `compare backends` the store only models a proxy's backends, so the store's own behaviour is not reported.
  if (comparison.backends !== undefined) return undefined;
  const atStake = shortlistedVariants(card);
  const isAtStake = ({ variant }: Harm) => atStake.includes(variant);
  const harms = findHarms(records, card)
    .sort((a, b) => Number(isAtStake(b)) - Number(isAtStake(a)))
    .slice(0, MAX_HARMS);
  const { kind, figure } = decide(card);
  const row = card.rows.find((each) => each.figure === figure);
  const front = row && (kind === 'undecided' || kind === 'one-seed') ? findLeadersByMean(row, card) : undefined;
  const notices = interventionNotices(records, card, atStake);
  if (harms.length + notices.length === 0) return undefined;
  const describe = (harm: Harm) => describeHarm(harm, card.variants.length > 1);
  const isAsked = (harm: Harm) =>
    harm.isMissedObjective || kind === 'one-variant' || isHurtByLostRequests(figure ?? '');
  const asked = harms.filter((harm) => isAtStake(harm) && isAsked(harm));
  const ofFirst = asked.filter(({ variant }) => variant === asked[0]?.variant);
  // If no variant stands out, a safeguard of the store may be the reason, so mention it.
  const decisive =
    ['winner', 'ranking', 'one-variant'].includes(kind) || front?.isWide
      ? []
      : rankNotices(notices).filter(({ severity }) => severity === 'decisive');
  const why = [...ofFirst.map(describe), ...decisive.slice(0, 1).map(({ text }) => text)].slice(0, MAX_WHY);
  return { kind: 'causes', isAside: true, why, sentences: harms.map(describe), notices, facts: { harms } };
}
