import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import type { Middleware } from '../../store/gateway/middleware.ts';
import { numbered, startRig } from '../testdata/s3-rig.ts';

const TEXT = numbered(2_500);

/** The object `box/k` of three blocks, behind these layers. */
async function behind(...layers: Partial<Middleware>[]) {
  const errors: string[] = [];
  const middleware = layers.map((layer, position) => {
    const name = `layer-${position}`;
    const create = (): Middleware => ({ name, handle: (context, next) => next(context), ...layer });
    return { name: { name, options: z.unknown(), create } };
  });
  const rig = await startRig(1_000, { onError: (error) => errors.push(String(error)) }, { middleware });
  await rig.send('PUT /box/k', {}, TEXT);
  return { ...rig, errors };
}

describe('custom layers behind the S3 endpoint', () => {
  it('see each block of a put, a range write and a get, in the order of their list', async () => {
    const calls: string[] = [];
    const logging = (name: string): Partial<Middleware> => ({
      handle(context, next) {
        calls.push(`${name} ${context.request.kind} ${context.request.block.sizeBytes}`);
        next(context);
      },
      modifyResponse(_context, reply) {
        calls.push(`${name} ${reply.kind}`);
        return reply;
      },
    });
    const { send } = await behind(logging('outer'), logging('inner'));
    expect(calls.splice(0)).toHaveLength(3 * 4);
    await send('PATCH /box/k', { 'content-range': 'bytes 1-2/*' }, 'xy');
    expect(calls.splice(0)).toEqual([
      'outer gateway.put 2',
      'inner gateway.put 2',
      'inner gateway.stored',
      'outer gateway.stored',
    ]);
    expect((await send('GET /box/k')).text).toBe(`0xy${TEXT.slice(3)}`);
    expect(calls).toHaveLength(3 * 4);
  });

  it('choose the replica of each read with a director', async () => {
    const chosen = new Map<object, string | undefined>();
    const served = new Map<object, string>();
    const { send } = await behind({
      director(context, replicas) {
        chosen.set(context, replicas.at(-1)?.id);
        return replicas.slice(-1);
      },
      modifyResponse(context, reply) {
        if (reply.kind === 'gateway.data') served.set(context, reply.served);
        return reply;
      },
    });
    for (let i = 0; i < 3; i++) expect((await send('GET /box/k')).text).toBe(TEXT);
    expect([...served].filter(([context, node]) => chosen.get(context) === node)).toHaveLength(9);
  });

  it('refuse with an error of S3, and nothing is stored', async () => {
    const { send } = await behind({ handle: (context) => context.refuse('overloaded', 0, 0, 1) });
    expect(await send('PUT /box/k', {}, TEXT)).toMatchObject({ status: 503, code: 'SlowDown' });
    expect((await send('GET /box/k')).code).toBe('NoSuchKey');
  });

  it('replace an answer; a download that fails midway is cut off and logged', async () => {
    const { send, errors } = await behind({
      modifyResponse: (_context, reply) =>
        reply.kind === 'gateway.data' && reply.body.sizeBytes === 500
          ? { kind: 'gateway.error', error: 'absent', attempts: 1, epoch: reply.epoch }
          : reply,
    });
    await expect(send('GET /box/k?x-id=GetObject')).rejects.toThrow();
    await expect.poll(() => errors).toEqual([expect.stringMatching(/download of \/box\/k was cut off.*absent/)]);
  });
});
