import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { basename, resolve } from 'node:path';
import { Document, isScalar, visit } from 'yaml';
import { UserError } from '../../base/errors.ts';
import { writeAtomically } from '../../base/files.ts';

const FILE_HEADER = `# Each data node is a backend: queueDepth is its slots, and seek its service time.
# For one backend fewer, add the fault { kind: disable, target: data-1, at: 0 }.
# For one more, copy an override, and raise both count and replication.
`;
const DIGEST_PREFIX = '# --save replaces this file while the rest has the digest ';
const ARRIVAL_LINE = /^\{"time_ms":[\d.]+,"op":"get","key":".*","size":1\}\r?\n/;

export function digestOf(text: string): string {
  return createHash('sha256').update(text).digest('hex').slice(0, 8);
}

/** Writes a fitted scenario, and beside it the trace of its request arrivals. */
export async function writeFit(path: string, scenario: object, arrivals: string): Promise<void> {
  const trace = arrivalsPath(path);
  const document = new Document(
    { ...scenario, traffic: { trace: `./${basename(trace)}` } },
    { aliasDuplicateObjects: false },
  );
  visit(document, {
    Map(_, map) {
      map.flow = map.items.every(({ value }) => isScalar(value));
    },
  });
  await writeAtomically(trace, arrivals);
  const body = `\n${document.toString({ lineWidth: 0 })}`;
  await writeAtomically(path, `${FILE_HEADER}${DIGEST_PREFIX}${digestOf(body)}\n${body}`);
}

/** @throws UserError if saving a fit at this path would overwrite a file that the user wrote or edited */
export async function checkSavePath(root: string, path: string): Promise<void> {
  if (!/\.ya?ml$/i.test(path))
    throw new UserError(`--save: found '${path}'; accepted: a file whose name ends in .yaml`);
  const check = async (file: string, isOwn: (text: string) => boolean) => {
    const place = resolve(root, file);
    if (
      !existsSync(place) ||
      (await readFile(place, 'utf8').then(
        (text) => text === '' || isOwn(text),
        () => false,
      ))
    )
      return;
    throw new UserError(`--save: found ${file}, which it did not write, or which was edited; accepted: a new name`);
  };
  await check(path, (text) => isUneditedFit(text.replaceAll('\r\n', '\n')));
  await check(arrivalsPath(path), (text) => ARRIVAL_LINE.test(text));
}

/**
 * Whether a file is a saved fit that nobody has edited. Files of earlier releases have no digest, and count as
 * unedited.
 */
function isUneditedFit(text: string): boolean {
  const [seal, ...body] = text.slice(FILE_HEADER.length).split('\n');
  return text.startsWith(FILE_HEADER) && (seal === '' || seal === DIGEST_PREFIX + digestOf(body.join('\n')));
}

function arrivalsPath(path: string): string {
  return path.replace(/\.\w+$/, '.arrivals.jsonl');
}
