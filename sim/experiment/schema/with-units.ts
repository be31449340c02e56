type UnitName = `${string}${'Ms' | 'Bytes' | 'ytesPerS'}` | 'max' | 'min' | 'worseAbsolute';

type Code = { readonly create: unknown } | ((...values: never) => unknown);

/**
 * Settings as people write them: a number whose name has a unit may be a text, such as `'1s'` or `'16mb'`.
 *
 * @example `const limit: WithUnits<{ timeoutMs: number }> = { timeoutMs: '1s' }`
 */
export type WithUnits<T> = T extends Code
  ? T
  : T extends object
    ? { [Name in keyof T]: Name extends UnitName ? T[Name] | string : WithUnits<T[Name]> }
    : T;
