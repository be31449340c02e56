import { completed, isDefinition, parseOptions } from '../../algorithms/algorithm.ts';
import { PluginCallGuard } from '../../experiment/custom/call-guard.ts';
import { placementGlobals } from '../../experiment/custom/deterministic-globals.ts';
import { withoutNondeterminism } from '../../experiment/custom/forbidden.ts';
import { CALL_CPU_LIMIT_MS } from '../../experiment/custom/hang-watch.ts';
import { runWithHangWatchdog } from '../../experiment/custom/main-thread-watch.ts';
import { importPlugin } from '../../experiment/custom/plugin-file.ts';
import type { Family } from '../../experiment/schema/scenario-schema.ts';

const NODES = ['a', 'b', 'c'].map((zone, i) => ({ id: `data-${i + 1}`, weight: 1, zone, rack: zone, host: zone }));
const METHODS = [
  ['placement', 'replicas'],
  ['rebalancer', 'plan'],
] as const;

/**
 * Recognises a placement or a rebalancer by what its `create` returns, since all definitions look alike.
 * Undefined for a balancer's module, and for a broken file, whose error is reported when the duel loads it.
 */
export async function familyOfFile(file: string): Promise<Family | undefined> {
  try {
    const { definition: given, program } = await importPlugin('placement', file, file, 'duel');
    if (program !== undefined) return program.peek()?.family;
    if (!isDefinition<unknown, object>(given)) return undefined;
    const definition = completed(given);
    const options = parseOptions('placement', definition, {});
    const guard = new PluginCallGuard('placement', given.name, placementGlobals(NODES));
    const create = () => guard.run('create', () => definition.create(NODES, options));
    const built = withoutNondeterminism(() => runWithHangWatchdog(create, CALL_CPU_LIMIT_MS));
    if ('overrun' in built || 'pick' in built.result) return undefined;
    return METHODS.find(([, method]) => method in built.result)?.[0];
  } catch {
    return undefined;
  }
}
