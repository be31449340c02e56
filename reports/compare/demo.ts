import type { Comparison } from '../../sim/record/schema.ts';
import type { Lead } from './lead.ts';

const DEMO = 'web-day';

type Asked = Pick<Comparison, 'scenario' | 'command' | 'replay'>;

/** Says what is not the user's when the demo plays their log. */
export function demoLead({
  comparison: { scenario, command, replay },
}: {
  readonly comparison: Asked;
}): Lead | undefined {
  if (scenario !== DEMO || replay === undefined) return undefined;
  const [hasCluster, hasFaults] = ['cluster.import=', 'faults='].map((setting) => command.includes(setting));
  if (hasCluster && hasFaults) return undefined;
  const what = hasCluster ? 'The faults are' : hasFaults ? 'The cluster is' : 'Cluster and faults are';
  const sentence = `${what} the demo's, not yours. For your own backends: compare backends --trace LOG`;
  return { kind: 'demo', isAside: true, sentences: [sentence] };
}
