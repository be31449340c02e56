export type FieldEntry = readonly [name: string, value: unknown];

/** The declaration of a private field, which esbuild puts on a line of its own. */
const DECLARATION = /^ +(static )?(#[\w$]+)(?= =|;)/gm;

/**
 * Gives each private field of a bundle a getter under a symbol, which the code itself never meets. The inspector could
 * read them too, but takes seconds for one cluster.
 */
export function revealPrivateFields(bundle: string): string {
  return bundle.replace(DECLARATION, "$1get [Symbol('$2')]() { return this.$2; }$&");
}

/** The revealed fields of an instance, inherited ones included, or the static ones of a class. */
export function privateFields(object: object): FieldEntry[] {
  const owners = typeof object === 'function' ? [object] : prototypesOf(object);
  return owners
    .flatMap(Object.getOwnPropertySymbols)
    .flatMap((key): FieldEntry[] =>
      key.description?.startsWith('#') ? [[key.description, Reflect.get(object, key)]] : [],
    );
}

function prototypesOf(object: object): object[] {
  const prototype = Object.getPrototypeOf(object);
  return prototype === null ? [] : [prototype, ...prototypesOf(prototype)];
}
