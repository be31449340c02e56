import { crc32 } from 'node:zlib';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { encodeFrame, type Frame, FrameReader } from './frame.ts';

describe('frames', () => {
  it('arrive as they were sent, in whatever pieces', async () => {
    const message = fc.record(
      {
        kind: fc.string({ unit: 'grapheme' }),
        key: fc.string({ unit: 'grapheme' }),
        numbers: fc.array(fc.integer()),
        body: fc.uint8Array({ maxLength: 300 }).map((bytes) => ({ sizeBytes: bytes.length + 7, bytes })),
      },
      { requiredKeys: ['kind'] },
    );
    const call = fc.integer({ min: 1 });
    const frame: fc.Arbitrary<Frame> = fc.oneof(
      fc.record({ type: fc.constant('hello' as const), from: fc.string() }),
      fc.record({ type: fc.constant('message' as const), message }),
      fc.record({ type: fc.constant('request' as const), call, timeoutMs: fc.nat(), message }),
      fc.record({ type: fc.constant('reply' as const), call, message }),
      fc.record({ type: fc.constant('abort' as const), call }),
    );
    await fc.assert(
      fc.property(fc.array(frame, { maxLength: 5 }), fc.array(fc.integer({ min: 1, max: 200 })), (frames, cuts) => {
        const wire = Buffer.concat(frames.flatMap(encodeFrame));
        const reader = new FrameReader();
        const received: Frame[] = [];
        let at = 0;
        for (const cut of cuts) {
          const sent = wire.subarray(at, at + cut);
          const gap = cut % 2 === 0 ? reader.gap : undefined;
          const piece = gap === undefined ? sent : gap.subarray(0, sent.copy(gap));
          received.push(...reader.push(piece));
          at += piece.length;
        }
        received.push(...reader.push(wire.subarray(at)));
        expect(received).toEqual(frames);
      }),
      { seed: 1, numRuns: 100 },
    );
  });

  it('share a large body with what arrived, and copy a small one', () => {
    const frames = [10, 50_000].map((sizeBytes): Frame => {
      const bytes = new Uint8Array(sizeBytes).fill(sizeBytes % 251);
      return { type: 'message', message: { kind: 'q', body: { sizeBytes, bytes } } };
    });
    const wire = Buffer.concat(frames.flatMap(encodeFrame));
    const received = new FrameReader().push(wire);
    expect(received).toEqual(frames);
    const keptBytes = received.map((frame) => 'message' in frame && frame.message.body?.bytes.buffer.byteLength);
    expect(keptBytes).toEqual([10, wire.length]);
  });

  it('are refused when they are no such thing', () => {
    const framed = (json: string): Buffer => {
      const prefix = Buffer.alloc(12);
      prefix.writeUInt32BE(Buffer.byteLength(json), 0);
      prefix.writeUInt32BE(crc32(json), 8);
      return Buffer.concat([prefix, Buffer.from(json)]);
    };
    expect(() => new FrameReader().push(Buffer.from('GET / HTTP/1.1\r\n\r\n'))).toThrow(/exceeds the limit/);
    expect(() => new FrameReader().push(framed('{"type":'))).toThrow();
    expect(() => new FrameReader().push(framed('{"type":"reply","call":0,"message":{"kind":"x"}}'))).toThrow();
    expect(() => new FrameReader().push(framed('{"type":"gossip"}'))).toThrow();
    expect(() => new FrameReader().push(framed('{"type":"message","message":{"kind":"x","body":{}}}'))).toThrow();
  });

  it('are refused when any bit of the header was flipped on the way', () => {
    const wire = Buffer.concat(encodeFrame({ type: 'request', call: 7, timeoutMs: 10, message: { kind: 'q' } }));
    for (let bit = 8 * 8; bit < 8 * wire.length; bit++) {
      const damaged = Buffer.from(wire);
      damaged[bit >> 3] = (damaged[bit >> 3] ?? 0) ^ (1 << (bit & 7));
      expect(() => new FrameReader().push(damaged), `bit ${bit}`).toThrow(/checksum/);
    }
  });
});
