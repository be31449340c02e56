import { expect, it } from 'vitest';
import { BundleSourceMap } from './bundle.ts';
import { CensusTaker } from './census.ts';
import { revealPrivateFields } from './private-fields.ts';

const TEXT = revealPrivateFields(`// store.ts
var all = [];
var Base = class {
  #numbers = [];
  keep(n) { this.#numbers.push(n); }
};
var Store = class _Store extends Base {
  static #shared = new Set();
  #nested = { byId: new Map() };
  #text = "";
  #bytes;
  named = {};
  #paused = (function* () {})();
  #lazy = { get never() { throw new Error("a getter ran"); } };
  #note = noter();
  #log = logger();
  keep(n) {
    super.keep(n);
    all.push(this);
    _Store.#shared.add("id" + n);
    this.#nested.byId.set(n, { n });
    this.#text += "x".repeat(64);
    this.#bytes = new Uint8Array(64 * n);
    this.named[n] = true;
    this.#note(n);
    this.#log(n);
  }
};
function noter() {
  let replaced = [];
  return (n) => { replaced = [...replaced, n]; return () => unreached; };
  const unreached = [];
}
function logger() {
  const logged = [];
  return function log(n) {
    logged.push(n);
  };
}
// world.ts
var World = class {
  #events = [];
  #stores = [new Store()];
  step() { this.#stores[0].keep(this.#events.push(0)); }
};
export function create() { return new World(); }
`);

it("counts what the store's files hold, wherever they hide it, and nothing else", async () => {
  const url = `data:text/javascript,${encodeURIComponent(TEXT)}`;
  const { create }: { create(): { step(): void } } = await import(url);
  const taker = new CensusTaker(new BundleSourceMap(url, TEXT), create, /^store/);
  const world = create();
  world.step();
  const before = taker.take(world);
  for (let i = 0; i < 10; i++) world.step();
  const gains = Object.entries(taker.take(world)).map(([name, { count }]) => [
    name,
    count - (before[name]?.count ?? 0),
  ]);
  expect(Object.fromEntries(gains.filter(([, gain]) => gain !== 0))).toEqual({
    'all in store.ts': 10,
    'logged in store.ts': 10,
    'replaced in store.ts': 10,
    'Store.#numbers in store.ts': 10,
    'Store.#shared in store.ts': 10,
    'Store.#nested in store.ts': 30,
    'Store.#text in store.ts': 10,
    'Store.#bytes in store.ts': 10,
    'Store.named in store.ts': 10,
  });
});
