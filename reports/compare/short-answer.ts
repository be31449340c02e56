import type { Notice } from '../../sim/notices/notice.ts';
import { type ShapedAnswer, shapeAnswer } from '../answer/answer.ts';
import { counted, formatList } from '../answer/format.ts';
import { firstThatFits } from '../answer/headline.ts';
import { type Opening, summariseDecision } from './decision/headline.ts';
import { describeUndecided } from './race.ts';
import { type Judged, stateDecision } from './statement.ts';
import type { Scorecard } from './statistics/scorecard.ts';
import { commonNotices } from './topics/common-notices.ts';
import type { Lead } from './topics/lead.ts';

const MAX_WHY = 2;

export interface ShortAnswer extends ShapedAnswer {
  /** Further findings, for the page and `--verbose`. */
  readonly more: readonly string[];
}

/**
 * The answer of a comparison, for every output. The headline never claims more than the decision does.
 *
 * @param wasShown - Whether the reader has already seen a notice, so that it need not be repeated as a note.
 */
export function shortAnswer({ leads, ...compared }: Judged, wasShown?: (notice: Notice) => boolean): ShortAnswer {
  const { card } = compared;
  const { answer } = stateDecision(card, leads);
  const topics = leads.filter(({ isAside }) => !isAside);
  const leader = topics.find(({ decision }) => decision !== undefined) ?? topics.find(({ isAlarm }) => !isAlarm);
  const usual = leader === undefined ? summariseDecision(answer, card) : openingOfLead(leader);
  const urgent = topics.find(({ isAlarm }) => isAlarm);
  const alarm = findAlarm(card) ?? (urgent && openingOfLead(urgent));
  const first = alarm === undefined ? usual : { ...alarm, why: [...alarm.why, usual.headline].slice(0, MAX_WHY) };
  const asides = leads.filter((lead) => lead !== leader && lead !== urgent).flatMap(({ why = [] }) => why);
  const why = [...first.why, ...asides].slice(0, Math.max(MAX_WHY, first.why.length + 1));
  const notices = [...leads.flatMap((lead) => lead.notices ?? []), ...commonNotices(compared)];
  const shaped = shapeAnswer({ headline: first.headline, why, notices }, wasShown);
  const shown = [shaped.headline, ...shaped.why, ...shaped.notices.map(({ text }) => text)];
  const more = [
    ...leads.flatMap(({ sentences }) => sentences),
    ...(alarm === undefined && leader === undefined ? [] : [answer.sentence]),
    ...describeUndecided(card),
  ];
  return { ...shaped, more: [...new Set(more)].filter((sentence) => !shown.includes(sentence)) };
}

/** A headline that replaces the answer if a check was violated, the run was interrupted, or custom code failed. */
function findAlarm({ checks, interrupted, broken }: Scorecard): Opening | undefined {
  const violated = new Set(checks.filter(({ violatedSeeds }) => violatedSeeds.length > 0).map(({ id }) => id));
  if (violated.size > 0) {
    const found = `The store violated ${counted(violated.size, 'check')}`;
    return { headline: firstThatFits(`${found}: ${formatList([...violated])}`, found), why: [] };
  }
  if (interrupted !== null) {
    const { finished, planned } = interrupted;
    return { headline: `Interrupted after ${finished} of ${planned} trials: no final answer`, why: [] };
  }
  if (broken.length === 0) return undefined;
  const names = [formatList(broken.map(({ variant }) => variant)), 'A variant'];
  return {
    headline: firstThatFits(...names.map((who) => `${who} failed in custom code, and cannot be compared`)),
    why: [],
  };
}

function openingOfLead({ headline: own, why, sentences }: Lead): Opening {
  const headline = own ?? firstThatFits(...sentences.slice(0, 1));
  return { headline, why: why ?? sentences.filter((sentence) => sentence !== headline).slice(0, MAX_WHY) };
}
