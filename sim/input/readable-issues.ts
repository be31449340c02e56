import type { z } from 'zod';
import { type FieldIssue, formatIssue } from '../base/errors.ts';
import { closestName, formatSuggestion } from '../base/names.ts';
import { show } from './fields.ts';

/** What an issue says, without its place. A custom zod issue may carry it as `params.wording`. */
type Wording = Omit<FieldIssue, 'path'>;

export interface ReadableIssue {
  readonly path: PropertyKey[];
  readonly message: string;
  /** The parts of the message. */
  readonly wording: Wording;
  /** The path and the message joined into one line. */
  readonly line: string;
}

/**
 * Formats zod's issues with the value found (parse with `reportInput`), and suggests the closest name for an unknown
 * field.
 */
export function readableIssues(error: z.ZodError, knownFields: readonly string[] = []): ReadableIssue[] {
  return error.issues.map((issue) => {
    const wording =
      issue.code === 'unrecognized_keys'
        ? {
            problem: `unknown field ${issue.keys.join(', ')}${knownNames(issue.keys[0] ?? '', knownFields)}`,
            key: issue.keys[0],
          }
        : wordingOf(issue);
    const message = formatIssue({ ...wording, path: '' });
    const path = issue.path.map(String).join('.');
    return { path: issue.path, message, wording, line: path === '' ? message : `${path}: ${message}` };
  });
}

const TYPES: Readonly<Record<string, string>> = {
  string: 'a text',
  number: 'a number',
  int: 'a whole number',
  boolean: 'true or false',
  array: 'a list',
  object: 'an object',
  record: 'an object',
};

/**
 * Words a zod issue as the value found and the values accepted. Custom messages are kept unchanged.
 *
 * @param whole - What to call the parsed value itself, whose path is empty.
 */
export function fieldIssueOf(issue: z.core.$ZodIssue, whole = ''): FieldIssue {
  return { ...wordingOf(issue), path: issue.path.join('.') || whole };
}

function wordingOf(issue: z.core.$ZodIssue): Wording {
  if (issue.code === 'custom' || hasOwnMessage(issue)) return schemaWordingOf(issue);
  const accepted = describeAccepted(issue);
  return issue.input === undefined
    ? { problem: 'missing', accepted }
    : { found: JSON.stringify(issue.input), accepted };
}

function hasOwnMessage({ message }: z.core.$ZodIssue): boolean {
  return message.includes('accepted');
}

/**
 * The schema's own message. Zod passes on only the text of an error function, so the value that `reportInput` gives is
 * taken off its front.
 */
export function schemaWordingOf(issue: z.core.$ZodIssue): Wording {
  const { message, input } = issue;
  if (issue.code === 'custom' && issue.params?.['wording']) return issue.params['wording'];
  if (issue.code === 'unrecognized_keys' && hasOwnMessage(issue)) return { problem: message, key: issue.keys[0] };
  const found = [show(input), JSON.stringify(input)].find((value) => message.startsWith(`found ${value}; `));
  return found === undefined ? { problem: message } : { found, advice: message.slice(`found ${found}; `.length) };
}

function describeAccepted(issue: z.core.$ZodIssue): string {
  switch (issue.code) {
    case 'invalid_type':
      return TYPES[issue.expected] ?? issue.expected;
    case 'invalid_value':
      return issue.values.map(String).join(', ');
    case 'too_small':
      return `${issue.inclusive === false ? 'more than' : 'at least'} ${issue.minimum}`;
    case 'too_big':
      return `${issue.inclusive === false ? 'less than' : 'at most'} ${issue.maximum}`;
    case 'invalid_union': {
      const ways = issue.errors.flatMap(([first]) => (first === undefined ? [] : [describeAccepted(first)]));
      return ways.length === 0 ? issue.message.replace(/^.*Expected /, '') : [...new Set(ways)].join(' or ');
    }
    default:
      return issue.message;
  }
}

/** A message suffix that suggests the closest known name, or else lists all known names. It starts with a semicolon. */
export function knownNames(found: string, known: readonly string[]): string {
  if (known.length === 0) return '';
  return formatSuggestion(closestName(found, known), ';', '"') || `; known: ${known.join(', ')}`;
}
