import type { Comparison, RunRecord } from '../../sim/record/schema.ts';
import { type Answer, answerOf, describeInterruption } from './answer.ts';
import { backendsLead } from './backends/lead.ts';
import type { Decision } from './decide.ts';
import { hotNodesLead, keyLayoutLead } from './hot-nodes-lead.ts';
import { hotspotLead } from './hotspot-lead.ts';
import { borrowedLead } from './load.ts';
import { longRunLead, standInLead } from './long-run.ts';
import { provisoLeads } from './proviso-lead.ts';
import { type Scorecard, scorecard } from './scorecard.ts';
import { sweepLead } from './sweep.ts';

export interface Compared {
  readonly comparison: Comparison;
  readonly records: readonly RunRecord[];
  readonly card: Scorecard;
}

/** What one kind of comparison says first, in the terminal, on the page, in Markdown and in `--json`. */
export interface Lead {
  readonly kind: string;
  /** For the page: at most 100 characters, and no surer than the sentences. */
  readonly headline?: string;
  /** Its headline tells of harm or a failed assumption, and so comes before that of a decision. */
  readonly isUrgent?: boolean;
  /** Without full stops, the most important first. */
  readonly sentences: readonly string[];
  /** Stands on the page below the sentences, and in the terminal in place of the table of variants. */
  readonly table?: { readonly head: readonly string[]; readonly rows: readonly (readonly string[])[] };
  /** The `best` of its decision, for programs. */
  readonly best?: readonly string[];
  /** Replaces the usual decision, and its first sentence the usual answer. */
  readonly decision?: Decision;
  /** Variants whose figures would mislead. */
  readonly withheld?: readonly string[];
  /** Stands after the answer, because the scenario asks about something else. */
  readonly isAside?: boolean;
  /** The values behind the sentences, for programs. */
  readonly facts?: object;
}

/** Each gives undefined for a comparison that is not of its kind. The most important comes first. */
const LEADS: readonly ((compared: Compared) => Lead | Lead[] | undefined)[] = [
  ({ comparison, card, records }) => backendsLead(comparison, card, records),
  sweepLead,
  longRunLead,
  borrowedLead,
  keyLayoutLead,
  hotNodesLead,
  hotspotLead,
  standInLead,
  provisoLeads,
];

/** All that is said before the evidence. */
export interface Statement {
  readonly leads: readonly Lead[];
  readonly answer: Answer;
  /** The sentences that set the scene. */
  readonly before: readonly string[];
  /** The answer, and what follows it. */
  readonly after: readonly string[];
  /** Both together. */
  readonly sentences: readonly string[];
}

export function leadsOf(compared: Compared): readonly Lead[] {
  return LEADS.flatMap((lead) => lead(compared) ?? []);
}

/** The leads of a comparison, and its evidence without the variants that they withhold. Every output starts here. */
export function judge({ comparison, records }: Omit<Compared, 'card'>): Compared & Pick<Statement, 'leads'> {
  const all = { comparison, records, card: scorecard(comparison, records) };
  const leads = leadsOf(all);
  const withheld = leads.flatMap((lead) => lead.withheld ?? []);
  if (withheld.length === 0) return { ...all, leads };
  const shown = records.filter(({ variant }) => !withheld.includes(variant.name));
  const card = { ...scorecard(comparison, shown), interrupted: all.card.interrupted };
  return { comparison, records: shown, card, leads };
}

export function statementOf(card: Scorecard, leads: readonly Lead[]): Statement {
  const deciding = leads.find(({ decision }) => decision !== undefined);
  const [first, ...details] = deciding?.sentences ?? [];
  const sentence = [...describeInterruption(card), first].join('. ');
  const answer = deciding?.decision === undefined ? answerOf(card) : { sentence, ...deciding.decision };
  const others = leads.filter((lead) => lead !== deciding);
  const follows = (lead: Lead) => lead.isAside === true || deciding !== undefined;
  const before = others.flatMap((lead) => (follows(lead) ? [] : lead.sentences));
  const after = [answer.sentence, ...details, ...others.filter(follows).flatMap(({ sentences }) => sentences)];
  return { leads, answer, before, after, sentences: [...before, ...after] };
}
