import { randomBytes } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { messageOf, UserError } from '../../base/errors.ts';
import { writeDurably } from '../host/durable.ts';

/**
 * The cluster secret and the S3 key that `serve` generates if none are given. Only the owner of the data folder can
 * read them. A node's name has no dot, so no node's folder has the name of one of these files.
 */

export const SECRET_FILE = 'cluster.secret';
/** In the format of the AWS tools' shared credentials file. */
export const CREDENTIALS_FILE = 's3.credentials';
export const IGNORE_FILE = '.gitignore';

/** Undefined if none was generated. @throws UserError if its file is damaged */
export function readGeneratedSecret(data: string): string | undefined {
  return readFields(join(data, SECRET_FILE), [/^(\S{32,})\s*$/])?.[0];
}

export function generateSecret(data: string): string {
  const secret = randomBytes(32).toString('hex');
  writeSecret(data, SECRET_FILE, `${secret}\n`);
  return secret;
}

/** The secret key by its access key; undefined if none was generated. @throws UserError if its file is damaged */
export function readGeneratedKey(data: string): Record<string, string> | undefined {
  const fields = [/^aws_access_key_id *= *(\S+)/m, /^aws_secret_access_key *= *(\S+)/m];
  const [id, key] = readFields(join(data, CREDENTIALS_FILE), fields) ?? [];
  return id === undefined || key === undefined ? undefined : { [id]: key };
}

export function generateKey(data: string): Record<string, string> {
  const id = `EK${randomBytes(9).toString('hex').toUpperCase()}`;
  const key = randomBytes(20).toString('hex');
  writeSecret(data, CREDENTIALS_FILE, `[default]\naws_access_key_id = ${id}\naws_secret_access_key = ${key}\n`);
  return { [id]: key };
}

function readFields(path: string, fields: readonly RegExp[]): readonly string[] | undefined {
  if (!existsSync(path)) return undefined;
  let text: string;
  try {
    text = readFileSync(path, 'utf8');
  } catch (error) {
    throw new UserError(`${path}: can't be read: ${messageOf(error)}`);
  }
  const found = fields.flatMap((field) => field.exec(text)?.[1] ?? []);
  if (found.length === fields.length) return found;
  throw new UserError(`${path}: is damaged; accepted: what serve wrote. If the file is removed, serve makes a new one`);
}

/** The default data folder lies in the user's project, where `git add .` would commit the secrets. */
function writeSecret(data: string, name: string, text: string): void {
  const ignoring = join(data, IGNORE_FILE);
  if (!existsSync(ignoring)) write(ignoring, `/${IGNORE_FILE}\n/${SECRET_FILE}*\n/${CREDENTIALS_FILE}*\n`);
  write(join(data, name), text);
}

function write(path: string, text: string): void {
  try {
    writeDurably(path, text);
  } catch (error) {
    throw new UserError(`${path}: can't be written: ${messageOf(error)}`);
  }
}
