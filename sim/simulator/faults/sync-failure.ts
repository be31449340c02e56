import { z } from 'zod';
import { type DiskOperation, type DiskOverlay, ERROR_RESULTS } from '../disk/disk-operation.ts';
import { defineFault } from './fault.ts';
import { AbortedProcessRestarter, planRestarts } from './shared/restarter.ts';

/**
 * The next syncs fail, and what they should have made durable is lost at the next crash even if later ones succeed
 * (Rebello et al., USENIX ATC 2020). A process that aborts is restarted when the fault ends, if it has an end.
 */
export const syncFailure = defineFault({
  kind: 'sync-failure',
  summary: 'makes the next syncs of each target fail; a process that aborts restarts after the duration',
  counts: 'syncs failed',
  target: 'nodes',
  duration: 'optional',
  params: { syncs: z.number().int().min(1).default(1).describe('how many, on each target') },
  describe: ({ target, params }) =>
    `${params.syncs === 1 ? 'failing sync' : `${params.syncs} failing syncs`} on ${target}`,
  start: ({ world, targets, params, endMs }) => {
    const affected = targets.map((node) => {
      const overlay = new FailingSyncs(params.syncs);
      node.disk.overlays.add(overlay);
      return { node, overlay };
    });
    planRestarts(targets, endMs);
    return {
      stop: () => {
        for (const { node, overlay } of affected) node.disk.overlays.remove(overlay);
        const failed = affected.filter(({ overlay }) => overlay.failed > 0);
        new AbortedProcessRestarter(
          world,
          failed.map(({ node }) => node),
        ).onEvent();
      },
      effects: () => affected.reduce((sum, { overlay }) => sum + overlay.failed, 0),
    };
  },
});

class FailingSyncs implements DiskOverlay {
  failed = 0;
  readonly #syncs: number;

  constructor(syncs: number) {
    this.#syncs = syncs;
  }

  apply(operation: DiskOperation): void {
    if (operation.kind !== 'sync' || !operation.result.ok || this.failed >= this.#syncs) return;
    operation.result = ERROR_RESULTS['io-error'];
    this.failed++;
  }
}
