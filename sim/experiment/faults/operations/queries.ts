import { z } from 'zod';
import { type ActiveFault, defineFault } from '../../../simulator/faults/fault.ts';
import type { Kernel } from '../../../simulator/kernel/kernel.ts';
import type { ClusterGetter, ReadOnlyAdminRequest } from './operated-cluster.ts';
import { formatAnswer } from './operator-answers.ts';

/** Read-only operations, whose answers are recorded among the decisions. */

const QUERY = { counts: 'questions answered', target: 'none', duration: 'none', params: {}, isPassive: true } as const;
const ASK_AGAIN_MS = 1_000;

export function defineStatusQuery(cluster: ClusterGetter) {
  return defineFault({
    kind: 'ask-status',
    summary: 'asks metadata for the cluster status; the answer is listed among the decisions',
    ...QUERY,
    describe: () => 'ask for the status',
    start: ({ world }) => askLeader(cluster, world.kernel, { kind: 'admin.status' }),
  });
}

export function defineMovePlanQuery(cluster: ClusterGetter) {
  return defineFault({
    kind: 'ask-plan',
    summary: 'asks metadata for a dry run: the moves that it would make now, and their benefit',
    ...QUERY,
    describe: () => 'ask for the plan',
    start: ({ world }) => askLeader(cluster, world.kernel, { kind: 'admin.plan' }),
  });
}

export function defineKeyLocationQuery(cluster: ClusterGetter) {
  return defineFault({
    kind: 'ask-trace',
    summary: 'asks metadata where a key is, and why there',
    ...QUERY,
    params: { key: z.string().min(1).describe('the key to look up') },
    describe: ({ params }) => `ask where ${params.key} is`,
    start: ({ world, params }) => askLeader(cluster, world.kernel, { kind: 'admin.trace', key: params.key }),
  });
}

/** Asks the metadata leader directly, because a message would change the course of the run. */
function askLeader(cluster: ClusterGetter, kernel: Kernel, query: ReadOnlyAdminRequest): ActiveFault {
  let answers = 0;
  const onEvent = () => {
    const console = cluster()?.console;
    const reply = cluster()?.leader?.view.answer(query);
    if (console === undefined || reply === undefined) kernel.schedule(ASK_AGAIN_MS, { onEvent }, 0, undefined);
    else {
      for (const line of formatAnswer(reply)) console.host.trace.emit(line);
      answers++;
    }
  };
  onEvent();
  return { stop: () => {}, effects: () => answers };
}
