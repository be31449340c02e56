import { formatMs, formatNumber } from '../../../../reports/answer/format.ts';
import type { BackendWithFeedback, PickCall } from '../../../experiment/replay/result.ts';
import type { ClusterSpec } from '../../../experiment/schema/scenario-schema.ts';
import { fitToLine, nodeName, nodeTable } from './screen.ts';

export function summarizePick({ picked, gateway }: PickCall): string {
  return `picked ${picked} on ${gateway}`;
}

export function describePickInFull(
  { request, eligible, backends, picked, atMs }: PickCall,
  cluster: ClusterSpec,
): string[] {
  const { key, keyHash } = request;
  const lastAnswer = ({ done }: BackendWithFeedback) => {
    if (done === undefined) return 'none yet';
    const age = done.atMs === null || atMs === null ? 'before 0 s' : `${formatMs(atMs - done.atMs)} ago`;
    return `${done.outcome} in ${formatMs(done.latencyMs)}, ${age}`;
  };
  return [
    fitToLine(`Given ${eligible.length} eligible of ${backends.length} backends, keyHash ${keyHash}, key ${key}`),
    nodeTable(eligible, ({ id, inFlight }) => (id === picked ? Infinity : inFlight), {
      backend: ({ id }) => `${nodeName(id, cluster)}${id === picked ? ', picked' : ''}`,
      zone: ({ zone }) => zone,
      weight: ({ weight }) => formatNumber(weight),
      inFlight: ({ inFlight }) => String(inFlight),
      'last onDone': lastAnswer,
      ...(eligible.some(({ feedback }) => feedback) && { 'last onFeedback': formatLastFeedback }),
    }),
  ];
}

function formatLastFeedback({ feedback }: BackendWithFeedback): string {
  if (feedback === undefined) return 'none yet';
  return `${feedback.inFlight} open, ${formatMs(feedback.kind === 'probe' ? feedback.latencyMs : feedback.serviceMs)}`;
}
