import { summariseBackends } from './backends/lead.ts';
import { type Answer, answerComparison, describeInterruption } from './decision/answer.ts';
import { type Scorecard, scorecard } from './statistics/scorecard.ts';
import { summariseDemoParts } from './topics/borrowed.ts';
import { summariseCauses } from './topics/causes/lead.ts';
import { summariseHotspot } from './topics/hotspot/lead.ts';
import type { Compared, Lead } from './topics/lead.ts';
import { summariseLongRun, summariseStandInData } from './topics/long-run/lead.ts';
import { summariseProvisos } from './topics/proviso-lead.ts';
import { summariseSweep } from './topics/sweep.ts';

/** The summarisers of all topics, the most important first. Each returns nothing if its topic does not apply. */
const LEADS: readonly ((compared: Compared) => Lead | Lead[] | undefined)[] = [
  ({ comparison, card, records }) => summariseBackends(comparison, card, records),
  summariseSweep,
  summariseLongRun,
  summariseDemoParts,
  summariseCauses,
  summariseHotspot,
  summariseStandInData,
  summariseProvisos,
];

/** The topics of a comparison, and its decision. */
export interface Statement {
  readonly leads: readonly Lead[];
  readonly answer: Answer;
}

export function summariseTopics(compared: Compared): readonly Lead[] {
  return LEADS.flatMap((lead) => lead(compared) ?? []);
}

export type Judged = Compared & Pick<Statement, 'leads'>;

/**
 * Scores a comparison and summarises its topics, leaving out the variants that a topic withholds. All outputs start
 * here.
 */
export function judgeComparison({ comparison, records }: Omit<Compared, 'card'>): Judged {
  const all = { comparison, records, card: scorecard(comparison, records) };
  const leads = summariseTopics(all);
  const withheld = leads.flatMap((lead) => lead.withheld ?? []);
  if (withheld.length === 0) return { ...all, leads };
  const shown = records.filter(({ variant }) => !withheld.includes(variant.name));
  const card = { ...scorecard(comparison, shown), interrupted: all.card.interrupted };
  return { comparison, records: shown, card, leads };
}

export function stateDecision(card: Scorecard, leads: readonly Lead[]): Statement {
  const deciding = leads.find(({ decision }) => decision !== undefined);
  if (deciding?.decision === undefined) return { leads, answer: answerComparison(card) };
  const sentence = [...describeInterruption(card), deciding.sentences[0]].join('. ');
  return { leads, answer: { sentence, ...deciding.decision } };
}
