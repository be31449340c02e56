import { type Decision, type LedgerEntry, OPERATOR, type RunRecord } from '../../../sim/record/schema.ts';
import { formatBytes, formatMs, formatNumber, formatPercent, NO_SAMPLE, shorten } from '../../answer/format.ts';
import type { PageData } from '../../charts/data/model.ts';
import { lastIdleDecision } from '../../compare/topics/explanations.ts';
import { type Html, html } from '../html.ts';

/** The number of decisions that a table samples. The page says how many more there are. */
const MAX_DECISIONS = 30;

/**
 * A table of at most `most` moves of one variant, with their nodes, their reasons and their effect on data imbalance.
 */
export function movesTable(record: RunRecord, variant: number, most: number): Html {
  const { entries, omitted } = record.ledger;
  if (entries.length === 0) return html`<p class="muted">No moves.</p>`;
  const shown = sampleEvenly(entries, most);
  const hidden = entries.length - shown.length + omitted;
  return html`<div class="scroll" tabindex="0" role="region" aria-label="Moves"><table class="tiles"><thead><tr><th>Start</th><th class="text">Cause</th><th>Partition</th><th class="text">From → to</th><th>Size</th><th>Took</th><th class="text">Outcome</th><th class="text">Why</th><th class="text">Disks more even</th></tr></thead><tbody>
${shown.map(
  (move) =>
    html`<tr><td data-of="Start">${formatMs(move.startMs)}</td><td data-of="Cause" class="text">${move.cause}</td><td data-of="Partition">${move.partition}</td><td data-of="Nodes" class="text name">${shorten(move.from, 24)} → ${shorten(move.to, 24)}</td><td data-of="Size">${formatBytes(move.bytes)}</td><td data-of="Took">${move.endMs === null ? '–' : formatMs(move.endMs - move.startMs)}</td><td data-of="Outcome" class="text ${move.outcome === 'failed' ? 'bad' : ''}">${move.outcome}</td><td data-of="Why" class="long">${shorten(move.why, 160)}${decisionLink(record, variant, move)}</td><td data-of="Evened" class="text">${describeImbalanceChange(move)}</td></tr>`,
)}</tbody></table></div>${hidden > 0 ? html`<p class="muted">${hidden} more moves are in the record or counted there; the totals above take all.</p>` : null}`;
}

/** Explains why the rebalancer stopped, with the rule that blocked further moves for each node. */
export function standstillTable(record: RunRecord): Html {
  const rest = lastIdleDecision(record);
  if (rest === null) return html`<p class="muted">The rebalancer was still at work, or the record does not say.</p>`;
  const reason = html`<p>At ${formatMs(rest.atMs)} it chose to ${rest.chose}: ${shorten(rest.why, 600)}.</p>`;
  if (rest.rejected.length === 0) return reason;
  return html`${reason}
<div class="scroll" tabindex="0" role="region" aria-label="Why nothing moves"><table><thead><tr><th class="text">Node</th><th class="text">Why it neither gives nor takes</th></tr></thead><tbody>
${rest.rejected.map(({ option, why }) => html`<tr><th class="text name" scope="row">${shorten(option, 40)}</th><td class="long">${shorten(why, 300)}</td></tr>`)}</tbody></table></div>`;
}

/** A link from a move to the decision that caused it. */
function decisionLink({ decisions }: RunRecord, variant: number, move: LedgerEntry): Html | null {
  const decision = findDecisionForMove(move, decisions);
  if (decision === undefined) return null;
  return html`<br><a href="#${decisionId(decisions, variant, decision)}">Decision on partition ${move.partition}</a>`;
}

function decisionId({ entries }: RunRecord['decisions'], variant: number, decision: Decision): string {
  return `decision-${variant}-${entries.indexOf(decision)}`;
}

/**
 * Shows data imbalance before and after a move. An increase is marked as bad only for joins and load moves, since other
 * moves do not aim at balance.
 */
function describeImbalanceChange({ helped, bytes, cause }: LedgerEntry): Html {
  if (helped === null || bytes === 0) return html`<span class="muted">–</span>`;
  const before = formatNumber(helped.before);
  const after = formatNumber(helped.after);
  if (before === after) return html`<span class="muted">unchanged: ${after}</span>`;
  if (helped.after < helped.before) return html`<span class="good">yes: ${before} → ${after}</span>`;
  return html`<span class="${cause === 'join' || cause === 'load' ? 'bad' : 'muted'}">no: ${before} → ${after}</span>`;
}

export function phaseTable(record: RunRecord): Html {
  if (record.phases.length === 0) return html`<p class="muted">The record holds no phases.</p>`;
  const ms = (value: number | null): string => (value === null ? NO_SAMPLE : formatMs(value));
  return html`<div class="scroll" tabindex="0" role="region" aria-label="Phases"><table><thead><tr><th class="text">Phase</th><th>From</th><th>To</th><th>Requests</th><th>Goodput</th><th>Failed</th><th>Unknown</th><th>p50</th><th>p99</th><th>Longest</th><th>Peak-to-mean</th></tr></thead><tbody>
${record.phases.map(
  (phase) =>
    html`<tr><th class="text name" scope="row">${shorten(phase.name, 48)}</th><td>${formatMs(phase.startMs)}</td><td>${formatMs(phase.endMs)}</td><td>${formatNumber(phase.requests, 9)}</td><td>${formatNumber(phase.goodputPerS)}/s</td><td class="${phase.failed > 0 ? 'bad' : ''}">${formatNumber(phase.failed, 9)}</td><td class="${phase.unknown > 0 ? 'bad' : ''}">${formatNumber(phase.unknown, 9)}</td><td>${ms(phase.p50Ms)}</td><td>${ms(phase.p99Ms)}</td><td>${ms(phase.maxMs)}</td><td>${phase.peakToMean === null ? NO_SAMPLE : formatNumber(phase.peakToMean)}</td></tr>`,
)}</tbody></table></div>`;
}

/**
 * Tables of all answers to operators' queries, and of a sample of decisions with their rejected options. The sample
 * includes every decision that {@link movesTable} links to when it lists `mostMoves` moves.
 */
export function decisionTable(record: RunRecord, variant: number, mostMoves: number): Html {
  const { entries, omitted } = record.decisions;
  if (entries.length === 0) return html`<p class="muted">No decisions were recorded.</p>`;
  const replies = entries.filter(({ by }) => by === OPERATOR);
  const decided = entries.filter(({ by }) => by !== OPERATOR);
  const linked = sampleEvenly(record.ledger.entries, mostMoves).map((move) =>
    findDecisionForMove(move, record.decisions),
  );
  const kept = new Set([...sampleEvenly(decided, MAX_DECISIONS), ...linked]);
  const shown = decided.filter((decision) => kept.has(decision));
  const idOf = (decision: Decision): string => decisionId(record.decisions, variant, decision);
  const hidden = decided.length - shown.length + omitted;
  const answers = replies.length === 0 ? null : reasonsTable('Answers to the operator', 'Is', replies, 1_000, idOf);
  return html`${answers}${reasonsTable('Decisions', 'Chose', shown, 160, idOf)}${hidden > 0 ? html`<p class="muted">${hidden} more decisions are in the record or counted there.</p>` : null}`;
}

function reasonsTable(
  caption: string,
  verb: string,
  rows: readonly Decision[],
  mostOfWhy: number,
  idOf: (decision: Decision) => string,
): Html {
  return html`<div class="scroll" tabindex="0" role="region" aria-label="${caption}"><table class="tiles"><thead><tr><th>At</th><th class="text">Who</th><th class="text">On</th><th class="text">${verb}</th><th class="text">Why</th><th class="text">Rejected</th></tr></thead><tbody>
${rows.map(
  (decision) =>
    html`<tr id="${idOf(decision)}"><td data-of="At">${formatMs(decision.atMs)}</td><td data-of="Who" class="text">${shorten(decision.by, 30)}</td><td data-of="On" class="text name">${shorten(decision.subject, 30)}</td><td data-of="${verb}" class="long">${shorten(decision.chose, 90)}</td><td data-of="Why" class="long">${shorten(decision.why, mostOfWhy)}</td><td data-of="Rejected" class="long">${decision.rejected.length === 0 ? html`<span class="muted">–</span>` : decision.rejected.slice(0, 4).map((other, i) => html`${i > 0 ? html`<br>` : ''}${shorten(other.option, 60)}: ${shorten(other.why, 100)}`)}</td></tr>`,
)}</tbody></table></div>`;
}

/** Evenly spaced entries, including the first and the last, so that a long list still covers the whole run. */
function sampleEvenly<T>(entries: readonly T[], limit: number): readonly T[] {
  if (entries.length <= limit) return entries;
  const picked = new Set(Array.from({ length: limit }, (_, i) => Math.round((i * (entries.length - 1)) / (limit - 1))));
  return entries.filter((_, i) => picked.has(i));
}

/**
 * A table of phases by variants. Each cell has the p99 and the share of requests that failed or had an unknown outcome.
 */
export function phaseMatrix(records: readonly RunRecord[], page: PageData): Html {
  const names = [...new Set(records.flatMap((record) => record.phases.map((phase) => phase.name)))];
  if (names.length === 0) return html`<p class="muted">The records hold no phases.</p>`;
  return html`<div class="scroll sticky" tabindex="0" role="region" aria-label="p99 by phase"><table class="phases stacks"><thead><tr><th class="text">p99 by phase (seed ${page.seed})</th>${records.map(({ variant }) => html`<th class="name">${shorten(variant.name, 28)}</th>`)}</tr></thead><tbody>
${names.map(
  (phaseName) =>
    html`<tr><th class="text" scope="row">${shorten(phaseName, 44)}</th>${records.map((record) => {
      const phase = record.phases.find((candidate) => candidate.name === phaseName);
      const name = shorten(record.variant.name, 28);
      if (!phase) return html`<td class="muted" data-of="${name}">${NO_SAMPLE}</td>`;
      const bad = phase.failed + phase.unknown;
      return html`<td data-of="${name}"><span>${phase.p99Ms === null ? NO_SAMPLE : formatMs(phase.p99Ms)}</span>${bad > 0 ? html`<span class="bad small">${phase.requests > 0 ? formatPercent(bad / phase.requests) : formatNumber(bad, 9)} not ok</span>` : null}</td>`;
    })}</tr>`,
)}</tbody></table></div>`;
}

/** A move starts as soon as its decision is committed, so a decision older than this belongs to another move. */
const MAX_LAG_MS = 10_000;

/**
 * The last decision before a move that names its partition, source and target. Undefined if the move only refills an
 * incomplete replica, or if the record omits the decision.
 */
export function findDecisionForMove(move: LedgerEntry, { entries }: RunRecord['decisions']): Decision | undefined {
  return entries.findLast(
    (decision) =>
      decision.atMs <= move.startMs && decision.atMs >= move.startMs - MAX_LAG_MS && isDecisionForMove(decision, move),
  );
}

function isDecisionForMove(decision: Decision, entry: LedgerEntry): boolean {
  const { move } = decision;
  if (move === undefined) return isDecisionForMoveInOlderRecord(decision, entry);
  return move.partition === entry.partition && move.from === entry.from && move.to === entry.to;
}

/** Older records have no `move` field in a decision, so the decision's text is matched instead. */
function isDecisionForMoveInOlderRecord(
  { by, subject, chose }: Decision,
  { partition, from, to }: LedgerEntry,
): boolean {
  if (by === 'rebalance') return subject === `partition ${partition}` && chose === `${from} → ${to}`;
  return by === 'repair' && subject === `partition ${partition} without ${from}` && chose === to;
}
