import { describe, expect, it } from 'vitest';
import { createPlacement } from './registry.ts';

/**
 * `AdminUtils.assignReplicasToBrokers(…, 0, 0)` of Apache Kafka 1eb7644349c: broker i in rack 7 i mod racks; brokers as
 * digits to base 36.
 */
const recorded = [
  [5, 1, '012 123 234 340 401 023 134 240 301 412 034 140'],
  [6, 3, '012 123 234 345 450 501 045 150 201 312 423 534 024 135 240 351 402 513 051 102'],
  [7, 3, '01 12 23 34 45 56 61 04 15 26 31 42 53 64 01 12 23 34 45 56 61 04'],
  [9, 9, '048 483 837 372 726 261 615 150 504 083 437 872 326 761 215 650 104 548 037 472'],
  [
    12,
    4,
    '032 321 214 147 476 765 658 58b 8ba ba9 a90 903 076 365 258 18b 4ba 7a9 690 503 832 b21 a14 947 0ba 3a9 290 103 432 721',
  ],
] as const;

describe('kafka', () => {
  it.each(recorded)('assigns replicas as Kafka does: %i brokers in %i racks', (brokers, racks, assignment) => {
    const nodes = Array.from({ length: brokers }, (_, i) => {
      return { id: `broker-${i}`, weight: 1, zone: `rack${(i * 7) % racks}`, rack: `r${i}`, host: `h${i}` };
    });
    const placement = createPlacement('kafka', {}, nodes);
    const found = assignment.split(' ').map((replicas, partition) => {
      const owners = placement.replicas(partition, replicas.length).nodes;
      return owners.map((id) => Number(id.slice(7)).toString(36)).join('');
    });
    expect(found.join(' ')).toBe(assignment);
  });
});
