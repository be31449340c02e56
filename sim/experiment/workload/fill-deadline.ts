import { UserError } from '../../base/errors.ts';
import { formatBytes, formatMs } from '../../base/units.ts';
import type { StoreClient } from '../../store/client/client.ts';
import { deadlineMsFor } from '../../store/client/deadline.ts';
import type { OutcomeHandler } from '../../store/client/outcome.ts';
import type { StoredObject } from '../../traffic/request.ts';
import { orphanGraceMsOf } from '../cluster/settings.ts';
import type { ClusterSpec } from '../schema/scenario-schema.ts';

/** Overruns in a row that end the fill. The first may still have queued behind the blocks of abandoned requests. */
const MAX_OVERRUNS = 3;
/** On a network that loses messages, an overrun may be bad luck. */
const MAX_OVERRUNS_UNDER_LOSS = 100;
/** A client gives up a little early when its next retry would not fit. */
const OVERRUN_SHARE = 0.9;

/** Ends the fill when an object runs out of time although it has the store to itself, since no retry can succeed. */
export class FillDeadlineWatch {
  readonly #cluster: ClusterSpec;
  readonly #graceMs: number;
  #open = 0;
  #started = 0;
  #overruns = 0;

  constructor(cluster: ClusterSpec) {
    this.#cluster = cluster;
    this.#graceMs = orphanGraceMsOf(cluster);
  }

  /** Wraps the handler of a request that starts now. The result throws a UserError that names the setting. */
  watch(client: StoreClient, object: StoredObject, verb: 'stored' | 'read', handler: OutcomeHandler): OutcomeHandler {
    const { clock } = client.host;
    const startedMs = clock.nowMs();
    const deadlineMs = deadlineMsFor(client.config, object.sizeBytes);
    const limitMs = verb === 'stored' ? Math.min(deadlineMs, this.#graceMs) : deadlineMs;
    const wasIdle = this.#open++ === 0;
    const number = ++this.#started;
    return {
      onOutcome: (tag, outcome) => {
        this.#open -= 1;
        const wasAlone = wasIdle && number === this.#started;
        if (outcome.status === 'ok') this.#overruns = 0;
        else if (wasAlone && clock.nowMs() - startedMs >= OVERRUN_SHARE * limitMs) this.#overruns += 1;
        if (this.#overruns < (this.#cluster.network.lossRate ? MAX_OVERRUNS_UNDER_LOSS : MAX_OVERRUNS))
          return handler.onOutcome(tag, outcome);
        throw overrunError(object, verb, limitMs, limitMs >= this.#graceMs - 1);
      },
    };
  }
}

function overrunError({ key, sizeBytes }: StoredObject, verb: string, limitMs: number, isByGrace: boolean): UserError {
  const grace = isByGrace ? ', which must stay below cluster.settings.metadata.orphans.graceMs' : '';
  return new UserError(
    `filling the store: '${key}' of ${formatBytes(sizeBytes)} could not be ${verb} within ${formatMs(limitMs)}; ` +
      `accepted: smaller objects, or a longer cluster.settings.client.deadlineMs${grace}`,
  );
}
