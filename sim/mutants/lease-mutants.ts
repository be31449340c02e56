import type { Mutant } from './mutant.ts';

/** Defects of leases and failure detection. */
export const LEASE_MUTANTS: readonly Mutant[] = [
  {
    id: 'metadata-revokes-leases-early',
    description: 'a node is marked down before its lease has run out',
    edits: [
      {
        file: 'sim/store/metadata/leader/failure-detector.ts',
        find: '> this.#settings.downAfterMs && mayMarkDown',
        replace: '> this.#settings.suspectAfterMs && mayMarkDown',
      },
    ],
    expects: ['I13'],
    because: 'the node still believes that it holds the lease',
    focus: 'cut-off',
  },
  {
    id: 'metadata-forgets-leases-at-elections',
    description: 'a new leader marks nodes down that have not reported to it, ignoring the leases of its predecessor',
    edits: [
      {
        file: 'sim/store/metadata/leader/failure-detector.ts',
        find: 'for (const { description } of nodes) this.#lastBeatMs.set(description.id, nowMs);',
        replace: 'for (const { description } of nodes) this.#lastBeatMs.set(description.id, nowMs - 3_600_000);',
      },
      {
        file: 'sim/store/metadata/leader/failure-detector.ts',
        find: 'if (nowMs - lastBeatMs > this.#settings.suspectAfterMs) this.#lastBeatMs.set(id, nowMs);',
        replace: 'if (nowMs < lastBeatMs) this.#lastBeatMs.set(id, nowMs);',
      },
    ],
    expects: ['I13'],
    because: 'leases are revoked that have not run out',
    focus: 'elections',
  },
  {
    id: 'data-gives-up-slow-beats',
    description: 'a node gives up a heartbeat that is not answered within an interval, though its lease lasts longer',
    edits: [
      {
        file: 'sim/store/datanode/heartbeat.ts',
        find: 'for (const { call } of this.#open) call.stopRetrying();',
        replace: 'for (const { call } of this.#open.splice(0)) call.cancel();',
      },
    ],
    expects: ['start', 'I8-answers'],
    because: 'if every answer takes longer, no lease is renewed and no request is served',
    focus: 'slow-metadata',
  },
  {
    id: 'metadata-judges-at-once',
    description:
      'after a restart of everything a new leader does not wait for the nodes that start with it (no safe mode)',
    edits: [
      {
        file: 'sim/store/metadata/leader/safe-mode.ts',
        find: 'this.#active = this.#known > 0;',
        replace: 'this.#active = false;',
      },
    ],
    expects: ['I9-restraint'],
    because: 'nodes are judged to be down that are about to return',
    focus: 'late-nodes',
  },
  {
    id: 'metadata-gives-up-a-zone',
    description: 'all nodes that are down are replaced, even a whole zone at once',
    edits: [
      {
        file: 'sim/store/metadata/leader/replacement.ts',
        find: 'whyGuarded(record, nodes, isOut, WORDS, settings.zoneGuard) ??',
        replace: 'whyGuarded(record, [record], isOut, WORDS, settings.zoneGuard) ??',
      },
    ],
    expects: ['I9-restraint'],
    because: 'the remaining nodes get all the work, though a network fault is the likelier cause',
    focus: 'cut-off',
  },
  {
    id: 'metadata-deposed-leaders-prolong',
    description:
      'a leader renews leases without confirming that it still leads, and waits for its disk before it steps down',
    edits: [
      {
        file: 'sim/store/metadata/service.ts',
        find: "case 'node.heartbeat':",
        replace: `case 'node.heartbeat':
        if (request.kind === 'node.heartbeat') {
          this.#onHeartbeat(request, exchange);
          break;
        }`,
      },
      {
        file: 'sim/store/raft/running-member.ts',
        find: 'return this.#leads && this.core.leads;',
        replace: 'return this.#leads;',
      },
    ],
    expects: ['I13'],
    because: 'the next leader gets no heartbeats from those nodes, and revokes leases that were renewed meanwhile',
    focus: 'hung-leaders',
  },
  {
    id: 'metadata-deposed-leaders-revoke',
    description:
      'a leader judges nodes without asking whether it still leads, and the next one carries out what it finds',
    edits: [
      {
        file: 'sim/store/metadata/planner.ts',
        find: 'if (!this.#stopped) this.#leader.log.read(this, 0);',
        replace: 'this.onReadable();',
      },
      {
        file: 'sim/store/metadata/leader/judge.ts',
        find: 'onProposalFailed(tag: number): void {',
        replace: `onProposalFailed(tag: number): void {
    const { host, log, clock } = this.#leader;
    if (tag === tagLiveness && log.leader !== undefined) {
      const command = { kind: 'nodes.liveness', atMs: clock.nowMs(), changes: this.#found };
      host.network.send(log.leader, { kind: 'nodes.judged', command });
      for (const { node, incarnation, liveness } of this.#found)
        if (liveness === 'down') this.#leader.emit({ kind: 'lease-revoked', node, incarnation, term: log.term });
    }`,
      },
      {
        file: 'sim/store/raft/raft-log.ts',
        find: 'if (!isRaftMessage(message)) return false;',
        replace: `if (message.kind === 'nodes.judged') {
      this.propose(message.command, { onApplied: () => {}, onProposalFailed: () => {} }, 0);
      return true;
    }
    if (!isRaftMessage(message)) return false;`,
      },
    ],
    expects: ['I13'],
    because: 'the old leader revokes leases that the new one has renewed',
    focus: 'hung-leaders',
  },
];
