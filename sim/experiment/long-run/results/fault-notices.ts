import type { NodeId } from '../../../host.ts';
import { notice } from '../../../notices/notice.ts';
import { type Crash, crashesOf } from '../crashes.ts';
import type { PlayedRun } from '../omissions/played-run.ts';

/** Notices about faults that cost less in the run than their reader would expect. */
export function faultNoticesOf(played: PlayedRun) {
  const crashes = crashesOf(played);
  const logMs = outlastedRecordingMs(crashes, played.input);
  return [
    ...(losesNodesTwice(crashes) ? [notice('already-lost', 'decisive', {})] : []),
    ...(logMs === undefined ? [] : [notice('missed-writes-estimated', 'decisive', { logMs })]),
  ];
}

/** Whether a permanent crash hit only nodes that were lost before. */
function losesNodesTwice(crashes: readonly Crash[]): boolean {
  const losses = crashes.filter(({ dataNodes, endMs }) => dataNodes.length > 0 && endMs === Infinity);
  const lost = new Set<NodeId>();
  for (const { dataNodes } of losses.sort((a, b) => a.startMs - b.startMs)) {
    if (dataNodes.every((id) => lost.has(id))) return true;
    for (const id of dataNodes) lost.add(id);
  }
  return false;
}

/** The time that a log with writes covers, or 0 for a profile, if a node returns after longer than that. */
function outlastedRecordingMs(crashes: readonly Crash[], { traffic }: PlayedRun['input']): number | undefined {
  const returning = crashes.filter(({ dataNodes, endMs }) => dataNodes.length > 0 && endMs < Infinity);
  const awayMs = returning.reduce((ms, { startMs, endMs }) => Math.max(ms, endMs - startMs), 0);
  const writes = (load: number) => Boolean(traffic.stepFrom(0, Infinity).loads[load]?.pattern?.writtenBytes);
  return traffic.course.loads
    .map(({ course }) => course.knownWritesMs)
    .find((knownMs, load) => knownMs !== undefined && knownMs < awayMs && writes(load));
}
