import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { RaftMessage } from './core/messages.ts';
import { addressOf } from './identity.ts';
import { Bench } from './testdata/bench.ts';

const others = (bench: Bench, id: string) => bench.nodes.filter((node) => node !== id);
const voters = (bench: Bench) => bench.process(bench.leader).log.membership.voters;
const selfOf = (bench: Bench, id: string) => voters(bench).find((voter) => addressOf(voter) === id) ?? '';
const rejoinings = (bench: Bench) =>
  bench.events.flatMap((event) => ('by' in event && event.by === 'raft' && 'chose' in event ? [event.chose] : []));

describe('an initial member', () => {
  it('bootstraps the group once all others confirm that none exists', () => {
    const bench = new Bench('late', 3);
    bench.cut('m-3');
    bench.run(2_000);
    expect(bench.acknowledged).toEqual([]);
    bench.heal();
    bench.run(1_000);
    expect(voters(bench)).toEqual(bench.nodes);
    expect(rejoinings(bench)).toEqual([]);
    bench.expectAgreement();
  });
});

describe('a member that has lost its disk', () => {
  it.each([
    ['a follower, wiped', 'follower', 'wipe'],
    ['the leader, wiped', 'leader', 'wipe'],
    ['a follower, its log damaged', 'follower', 'damage'],
    ['the leader, its log damaged', 'leader', 'damage'],
    ['a follower, on another machine', 'follower', 'replace'],
    ['the leader, on another machine', 'leader', 'replace'],
  ] as const)('comes back under a new name by itself: %s', (_name, which, how) => {
    const bench = new Bench('rejoin', 3, { snapshotBytes: 2_048, trailingEntries: 4 });
    bench.paceMs = 10;
    bench.run(1_000);
    const id = bench[which];
    bench.crash(id);
    if (how === 'wipe') bench.world.wipeDisk(id);
    else if (how === 'replace') bench.world.replaceMachine(id);
    else bench.vandalize(id);
    bench.run(300);
    bench.world.restart(id);
    bench.run(1_000);
    const returned = selfOf(bench, id);
    expect(returned).toContain(`${id}~${bench.world.node(id).incarnation}.`);
    expect(voters(bench)).toEqual([...others(bench, id), returned].sort());
    expect(rejoinings(bench)).toEqual([`asks to join as ${returned}`]);
    expect(bench.aborts).toEqual([]);
    bench.expectAgreement();
  });

  it('is still a voter after a power cut that takes the leader for good', () => {
    const bench = new Bench('remembered', 3);
    // Proposals do not overlap, so no commit index reaches a disk together with entries.
    bench.paceMs = 1_000_000;
    bench.run(1_000);
    const id = bench.follower;
    bench.crash(id);
    bench.world.wipeDisk(id);
    bench.world.restart(id);
    bench.run(2_000);
    const rest = others(bench, bench.leader);
    for (const node of bench.nodes) bench.crash(node);
    for (const node of rest) bench.world.restart(node);
    bench.run(3_000);
    expect(rest.filter((node) => bench.process(node).log.isLeader)).toHaveLength(1);
  });

  it('keeps its new name and its acknowledged entries across restarts', () => {
    const bench = new Bench('keeps', 3);
    bench.paceMs = 10;
    bench.run(1_000);
    const id = bench.follower;
    bench.crash(id);
    bench.world.wipeDisk(id);
    bench.world.restart(id);
    bench.run(1_000);
    const name = selfOf(bench, id);
    for (const node of others(bench, id)) {
      bench.crash(id);
      bench.world.restart(id);
      bench.run(200);
      // Now the two others alone are no majority: its votes and acknowledgements count.
      bench.crash(node);
      const before = bench.acknowledged.length;
      bench.run(1_000);
      expect(bench.acknowledged.length).toBeGreaterThan(before + 50);
      bench.world.restart(node);
      bench.run(500);
    }
    expect(voters(bench)).toContain(name);
    expect(rejoinings(bench)).toHaveLength(1);
    bench.expectAgreement();
  });

  it('ignores messages to its old name', () => {
    const bench = new Bench('deaf', 3);
    bench.run(1_000);
    const id = bench.follower;
    bench.crash(id);
    bench.world.wipeDisk(id);
    bench.world.restart(id);
    bench.run(1_000);
    const { log } = bench.process(id);
    const { term } = log;
    const late = (to: string): RaftMessage => {
      const vote = { kind: 'raft.vote', pre: false, transfer: true, lastIndex: 1e9, lastTerm: 1e9 } as const;
      return { ...vote, from: 'm-9', to, term: term + 10 };
    };
    log.receive(late(id));
    expect(log.term).toBe(term);
    log.receive(late(selfOf(bench, id)));
    expect(log.term).toBe(term + 10);
  });

  it('can lose it repeatedly', () => {
    const bench = new Bench('again', 3);
    bench.paceMs = 20;
    bench.run(1_000);
    for (const id of [...bench.nodes, ...bench.nodes]) {
      bench.crash(id);
      bench.world.wipeDisk(id);
      bench.world.restart(id);
      bench.run(1_000);
    }
    expect(voters(bench)).toHaveLength(3);
    expect(new Set(rejoinings(bench)).size).toBe(6);
    bench.expectAgreement();
  });

  it.each([0, 0.2])(
    'can return on a new machine each time, with a reset start count (messages lost: %d)',
    (lossRate) => {
      const bench = new Bench('machines', 3, {}, lossRate);
      bench.paceMs = 20;
      bench.run(1_000);
      const id = bench.follower;
      const names = new Set<string>();
      for (let machine = 1; machine <= 4; machine++) {
        bench.crash(id);
        bench.world.replaceMachine(id);
        bench.world.restart(id);
        bench.run(2_000);
        names.add(selfOf(bench, id));
      }
      expect(names.size).toBe(4);
      bench.expectAgreement();
    },
  );

  it('stops the group instead of losing data if a majority has lost theirs', () => {
    const bench = new Bench('catastrophe', 3);
    bench.paceMs = 10;
    bench.run(1_000);
    const [first = '', second = '', survivor = ''] = bench.nodes;
    for (const id of [first, second]) {
      bench.crash(id);
      bench.world.wipeDisk(id);
    }
    for (const id of [first, second]) bench.world.restart(id);
    const before = bench.acknowledged.length;
    const { revision } = bench.process(survivor).log;
    bench.run(2_000);
    expect(bench.acknowledged).toHaveLength(before);
    expect(bench.process(survivor).log.revision).toBeLessThanOrEqual(revision + 10);
    expect([first, second].map((id) => bench.process(id).log.revision)).toEqual([0, 0]);
  });

  it('rejoins safely amid crashes, partitions and packet loss', async () => {
    const mishap = fc.record({
      kind: fc.constantFrom('wipe', 'damage', 'crash', 'crash-leader', 'cut', 'heal', 'transfer'),
      node: fc.nat(4),
      ms: fc.integer({ min: 1, max: 400 }),
    });
    await fc.assert(
      fc.property(
        fc.noBias(fc.array(mishap, { minLength: 5, maxLength: 8 })),
        fc.nat(1_000),
        fc.constantFrom(3, 5),
        fc.constantFrom(1_024, 1e6),
        fc.constantFrom(0, 0.05),
        (mishaps, seed, members, snapshotBytes, lossRate) => {
          const bench = new Bench(`forget-${seed}`, members, { snapshotBytes, trailingEntries: 4 }, lossRate);
          bench.paceMs = 25;
          bench.run(400);
          for (const { kind, node, ms } of mishaps) {
            const id = bench.nodes[node % members] ?? '';
            const leader = bench.nodes.find((each) => bench.process(each).log.isLeader) ?? id;
            if (kind === 'crash') bench.crash(id);
            else if (kind === 'crash-leader') bench.crash(leader);
            else if (kind === 'cut') bench.cut(id);
            else if (kind === 'heal') bench.heal();
            else if (kind === 'transfer') bench.process(leader).log.handOver(id);
            else {
              // One disk at a time: the group must be whole again before the next is lost.
              bench.heal();
              bench.run(1_000);
              bench.crash(id);
              if (kind === 'wipe') bench.world.wipeDisk(id);
              else bench.vandalize(id);
              bench.world.restart(id);
            }
            bench.run(ms);
          }
          bench.heal();
          bench.run(1_000);
          const before = bench.acknowledged.length;
          bench.run(200);
          expect(bench.acknowledged.length).toBeGreaterThan(before);
          expect(voters(bench)).toHaveLength(members);
          bench.expectAgreement();
        },
      ),
      { seed: 2, numRuns: 8, endOnFailure: true },
    );
  });
});
