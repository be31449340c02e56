import { accessSync, constants, existsSync, readFileSync, statSync } from 'node:fs';
import { extname } from 'node:path';
import { UserError } from '../../../base/errors.ts';
import { refuseWindows } from '../../platform.ts';
import { inputFileChannel } from '../modules/import-module.ts';

const SOURCE_ENDINGS = ['.py', '.go', '.rs', '.java', '.c', '.cc', '.cpp'];
/**
 * The magic bytes of a script, of ELF, and of thin and fat Mach-O. The C library would run any other file with a shell.
 */
const MAGIC_BYTES = ['#!', '\x7fELF', '\xcf\xfa\xed\xfe', '\xca\xfe\xba\xbe'];

/** Whether the path of an algorithm names a program. TypeScript and JavaScript are modules, even if executable. */
export function isProgramPath(path: string): boolean {
  return !/\.([cm]?[jt]s|[jt]sx)$/.test(path);
}

/** Whether a file may be a program or its source, rather than data. */
export function mayBeProgramOrSource(file: string): boolean {
  return statSync(file).isFile() && (SOURCE_ENDINGS.includes(extname(file)) || isExecutable(file));
}

/**
 * Reads a program's bytes, one character each. A source file of the same name (`mine.go` beside `mine`) is appended,
 * since the program probably runs it.
 *
 * @throws UserError if the file cannot be executed
 */
export function readProgramAndSource(file: string, where: string): string {
  refuseWindows(`${where}: a program`, 'it needs named pipes');
  const sources = SOURCE_ENDINGS.map((ending) => file + ending).filter(existsSync);
  for (const each of [file, ...sources]) inputFileChannel.publish(each);
  const refusal = (problem: string) => new UserError(`${where}: can't be loaded: ${problem}`);
  if (!existsSync(file) || !statSync(file).isFile())
    throw refusal(`there is no file ${file}; accepted: a module, or a program that has been built`);
  const bytes = [file, ...sources].map((each) => readFileSync(each, 'latin1')).join('');
  if (/^(\xef\xbb\xbf#!|\xff\xfe#|#![^\n]*\r)/.test(bytes))
    throw refusal('its #! line has a byte order mark or ends in CR; accepted: UTF-8 without the mark, and LF');
  if (!MAGIC_BYTES.some((start) => bytes.startsWith(start)))
    throw refusal(
      'it is neither a module nor a program; accepted: a .ts or .js file, a compiled program, ' +
        'or a script with a first line such as #!/usr/bin/env python3',
    );
  if (!isExecutable(file)) throw refusal('it is not executable; accepted: the same file after chmod +x');
  return bytes;
}

function isExecutable(file: string): boolean {
  try {
    accessSync(file, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}
