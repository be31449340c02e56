import { propertiesOf } from '../base/collections.ts';

/** All values at a path such as `answer.causes.entry`. A list stands for all its elements, and `leads[0]` for one. */
export function valuesAt(value: unknown, path: string): unknown[] {
  return (path.match(/[^.[\]]+/g) ?? [])
    .reduce((values, key) => values.flatMap((each) => childrenOf(each, key)), [value])
    .flat();
}

/** Whether some object has the path's last key, even if it holds null or an empty list. */
export function hasPath(value: unknown, path: string): boolean {
  const [, parent = '', key = ''] = /^(?:(.*)\.)?(.*)$/.exec(path) ?? [];
  return valuesAt(value, parent).some((each) => childrenOf(each, key).length > 0);
}

function childrenOf(value: unknown, key: string): unknown[] {
  if (Array.isArray(value) && !/^\d+$/.test(key)) return value.flatMap((each) => childrenOf(each, key));
  const child = propertiesOf(value)[key];
  return child === undefined ? [] : [child];
}
