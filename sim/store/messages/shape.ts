/**
 * Says what is wrong with a value: its place within the value, what was found and what is accepted, as in
 * `.blocks[2].id: found 3, accepted: text`. Undefined if it is valid.
 */
export type FieldCheck = (value: unknown) => string | undefined;

/** A check for every field of a message: the compiler asks for one where a field is added. */
export type Shape<Message> = { readonly [Field in keyof Message]-?: FieldCheck };

/**
 * Checks what came over the network, however wrong it is. Settings are checked by zod, which takes five to thirty times
 * as long: too slow for every request.
 */
export function record<Message extends object>(shape: Shape<Message>): FieldCheck {
  const names = Object.keys(shape);
  const checks = Object.values<FieldCheck>(shape);
  return (value) => {
    if (!isRecord(value)) return mismatch(value, 'a record');
    for (let i = 0; i < names.length; i++) {
      const name = names[i] ?? '';
      const fault = checks[i]?.(value[name]);
      if (fault !== undefined) return `.${name}${fault}`;
    }
    return undefined;
  };
}

/** A record whose `kind` says which other fields it has. */
export function variants<Message extends { readonly kind: string }>(
  checks: Readonly<Record<Message['kind'], FieldCheck>>,
): FieldCheck {
  const byKind = new Map<unknown, FieldCheck>(Object.entries<FieldCheck>(checks));
  return (value) => {
    if (!isRecord(value)) return mismatch(value, 'a record');
    const { kind } = value;
    const check = byKind.get(kind);
    return check === undefined ? `.kind${mismatch(kind, [...byKind.keys()].join(', '))}` : check(value);
  };
}

export function list(check: FieldCheck): FieldCheck {
  return (value) => {
    if (!Array.isArray(value)) return mismatch(value, 'a list');
    for (let i = 0; i < value.length; i++) {
      const fault = check(value[i]);
      if (fault !== undefined) return `[${i}]${fault}`;
    }
    return undefined;
  };
}

/** Texts by name, of at most `maxLength` characters together with their names. */
export function texts(maxLength: number): FieldCheck {
  return (value) => {
    if (!isRecord(value)) return mismatch(value, 'a record');
    let length = 0;
    for (const [name, each] of Object.entries(value)) {
      if (typeof each !== 'string') return `.${name}${mismatch(each, 'text')}`;
      length += name.length + each.length;
    }
    return length <= maxLength ? undefined : mismatch(length, `at most ${maxLength} characters in all`);
  };
}

export function optional(check: FieldCheck): FieldCheck {
  return (value) => (value === undefined ? undefined : check(value));
}

export function oneOf(...accepted: readonly unknown[]): FieldCheck {
  return is(accepted.join(', '), (value) => accepted.includes(value));
}

export function is(accepted: string, holds: (value: unknown) => boolean): FieldCheck {
  return (value) => (holds(value) ? undefined : mismatch(value, accepted));
}

/** Formats the message for an invalid value. */
export function mismatch(found: unknown, accepted: string): string {
  const shown = typeof found === 'string' && found.length > 60 ? `${found.slice(0, 60)}…` : found;
  return `: found ${typeof shown === 'number' ? String(shown) : (JSON.stringify(shown) ?? 'nothing')}, accepted: ${accepted}`;
}

export function isCount(value: unknown): value is number {
  return typeof value === 'number' && value >= 0 && Number.isSafeInteger(value);
}

export function isAmount(value: unknown): value is number {
  return typeof value === 'number' && value >= 0;
}

export function isName(value: unknown): value is string {
  return typeof value === 'string' && value !== '';
}

export const count = is('a whole number, 0 or more', isCount);
export const amount = is('a number, 0 or more', isAmount);
export const positive = is(
  'a finite number above 0',
  (value) => typeof value === 'number' && value > 0 && value < Number.POSITIVE_INFINITY,
);
export const flag = is('true or false', (value) => typeof value === 'boolean');
export const name = is('text', isName);
export const text = is('text, which may be empty', (value) => typeof value === 'string');

export function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
