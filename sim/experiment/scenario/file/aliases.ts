import { type Alias, isAlias, isCollection, isMap, isNode, isPair, isScalar, isSeq, type Node } from 'yaml';

/** The limit on values that YAML aliases expand to. A few nested aliases could otherwise exhaust the memory. */
const MAX_REPEATED_VALUES = 500_000;

/**
 * Finds the value of each alias in a YAML document, and checks its merge keys. The YAML library's own checks name no
 * place, and refuse a hundred uses of one anchor however small it is.
 */
export function resolveYamlAliases(contents: unknown, refuse: (at: Node, problem: string) => never): Map<Alias, Node> {
  const anchors = new Map<string, Node>();
  const sizes = new Map<Node, number>();
  const targets = new Map<Alias, Node>();
  const resolved = (node: unknown) => (isAlias(node) ? targets.get(node) : node);
  let repeatedValues = 0;

  function countRepeated(alias: Alias): number {
    const found = `found *${alias.source}`;
    const target = anchors.get(alias.source);
    if (target === undefined)
      refuse(
        alias,
        `${found} without &${alias.source} before it; accepted: an alias of an earlier anchor, or text in quotes`,
      );
    const size = sizes.get(target);
    if (size === undefined)
      refuse(alias, `${found} within its own anchor; accepted: a value that does not contain itself`);
    targets.set(alias, target);
    repeatedValues += size;
    if (repeatedValues > MAX_REPEATED_VALUES)
      refuse(alias, `found aliases that repeat ${repeatedValues} values; accepted: at most ${MAX_REPEATED_VALUES}`);
    return size;
  }

  function checkMerge(key: Node, value: unknown): void {
    for (const source of isSeq(value) ? value.items.map(resolved) : [value]) {
      if (isMap(source)) continue;
      const name = isScalar(source) ? String(source.value) : '';
      if (anchors.has(name)) refuse(key, `<<: found ${name} without a star; write \`*${name}\``);
      refuse(key, '<<: found no group to merge; accepted: the alias of a group, such as `*name` after `&name { … }`');
    }
  }

  function countValues(node: unknown): number {
    if (isAlias(node)) return countRepeated(node);
    if (isPair(node)) {
      const size = countValues(node.key) + countValues(node.value) - 1;
      if (isScalar(node.key) && node.key.type === 'PLAIN' && node.key.source === '<<')
        checkMerge(node.key, resolved(node.value));
      return size;
    }
    if (!isNode(node)) return 1;
    if (node.anchor !== undefined) anchors.set(node.anchor, node);
    const items: readonly unknown[] = isCollection(node) ? node.items : [];
    const size = items.reduce<number>((sum, item) => sum + countValues(item), 1);
    if (node.anchor !== undefined) sizes.set(node, size);
    return size;
  }

  countValues(contents);
  return targets;
}
