import { DECISION_BY_OPERATOR } from '../../../record/schema.ts';
import type { StoreEvent } from '../../../store/events.ts';
import type { AdminPlanned, AdminState, AdminTraced, BlockTrace, NodeStatus } from '../../../store/messages/admin.ts';
import type { MetadataReply } from '../../../store/messages/metadata.ts';

/** A line of the answer to an operator's query, in the format in which the record stores decisions. */
type AnswerLine = Extract<StoreEvent, { kind: 'decision' }>;

/** The longest list in one answer. A plan may have a move for every partition. */
const MAX_LINES = 100;

/** Formats the answer to an operator's query, one fact a line. Replies to orders give no lines. */
export function formatAnswer(reply: MetadataReply): AnswerLine[] {
  switch (reply.kind) {
    case 'admin.state':
      return [statusLine(reply), ...truncateLines(reply.nodes.filter(isNotable).map(nodeLine), 'nodes')];
    case 'admin.planned':
      return [
        planLine(reply),
        ...truncateLines(reply.moves.map(moveLine), 'moves'),
        ...truncateLines(whyNone(reply), 'nodes'),
      ];
    case 'admin.traced':
      return [locationLine(reply), ...truncateLines(reply.blocks.map(blockLine), 'blocks')];
    default:
      return [];
  }
}

function answerLine(subject: string, chose: string, why: string, rejected: AnswerLine['rejected'] = []): AnswerLine {
  return { kind: 'decision', by: DECISION_BY_OPERATOR, subject, chose, why, rejected };
}

function truncateLines(all: readonly AnswerLine[], what: string): readonly AnswerLine[] {
  if (all.length <= MAX_LINES) return all;
  return [...all.slice(0, MAX_LINES), answerLine(what, `${all.length - MAX_LINES} more`, 'left out')];
}

function statusLine({ map, objects, nodes, openMoves, lostBlocks, garbageBlocks, paused }: AdminState): AnswerLine {
  const notable = nodes.filter(isNotable).length;
  const why = [
    `${notable === 0 ? 'all' : nodes.length - notable} of ${nodes.length} data nodes are healthy`,
    `${openMoves} moves open`,
    ...(lostBlocks > 0 ? [`${lostBlocks} blocks lost`] : []),
    ...(garbageBlocks > 0 ? [`${garbageBlocks} blocks still to be deleted`] : []),
    ...(paused.rebalance ? ['rebalancing is paused'] : []),
    ...(paused.repair ? ['repair is paused'] : []),
  ];
  return answerLine('status', `${objects} objects at epoch ${map.epoch}`, why.join('; '));
}

function isNotable({ reasons }: NodeStatus): boolean {
  return reasons.length > 0;
}

function nodeLine({ node, liveness, membership, gray, fullness, reasons, next }: NodeStatus): AnswerLine {
  const state = [liveness, membership, ...(gray ? ['gray'] : []), ...(fullness === 'ok' ? [] : [fullness])];
  return answerLine(node, state.join(', '), [...reasons, ...(next === '' ? [] : [`next: ${next}`])].join('; '));
}

function planLine({ moves, whyNone, before, after }: AdminPlanned): AnswerLine {
  if (whyNone !== undefined) return answerLine('plan', 'nothing to move', whyNone.why);
  const change = (from: number, to: number) => `${from.toFixed(3)} → ${to.toFixed(3)}`;
  const why = `fullest node ${change(before.max, after.max)} of its share, deviation ${change(before.deviation, after.deviation)}`;
  return answerLine('plan', `${moves.length} to move`, why);
}

/** For each node, the rule that forbids a move. */
function whyNone({ whyNone }: AdminPlanned): AnswerLine[] {
  return (whyNone?.rejected ?? []).map(({ option, why }) => answerLine(option, 'no move', why));
}

function moveLine({ partition, from, to, cause, bytes, why, held }: AdminPlanned['moves'][number]): AnswerLine {
  const rejected = held === '' ? [] : [{ option: 'begin now', why: held }];
  return answerLine(`partition ${partition}`, `${from} → ${to}, ${bytes} bytes`, `${cause}: ${why}`, rejected);
}

function locationLine({ key, state, words }: AdminTraced): AnswerLine {
  return answerLine(key, state, words.join('; '));
}

function blockLine({ block, holders, words }: BlockTrace): AnswerLine {
  const held = holders.filter(({ copy }) => copy === 'held').map(({ node }) => node);
  const others = holders.flatMap(({ node, role, copy, why }) =>
    copy === 'held' ? [] : [{ option: `${node}, ${role}`, why: `${copy}: ${why}` }],
  );
  return answerLine(`partition ${block.partition}`, `on ${held.join(', ') || 'no node'}`, words.join('; '), others);
}
