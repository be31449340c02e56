import { readFile } from 'node:fs/promises';
import { z } from 'zod';
import { ExpectedError } from '../base/errors.ts';
import { RECORD_VERSION, type RunRecord, recordSchema } from './schema.ts';

/** An invalid or unreadable record. The message is for people and may have several lines. */
export class RecordError extends ExpectedError {
  override readonly name = 'RecordError';
}

/** The maximum number of schema errors that are reported for one file. */
const MAX_ISSUES = 5;

/**
 * Reads and checks one record.
 *
 * @throws RecordError naming the file, the path in it, what was found and what is accepted.
 */
export async function readRecord(file: string): Promise<RunRecord> {
  return checkRecord(await readJson(file, 'a record written by evenkeel'), file);
}

/** Reads a record without validating it. Only for records that a worker of this process validated as it wrote them. */
export async function readUncheckedRecord<Own = RunRecord>(file: string): Promise<Own> {
  return JSON.parse(await readFile(file, 'utf8'));
}

/**
 * Reads and parses a JSON file.
 *
 * @throws RecordError if it is unreadable or no JSON. The message says that `accepted` was expected.
 */
export async function readJson(file: string, accepted: string): Promise<unknown> {
  const text = await readFile(file, 'utf8').catch((error: unknown) => {
    throw new RecordError(`${file}: can't be read (${errorMessage(error)}); accepted: ${accepted}`);
  });
  try {
    return JSON.parse(text);
  } catch (error) {
    throw new RecordError(`${file}: no JSON (${errorMessage(error)}); accepted: ${accepted}`);
  }
}

/**
 * Checks that a value is a record. `where` names it in errors.
 *
 * @throws RecordError as {@link readRecord} does.
 */
export function checkRecord(value: unknown, where: string): RunRecord {
  const version = valueAt(value, ['version']);
  if (version !== undefined && version !== RECORD_VERSION) {
    throw new RecordError(
      `${where}: version: found ${formatValue(version)}, accepted ${RECORD_VERSION}. The record was written by another version of evenkeel; run its scenario again (its "command" says how), or read it with that version`,
    );
  }
  const parsed = recordSchema.safeParse(value);
  if (parsed.success) return parsed.data;
  const lines = parsed.error.issues.slice(0, MAX_ISSUES).map((issue) => {
    const path = issue.code === 'unrecognized_keys' ? [...issue.path, ...issue.keys.slice(0, 1)] : issue.path;
    return `${where}: ${z.core.toDotPath(path) || 'the whole file'}: found ${formatValue(valueAt(value, path))}; accepted: ${accepted(issue)}`;
  });
  const more = parsed.error.issues.length - lines.length;
  if (more > 0) lines.push(`${where}: and ${more} more of the kind`);
  throw new RecordError(lines.join('\n'));
}

function accepted(issue: z.core.$ZodIssue): string {
  switch (issue.code) {
    case 'invalid_type':
      return issue.expected;
    case 'invalid_value':
      return issue.values.map((value) => JSON.stringify(value)).join(' or ');
    case 'unrecognized_keys':
      return 'no such field';
    default:
      return issue.message;
  }
}

function valueAt(value: unknown, path: readonly PropertyKey[]): unknown {
  let here = value;
  for (const part of path) {
    if (typeof here !== 'object' || here === null) return undefined;
    here = Reflect.get(here, part);
  }
  return here;
}

function formatValue(value: unknown): string {
  const text = value === undefined ? 'nothing' : JSON.stringify(value);
  return text.length > 60 ? `${text.slice(0, 57)}…` : text;
}

function errorMessage(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
