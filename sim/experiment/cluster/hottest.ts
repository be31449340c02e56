import type { NodeId } from '../../host.ts';
import type { ParsedScenarioFault } from '../schema/scenario-schema.ts';

/** Whether a fault targets the `hottest` node, which is known only while the trial runs. */
export function targetsHottest({ target, other }: ParsedScenarioFault): boolean {
  return /"(rack-of:)*hottest"/.test(JSON.stringify([target, other]));
}

/** Chooses the node that the target `hottest` means, for each such fault in turn. */
export class HottestNodeChooser {
  readonly chosen: (NodeId | undefined)[] = [];
  readonly #preset: readonly (NodeId | undefined)[];

  /**
   * @param preset - The nodes that another variant chose on this seed. A preset node that is not running is ignored.
   */
  constructor(preset: readonly (NodeId | undefined)[] = []) {
    this.#preset = preset;
  }

  /**
   * Picks the hottest node for the next fault.
   *
   * @param loads - The recent load of each running data node.
   */
  next(loads: ReadonlyMap<NodeId, number>): readonly NodeId[] {
    const preset = this.#preset[this.chosen.length];
    const [own] = [...loads].sort((a, b) => b[1] - a[1])[0] ?? [];
    const node = preset !== undefined && loads.has(preset) ? preset : own;
    this.chosen.push(node);
    return node === undefined ? [] : [node];
  }
}
