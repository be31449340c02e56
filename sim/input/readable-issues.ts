import type { z } from 'zod';
import { closestName, formatSuggestion } from '../names.ts';

export interface ReadableIssue {
  readonly path: PropertyKey[];
  readonly message: string;
  /** The path and the message joined into one line. */
  readonly line: string;
}

/**
 * Formats zod's issues with the value found (parse with `reportInput`), and suggests the closest name for an unknown
 * field.
 */
export function readableIssues(error: z.ZodError, knownFields: readonly string[] = []): ReadableIssue[] {
  return error.issues.map((issue) => {
    const message =
      issue.code === 'unrecognized_keys'
        ? `unknown field ${issue.keys.join(', ')}${knownNames(issue.keys[0] ?? '', knownFields)}`
        : issueText(issue);
    const path = issue.path.map(String).join('.');
    return { path: issue.path, message, line: path === '' ? message : `${path}: ${message}` };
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

/** Words a zod issue as the value found and the values accepted. Custom messages are kept unchanged. */
export function issueText(issue: z.core.$ZodIssue): string {
  if (issue.code === 'custom' || /accepted/.test(issue.message)) return issue.message;
  const found = issue.input === undefined ? 'missing' : `found ${JSON.stringify(issue.input)}`;
  return `${found}; accepted: ${describeAccepted(issue)}`;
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
