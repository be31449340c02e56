import type { NodeId } from '../../host.ts';
import type { OperationEndEvent } from '../operations.ts';
import type { HarmSymptomStats } from '../schema.ts';

/** An attempt at a data node or a gateway that was slow or failed. */
export interface BadAttempt {
  readonly role: 'data' | 'gateway';
  readonly how: 'slow' | 'timeout' | 'error';
  readonly node: NodeId;
  /** The gateway that sent the attempt to a data node, or that received it from a client. */
  readonly gateway: NodeId;
  readonly fromMs: number;
  readonly toMs: number;
}

export interface BlamedStep extends Pick<HarmSymptomStats, 'role' | 'how'> {
  /** The node to blame; '' if no single node is known. */
  readonly node: NodeId;
}

/** A step explains an operation's latency if it took at least this share of it. */
const MIN_LATENCY_SHARE = 1 / 3;
const METADATA_ERRORS = ['metadata-unavailable', 'commit-unanswered', 'unanswered', 'no-map'];
const REFUSALS = new Map<string, BlamedStep>([
  ['overloaded', { role: 'gateway', how: 'overloaded', node: '' }],
  ['unavailable', { role: 'gateway', how: 'no-replica', node: '' }],
  ['no-space', { role: 'data', how: 'no-space', node: '' }],
]);

/**
 * Finds the step at which an operation was lost, or that took most of its time.
 *
 * @param trail - The slow or failed attempts on the operation's key that began during it, ordered by their ends.
 */
export function findBlamedStep(operation: OperationEndEvent, trail: readonly BadAttempt[]): BlamedStep {
  const attempts = trail.map((attempt) => innermost(attempt, trail));
  const { status, error } = operation;
  const isLate = status === 'ok' || error === 'timeout' || METADATA_ERRORS.includes(error);
  const longest = isLate ? longestStep(operation, attempts) : undefined;
  if (longest !== undefined) return { ...longest, how: status === 'ok' ? 'slow' : 'timeout' };
  const failure = attempts.findLast(({ how }) => how !== 'slow');
  if (METADATA_ERRORS.includes(error)) return { role: 'metadata', how: 'timeout', node: '' };
  const refusal = REFUSALS.get(error);
  if (failure === undefined) return refusal ?? { role: 'none', how: isLate ? 'slow' : 'error', node: '' };
  // A data node's own refusal reaches the client under the same name as a gateway's.
  const isPassedOn = failure.role === 'data' && failure.how === 'error' && refusal?.how !== 'no-replica';
  if (refusal === undefined) return failure;
  return isPassedOn ? { ...failure, how: refusal.how } : refusal;
}

/** Blames a timed-out call to a gateway on the data node for which that gateway was waiting, if any. */
function innermost(call: BadAttempt, trail: readonly BadAttempt[]): BadAttempt {
  if (call.role !== 'gateway' || call.how !== 'timeout') return call;
  const inner = trail
    .filter(({ role, gateway }) => role === 'data' && gateway === call.gateway)
    .filter(({ fromMs }) => fromMs >= call.fromMs && fromMs < call.toMs)
    .map((attempt) => ({ ...attempt, toMs: Math.min(attempt.toMs, call.toMs) }));
  if (coveredMs(inner) <= MIN_LATENCY_SHARE * durationOf(call)) return call;
  return { ...call, role: 'data', node: longestOf(inner).node };
}

function longestStep(
  operation: OperationEndEvent,
  attempts: readonly BadAttempt[],
): Omit<BlamedStep, 'how'> | undefined {
  const { latencyMs, metadataMs = 0, gatewayMs = 0, slowestGateway = '' } = operation;
  const attemptsMs = coveredMs(attempts);
  // A gateway's answer includes its wait for data nodes.
  const ownMs = gatewayMs - coveredMs(attempts.filter(({ role }) => role === 'data'));
  const mostMs = Math.max(attemptsMs, metadataMs, ownMs);
  if (mostMs < MIN_LATENCY_SHARE * latencyMs) return undefined;
  if (mostMs === metadataMs) return { role: 'metadata', node: '' };
  if (mostMs === ownMs) return { role: 'gateway', node: slowestGateway };
  return longestOf(attempts);
}

function longestOf(attempts: readonly BadAttempt[]): BadAttempt {
  return attempts.reduce((a, b) => (durationOf(a) >= durationOf(b) ? a : b));
}

function durationOf({ fromMs, toMs }: BadAttempt): number {
  return toMs - fromMs;
}

/** The time during which at least one attempt was open. Attempts may overlap, so their durations cannot be added. */
function coveredMs(attempts: readonly BadAttempt[]): number {
  let covered = 0;
  let earliestMs = Number.POSITIVE_INFINITY;
  for (const { fromMs, toMs } of attempts.toReversed()) {
    covered += Math.max(0, Math.min(toMs, earliestMs) - fromMs);
    earliestMs = Math.min(earliestMs, fromMs);
  }
  return covered;
}
