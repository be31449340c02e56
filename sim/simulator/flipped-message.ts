import type { Message, RandomStream } from '../host.ts';

/** The number of bits that an integer in control data can have. */
const WHOLE_BITS = 53;

/** The path to a number or text in a message. */
type Path = readonly string[];

/**
 * The message with one random bit of one of its numbers or texts flipped. The original is unchanged, since its sender
 * may still use it. The kind is spared, or no process would accept the message; so is the body.
 *
 * @param field - Only in this field; in any if ''.
 */
export function withFlippedBit(message: Message, random: RandomStream, field = ''): Message {
  const places: Path[] = [];
  for (const [name, value] of Object.entries(message)) {
    if (field !== '' && name !== field) continue;
    if (name !== 'kind' && name !== 'body' && name !== 'controlBytes') collect(value, [name], places);
  }
  const [name, ...rest] = places[random.below(Math.max(1, places.length))] ?? [];
  return name === undefined ? message : { ...message, [name]: changed(Reflect.get(message, name), rest, random) };
}

function collect(value: unknown, path: Path, places: Path[]): void {
  if (typeof value === 'number' || (typeof value === 'string' && value !== '')) places.push(path);
  else if (isPlain(value)) for (const [name, inner] of Object.entries(value)) collect(inner, [...path, name], places);
}

function changed(value: unknown, path: Path, random: RandomStream): unknown {
  const [name, ...rest] = path;
  if (name === undefined)
    return typeof value === 'number' ? flippedNumber(value, random) : flippedText(String(value), random);
  if (Array.isArray(value)) return value.with(Number(name), changed(value[Number(name)], rest, random));
  return isPlain(value) ? { ...value, [name]: changed(Reflect.get(value, name), rest, random) } : value;
}

function flippedNumber(value: number, random: RandomStream): number {
  let bit = 1;
  for (let i = random.below(WHOLE_BITS); i > 0; i--) bit *= 2;
  const isSet = Math.floor(Math.abs(value) / bit) % 2 === 1;
  return isSet === value >= 0 ? value - bit : value + bit;
}

function flippedText(text: string, random: RandomStream): string {
  const at = random.below(text.length);
  return text.slice(0, at) + String.fromCharCode(text.charCodeAt(at) ^ (1 << random.below(7))) + text.slice(at + 1);
}

/** Whether a value is serializable. Class instances are shared, not sent. */
function isPlain(value: unknown): value is object {
  if (typeof value !== 'object' || value === null) return false;
  return Array.isArray(value) || Object.getPrototypeOf(value) === Object.prototype;
}
