import { percent } from '../../base/units.ts';
import type { RandomStream } from '../../host.ts';
import { notNegative, strict } from '../../input/fields.ts';
import { type RequestShape, type ShapeName, shapeNames, shapes } from './shapes.ts';

type Weights = { readonly [name in ShapeName]?: number | undefined };

const weight = notNegative.optional();

const someWeight = (mix: Weights) => shapeNames.some((name) => (mix[name] ?? 0) > 0);
const noWeight = { message: 'all weights are 0; accepted: at least one above 0' };

const operationWeights = {
  get: weight.describe('a read of a whole object'),
  put: weight.describe('a write of a whole object'),
  head: weight.describe('a read of an object’s size and version'),
  delete: weight.describe('a delete of a key'),
  list: weight.describe('one page of a listing'),
};

/** Relative frequency of each operation; 0 if not named. */
export const mixSchema = strict(operationWeights).refine(someWeight, noWeight);

/**
 * Relative frequencies of operations, including forms that recorded traces do not distinguish, such as conditional
 * puts.
 */
export const shapedMixSchema = strict({
  ...operationWeights,
  copy: weight.describe('a copy of a random key to another'),
  getRange: weight.describe('a get of some of the bytes'),
  putIfAbsent: weight.describe('a put that succeeds only if the key does not exist'),
  putIfMatch: weight.describe('a put over the version that the client knows'),
  deleteIfMatch: weight.describe('a delete of the version that the client knows'),
  copyIfAbsent: weight.describe('a copy that succeeds only if its target does not exist'),
  listFolders: weight.describe('a list with a delimiter, page after page to its end'),
  listNext: weight.describe('a list of the next 1 to 100 keys'),
  readModifyWrite: weight.describe('a get, and when it is answered a put of the same key'),
  insert: weight.describe('a put of a new key'),
  putRange: weight.describe('a put of some of the bytes of an existing object'),
  putMultipart: weight.describe('a multipart or streamed upload: a put for each block, then a copy that joins them'),
}).refine(someWeight, noWeight);

/** Draws requests by weight. */
export class Mix {
  readonly #names: readonly ShapeName[];
  readonly #shapes: readonly RequestShape[];
  readonly #cumulativeWeights: readonly number[];
  readonly #total: number;

  constructor(weights: Weights) {
    this.#names = shapeNames.filter((name) => (weights[name] ?? 0) > 0);
    this.#shapes = this.#names.map((name) => shapes[name]);
    let sum = 0;
    this.#cumulativeWeights = this.#names.map((name) => {
      sum += weights[name] ?? 0;
      return sum;
    });
    this.#total = sum;
  }

  /** True if no request of this mix needs details such as a range or a condition. */
  get isPlain(): boolean {
    return this.#shapes.every(({ detail }) => detail === undefined);
  }

  draw(stream: RandomStream): RequestShape {
    const at = stream.next() * this.#total;
    for (let i = 0; i < this.#shapes.length; i++) {
      const shape = this.#shapes[i];
      if (shape && at < (this.#cumulativeWeights[i] ?? 0)) return shape;
    }
    return this.#shapes.at(-1) ?? shapes.get;
  }

  /** Describes the mix, such as `get 90 %, put 10 %`. */
  describe(): string {
    return this.#names
      .map(
        (name, i) =>
          `${name} ${percent(((this.#cumulativeWeights[i] ?? 0) - (this.#cumulativeWeights[i - 1] ?? 0)) / this.#total, { digits: 3 })}`,
      )
      .join(', ');
  }
}
