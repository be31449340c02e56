import { z } from 'zod';
import { percent } from '../../base/units.ts';
import type { RandomStream } from '../../host.ts';
import { type DiskOperation, type DiskOperationKind, type DiskOverlay, ERROR_RESULTS } from '../disk/disk-operation.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { defineFault, type FaultContext } from './fault.ts';
import { applyOverlays } from './shared/apply-overlays.ts';
import { AbortedProcessRestarter, planRestarts } from './shared/restarter.ts';

/**
 * Some reads fail (a weak sector, a bad cable), and a second try may succeed. A process that aborts is restarted when
 * the fault ends.
 */
export const readErrors = defineFault({
  kind: 'read-errors',
  summary: 'makes a share of the disk reads fail; a process that aborts restarts after the duration',
  counts: 'reads failed',
  target: 'nodes',
  duration: 'optional',
  params: { rate: z.number().gt(0).max(1).describe('share of the reads, 0 to 1') },
  describe: ({ target, params }) => `${percent(params.rate)} failing reads on ${target}`,
  start: (context) => failSome('read', context),
});

/**
 * Writes fail now and then: the state of their bytes is unknown, and nothing written after them in the same file can be
 * trusted to last.
 */
export const writeErrors = defineFault({
  kind: 'write-errors',
  summary:
    'makes a share of the appends fail, which then may or may not survive a crash; a process that aborts restarts after the duration',
  counts: 'appends failed',
  target: 'nodes',
  duration: 'optional',
  params: { rate: z.number().gt(0).max(1).describe('share of the appends, 0 to 1') },
  describe: ({ target, params }) => `${percent(params.rate)} failing writes on ${target}`,
  start: (context) => failSome('append', context),
});

function failSome(
  kind: DiskOperationKind,
  { world, targets, params, random, endMs }: FaultContext<{ readonly rate: number }>,
) {
  const { stop, effects } = applyOverlays(
    targets,
    ({ disk }) => disk.overlays,
    () => new FailingOperations(world.kernel, kind, params.rate, random, endMs === Number.POSITIVE_INFINITY),
  );
  planRestarts(targets, endMs);
  return {
    stop: () => {
      stop();
      if (effects() > 0) new AbortedProcessRestarter(world, targets).onEvent();
    },
    effects,
  };
}

class FailingOperations implements DiskOverlay {
  touched = 0;
  firstFailureMs: number | undefined;
  readonly failedReads: DiskOverlay['failedReads'];
  readonly #kernel: Kernel;
  readonly #kind: DiskOperationKind;
  readonly #rate: number;
  readonly #random: RandomStream;

  constructor(kernel: Kernel, kind: DiskOperationKind, rate: number, random: RandomStream, isPermanent: boolean) {
    this.failedReads = kind === 'read' ? { share: rate, isPermanent } : undefined;
    this.#kernel = kernel;
    this.#kind = kind;
    this.#rate = rate;
    this.#random = random;
  }

  apply(operation: DiskOperation): void {
    if (operation.kind !== this.#kind || !operation.result.ok || this.#random.next() >= this.#rate) return;
    operation.result = ERROR_RESULTS['io-error'];
    this.firstFailureMs ??= this.#kernel.nowMs;
    this.touched++;
  }
}
