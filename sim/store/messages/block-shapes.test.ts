import { describe, expect, it } from 'vitest';
import { Rig } from '../datanode/testdata/data-node-rig.ts';
import { addRequest, deleteRequest, readRequest, testBlock } from '../datanode/testdata/test-block.ts';
import { changed } from '../testdata/changed.ts';
import type { DataRequest } from './block.ts';
import { faultInRequest } from './block-shapes.ts';

const block = testBlock('c.1.1');
const { id, partition } = block.ref;
const add = addRequest(block);

/** One of each kind, with every field that is looked at. */
const sound: readonly DataRequest[] = [
  { ...readRequest(block), range: { startBytes: 0, lengthBytes: 1 } },
  add,
  { ...add, kind: 'block.update', ifGeneration: 1 } as DataRequest,
  { ...add, kind: 'block.update', base: { block: block.ref, startBytes: 1 }, sources: ['data-2'] } as DataRequest,
  deleteRequest(block),
  { kind: 'block.copy', id, partition },
];

const junk = [null, Number.NaN, -1, 0.5, {}, [null], ''];

describe('a request for blocks', () => {
  it.each(sound)('of kind $kind is refused for anything senseless in any place, which is named', (request) => {
    expect(faultInRequest(request, 1e9)).toBeUndefined();
    for (const senseless of junk) {
      for (const [place, wrong] of changed(request, senseless)) {
        if (place === '.kind' || ('ifGeneration' in request && place === '.key')) continue;
        const fault = faultInRequest(wrong as DataRequest, 1e9);
        expect(fault?.startsWith(place.slice(1)), `${place} ${JSON.stringify(senseless)}: ${fault}`).toBe(true);
        expect(fault).toContain(', accepted: ');
      }
    }
  });

  it.each(sound)('of kind $kind is answered though it has nothing but its kind, and the next one too', ({ kind }) => {
    const rig = new Rig();
    expect(rig.ask({ kind } as DataRequest)).toMatchObject({ kind: 'block.refused', refusal: 'bad-request' });
    expect(rig.add(block)).toMatchObject({ kind: 'block.stored' });
  });

  it.each([
    ['c.1.1', true],
    ['', false],
    ['a b', false],
    ['é', false],
    ['x'.repeat(128), true],
    ['x'.repeat(129), false],
  ])('may be for the id %j: %j', (of, valid) => {
    expect(faultInRequest({ kind: 'block.copy', id: of, partition }, 1e9) === undefined).toBe(valid);
  });
});
