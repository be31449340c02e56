import { isObject } from '../../input/fields.ts';

/** A value that switches off a limit of time, latency or count, being far above anything that the store reaches. */
export const EFFECTIVELY_UNLIMITED = 1e9;

interface Paced {
  readonly backfillRate?: number | undefined;
  readonly settings: { readonly metadata: Readonly<Record<string, unknown>> };
}

/**
 * Derives transfer limits from `backfillRate`, where the scenario does not set them. The rate is what the user's store
 * achieves beside its clients, so evenkeel's own throttles must not slow it a second time.
 */
export function withBackfillRate<Cluster extends Paced>(cluster: Cluster): Cluster {
  const { backfillRate: bytesPerSecond, settings } = cluster;
  const { transfers: written = {} } = settings.metadata;
  if (bytesPerSecond === undefined || !isObject(written)) return cluster;
  const paced = {
    repairs: EFFECTIVELY_UNLIMITED,
    moves: EFFECTIVELY_UNLIMITED,
    clientP99LimitMs: EFFECTIVELY_UNLIMITED,
    perNode: 1,
    bytesPerSecond,
  };
  return {
    ...cluster,
    settings: { ...settings, metadata: { ...settings.metadata, transfers: { ...paced, ...written } } },
  };
}
