import { describe, expect, it } from 'vitest';
import { cluster, generationOf } from './testdata/small-cluster.ts';

describe('objects', () => {
  it('are found, listed, replaced and deleted', () => {
    const made = cluster();
    const first = generationOf(made.put('k/1'));
    const second = generationOf(made.put('k/1'));
    expect(second).toBeGreaterThan(first);
    made.put('k/2');
    made.put('x');
    expect(made.ask({ kind: 'object.lookup', key: 'k/1' })).toMatchObject({
      version: { generation: second, sizeBytes: 1_000 },
    });
    const page = made.ask({ kind: 'object.list', prefix: 'k/', limit: 1, after: '' });
    expect(page).toMatchObject({ entries: [{ key: 'k/1' }], next: 'k/1' });
    expect(made.ask({ kind: 'object.list', prefix: 'k/', limit: 9, after: 'k/1' })).toMatchObject({
      entries: [{ key: 'k/2' }],
      next: undefined,
    });
    expect(
      made.ask({ kind: 'object.delete', key: 'k/1', condition: { kind: 'none' }, token: 'client-2.1.1' }),
    ).toMatchObject({
      existed: true,
    });
    expect(made.ask({ kind: 'object.lookup', key: 'k/1' })).toEqual({ kind: 'object.missing', key: 'k/1' });
  });

  it('answers a repeated commit as the first, and keeps conditions', () => {
    const made = cluster();
    const { request } = made.write('k', { token: 'client-2.1.2' });
    const first = made.ask(request);
    made.put('k');
    expect(made.ask(request)).toEqual(first);
    const conditional = {
      ...made.write('k').request,
      condition: { kind: 'if-generation', generation: generationOf(first) } as const,
    };
    expect(made.ask(conditional)).toMatchObject({ kind: 'object.precondition-failed' });
    const absent = { ...made.write('new').request, condition: { kind: 'if-absent' } as const };
    expect(made.ask(absent)).toMatchObject({ kind: 'object.committed' });
  });

  it('refuses a commit without W owners, with a block that was used before, or malformed', () => {
    const made = cluster();
    const owners = made.map().partitions[0]?.replicas ?? [];
    const foreign = [...made.nodes.keys()].find((id) => !owners.includes(id)) ?? '';
    expect(made.put('k', { on: owners.slice(0, 1) })).toMatchObject({
      detail: expect.stringMatching(/^acked\[0\]: found data-\d, accepted: at least 2 of the holders/),
    });
    expect(made.put('k', { on: [owners[0] ?? '', foreign] })).toMatchObject({
      detail: expect.stringMatching(/^acked\[0\].*at least 2 of the holders/),
    });
    const { request } = made.write('k');
    made.ask(request);
    expect(made.ask({ ...request, token: 'client-2.1.3' })).toMatchObject({
      detail: expect.stringContaining('was committed before'),
    });
    expect(made.ask({ kind: 'object.lookup', key: '' })).toMatchObject({
      detail: expect.stringMatching(/^key: found ""/),
    });
    expect(made.ask({ kind: 'object.list', prefix: '', limit: -1, after: '' })).toMatchObject({
      detail: expect.stringMatching(/^limit: found -1/),
    });
  });

  it('are garbage once replaced, and deleted on every holder after a grace, also on one that was away', () => {
    const made = cluster({ replaceAfterMs: 600_000 });
    const { block, request } = made.write('k');
    made.ask(request);
    const owners = made.map().partitions[0]?.replicas ?? [];
    const away = owners[2] ?? '';
    made.world.crash(away, { mode: 'process' });
    made.put('k', { on: owners.slice(0, 2) });
    expect(made.nodes.get(owners[0] ?? '')?.blocks.has(block.id)).toBe(true);
    made.run(8_000);
    expect(made.nodes.get(owners[0] ?? '')?.blocks.has(block.id)).toBe(false);
    expect(made.nodes.get(away)?.blocks.has(block.id)).toBe(true);
    made.world.restart(away);
    made.run(6_000);
    expect(made.nodes.get(away)?.blocks.has(block.id)).toBe(false);
  });
});
