import { propertiesOf } from '../../../base/collections.ts';
import type { NodeId } from '../../../host.ts';
import type { FaultKind } from '../../../simulator/faults/fault.ts';

/**
 * Turns a fault like `slow-disk` into one that only reports how slow each disk is, since modelled disks have no
 * operations to slow. Of several such faults the worst counts, as in an ordinary run.
 */
export function modelledSlowDisk(kind: FaultKind, onChange: (node: NodeId, slowdown: number) => void): FaultKind {
  const active = new Set<{ readonly ids: readonly NodeId[]; readonly factor: number }>();
  const slowdownOf = (id: NodeId) =>
    Math.max(1, ...[...active].flatMap(({ ids, factor }) => (ids.includes(id) ? factor : [])));
  return {
    ...kind,
    bind: (spec) => ({
      ...kind.bind(spec),
      start({ targets }) {
        const fault = { ids: targets.map(({ id }) => id), factor: Number(propertiesOf(spec)['factor']) };
        const report = () => {
          for (const id of fault.ids) onChange(id, slowdownOf(id));
        };
        active.add(fault);
        report();
        return {
          effects: () => targets.length,
          stop() {
            active.delete(fault);
            report();
          },
        };
      },
    }),
  };
}
