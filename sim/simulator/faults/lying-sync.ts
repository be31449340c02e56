import type { DiskOperation, DiskOverlay } from '../disk/disk-operation.ts';
import { defineFault } from './fault.ts';
import { applyOverlays } from './shared/apply-overlays.ts';

/**
 * A disk that reports a sync as done while the bytes are still in a volatile cache (a drive that ignores flushes, a
 * controller with a dead battery). It shows only after a crash. The first real sync after the fault makes all earlier
 * data durable.
 */
export const lyingSync = defineFault({
  kind: 'lying-sync',
  summary: 'lets syncs succeed without making data durable, so a crash loses acknowledged writes',
  counts: 'syncs that lied',
  target: 'nodes',
  duration: 'optional',
  params: {},
  describe: ({ target }) => `lying syncs on ${target}`,
  start: ({ targets }) =>
    applyOverlays(
      targets,
      ({ disk }) => disk.overlays,
      () => new LyingSyncs(),
    ),
});

class LyingSyncs implements DiskOverlay {
  touched = 0;

  apply(operation: DiskOperation): void {
    if (operation.kind !== 'sync' || !operation.result.ok) return;
    operation.syncedBytes = 0;
    this.touched++;
  }
}
