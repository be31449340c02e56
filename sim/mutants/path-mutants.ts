import type { Mutant } from './mutant.ts';

const MAPS = 'sim/store/metadata/map-cache.ts';
const READS = 'sim/store/metadata/lookup-handler.ts';

/** Defects on the request path: clients, gateways, their cluster map, and the network. */
export const PATH_MUTANTS: readonly Mutant[] = [
  {
    id: 'gateway-acknowledges-too-early',
    description: 'a write is answered when it was sent, before any replica has it, as if all had',
    edits: [
      {
        file: 'sim/store/gateway/write-fanout.ts',
        find: 'if (this.#votes >= writeQuorum) this.#answer();',
        replace:
          'if (this.#votes < this.#targets.length) this.#acked = this.#targets.map(({ id }) => id);\n    if (writeQuorum > 0) this.#answer();',
      },
    ],
    expects: ['I1', 'I2-linearizable', 'I8-answers'],
    because: 'a replica that was down or full never gets the block, and metadata does not know',
    focus: 'power-cuts',
  },
  {
    id: 'gateway-counts-one-as-quorum',
    description: 'a write is answered when the first replica has it, as if all had',
    edits: [
      {
        file: 'sim/store/gateway/write-fanout.ts',
        find: 'if (this.#votes >= writeQuorum) this.#answer();',
        replace:
          'if (this.#votes >= 1) {\n      this.#acked = this.#targets.map(({ id }) => id);\n      this.#answer();\n    }',
      },
    ],
    expects: ['I1', 'I2-linearizable', 'I8-answers'],
    because: 'the loss of fewer than W disks loses it, or stragglers never get it',
    focus: 'lone-replicas',
  },
  {
    id: 'gateway-misses-last-copy',
    description: 'after a replica that lacks the block, a read goes on only if the retry budget allows it',
    edits: [
      {
        file: 'sim/store/gateway/read-proxy.ts',
        find: 'if (this.#replicasBut(this.#tried).length > 0)',
        replace: 'if (this.#replicasBut(this.#tried).length > 0 && this.#gateway.budget.spend())',
      },
    ],
    expects: ['I8-last-copy'],
    because: 'reads fail while a healthy replica holds the block',
    focus: 'last-copies',
  },
  {
    id: 'gateway-retries-without-end',
    description: 'the retry budget never runs out',
    edits: [
      {
        file: 'sim/algorithms/retry-budgets/token-bucket.ts',
        find: 'if (this.#tokens < 1) return false;',
        replace: '',
      },
    ],
    expects: ['I15'],
    because: 'retries grow with failures instead of with requests',
    focus: 'scarce-retries',
  },
  {
    id: 'gateway-picks-strangers',
    description: 'a read is sent to any data node that is up, whether it holds the partition or not',
    edits: [
      {
        file: 'sim/store/gateway/health/replica-selector.ts',
        find: 'healthy: keep(all, isHealthy),',
        replace: 'healthy: keep(this.#pool.table, isHealthy),',
      },
    ],
    expects: ['I15'],
    because: 'picks are not among those that are eligible',
  },
  {
    id: 'map-is-asked-for-once',
    description: 'a process that missed a map notification never polls for a newer map',
    edits: [
      {
        file: MAPS,
        find: 'if (this.#isStopped) return;\n    this.#refresh();\n    this.#host.timers.after(this.#pollMs',
        replace: 'if (this.#isStopped) return;\n    this.#host.timers.after(this.#pollMs',
      },
    ],
    expects: ['I14'],
    because: 'a push that is lost is never repeated',
    focus: 'lossy-operations',
  },
  {
    id: 'map-is-told-twice',
    description: 'a process that polls for a newer map gets the same one again, and installs it',
    edits: [
      {
        file: READS,
        find: 'if (request.knownEpoch >= state.map.epoch)',
        replace: 'if (request.knownEpoch > state.map.epoch)',
      },
      { file: MAPS, find: 'reply.map.epoch > this.epoch', replace: 'reply.map.epoch >= this.epoch' },
    ],
    expects: ['I14'],
    because: 'a watcher is promised each event once',
  },
  {
    id: 'map-goes-back',
    description: 'members serve whichever map they have, and a process installs it even if it is older than its own',
    edits: [
      { file: READS, find: 'if (withinMs !== undefined && ', replace: "if (request.kind === 'map.get' || " },
      { file: READS, find: 'this.#log.isFreshWithin(withinMs))', replace: 'this.#log.isFreshWithin(withinMs ?? 0))' },
      {
        file: READS,
        find: 'if (request.knownEpoch >= state.map.epoch)',
        replace: 'if (request.knownEpoch === state.map.epoch)',
      },
      { file: MAPS, find: 'reply.map.epoch > this.epoch', replace: 'reply.map.epoch !== this.epoch' },
    ],
    expects: ['I14'],
    because: 'a watcher is promised events in their order',
    focus: 'watches',
  },
  {
    id: 'client-hides-doubt',
    description: 'an unanswered write is reported as failed, though it may have been applied',
    edits: [
      {
        file: 'sim/store/client/put.ts',
        find: 'if (this.#inDoubt) this.leaveUnknown(error, this.#checksum);\n    else this.fail(error, this.#checksum);',
        replace: 'this.fail(error, this.#checksum);',
      },
    ],
    expects: ['I1', 'I2', 'I2-linearizable', 'I11'],
    because: 'other clients read a write that was reported as failed',
    focus: 'elections',
  },
  {
    id: 'client-remembers-the-wrong-body',
    description: 'the previous version’s body is cached under the newest version',
    edits: [{ file: 'sim/store/client/object-cache.ts', find: ': same?.body;', replace: ': known?.body;' }],
    expects: ['I2', 'I2-linearizable', 'I11'],
    because: 'a read returns stale data as the newest version',
  },
  {
    id: 'raft-draws-from-the-machine',
    description: 'the election timeout is drawn from an unseeded source',
    edits: [
      {
        file: 'sim/store/raft/core/member.ts',
        find: 'this.#electionTimeoutTicks = electionTicks + this.#draw.below(electionTicks);',
        replace: 'this.#electionTimeoutTicks = electionTicks + Math.floor(Math.random() * electionTicks);',
      },
    ],
    expects: ['I17'],
    because: 'the same seed gives another run the next time',
    focus: 'played-twice',
  },
  {
    id: 'world-counts-twice',
    description: 'a message that arrives is counted twice',
    edits: [{ file: 'sim/simulator/fabric.ts', find: 'to.messagesIn++;', replace: 'to.messagesIn += 2;' }],
    expects: ['I18'],
    because: 'more messages arrive than were sent',
  },
];
