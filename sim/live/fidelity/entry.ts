import type { TrialScenario } from '../../experiment/schema/scenario-schema.ts';
import { runChild } from '../serve/node-process.ts';
import { LiveNode } from './live-node.ts';
import type { ClusterPlan, ProcessCommand, ProcessStart, Report } from './protocol.ts';
import { rehearsalCluster } from './rehearsal.ts';

async function scenarioOf(root: string, { scenario }: ClusterPlan): Promise<TrialScenario> {
  if (!('reference' in scenario)) return scenario;
  const { loadScenario, resolveVariant } = await import('../../experiment/scenario/load.ts');
  return resolveVariant(await loadScenario(root, scenario.reference, scenario.overrides), scenario.variant).scenario;
}

runChild<ProcessStart, Report, ProcessCommand>(({ root }, parent) => {
  process.on('uncaughtException', ({ message }) => {
    parent.report({ kind: 'failed', reason: message });
    parent.exit(1);
  });
  const load = async (plan: ClusterPlan) => {
    const scenario = await scenarioOf(root, plan);
    const { addedNodes } = plan;
    const cluster = addedNodes === undefined ? scenario.cluster : rehearsalCluster(scenario.cluster, addedNodes);
    return new LiveNode(root, plan, { ...scenario, cluster }, parent);
  };
  let node: Promise<LiveNode> | undefined;
  return {
    async onCommand(command) {
      if (command.kind === 'load') node = load(command.plan);
      const loaded = await node;
      if (command.kind !== 'load') await loaded?.carryOut(command);
      parent.report({ kind: 'done', command: command.kind });
    },
    close: async () => (await node)?.close(),
  };
});
