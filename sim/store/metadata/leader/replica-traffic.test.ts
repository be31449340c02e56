import { describe, expect, it } from 'vitest';
import { ReplicaTraffic } from './replica-traffic.ts';

const reported = (partition: number, requestsPerS: number) => {
  return { partition, requestsPerS, bytesPerS: 0, writtenBytesPerS: 0, topKeyPerS: 0 };
};

describe('the traffic of replicas', () => {
  it('is that of the last heartbeat, and none if it reported none', () => {
    const traffic = new ReplicaTraffic(10_000);
    traffic.report('a', [reported(1, 50)]);
    traffic.report('a', [reported(2, 7)]);
    expect(traffic.of(2, 'a', 0).requestsPerS).toBe(7);
    expect(traffic.of(1, 'a', 0).requestsPerS).toBe(0);
    expect(traffic.of(1, 'b', 0).requestsPerS).toBe(0);
  });

  it('moves with the replica, until its new node can report', () => {
    const traffic = new ReplicaTraffic(10_000);
    traffic.report('a', [reported(1, 50)]);
    traffic.tookOver(1, 'a', 'b', 1_000);
    traffic.report('b', [reported(1, 4)]);
    expect(traffic.of(1, 'b', 10_999).requestsPerS).toBe(50);
    traffic.tookOver(1, 'b', 'c', 2_000);
    expect(traffic.of(1, 'c', 2_000).requestsPerS).toBe(50);
    expect(traffic.of(1, 'b', 2_000).requestsPerS).toBe(4);
    expect(traffic.of(1, 'c', 12_000).requestsPerS).toBe(0);
  });
});
