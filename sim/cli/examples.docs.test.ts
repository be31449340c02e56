import { existsSync, writeFileSync } from 'node:fs';
import { appendFile, cp, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { writeAtomically } from '../base/files.ts';
import { HOME, version } from '../installation.ts';
import { parserErrors, shell } from '../testdata/command-line.ts';
import { createProject, runInProject } from '../testdata/example-project.ts';
import { folderForFile } from '../testdata/folders.ts';
import {
  callsOf,
  type Example,
  examplesOf,
  MISSING,
  pagesIn,
  readPage,
  renewExcerpt,
  withProgram,
} from '../testdata/manual.ts';

/**
 * Runs the examples of the README and the manual, each page in a new project. `npm run test:docs -- -t PATTERN` picks
 * pages or commands, and `npm run generate -- docs` writes today's figures into the pages.
 */

it('starts evenkeel in the checkout as the manual writes it', async () => {
  const { stdout } = await shell(`cd '${HOME}' && npx --no-install evenkeel --version`);
  expect(stdout.trim()).toBe(version());
});

/** CI's short run plays the README, and the pages that need no trial. */
const IN_SHORT_RUN = /^README|\/(what-if|your-cluster|traffic|durability)\.md$/;

const projects = folderForFile();

describe.concurrent.each(['README.md', ...pagesIn('sim/docs')])('%s', (page) => {
  const { examples, unbacked } = examplesOf(readPage(page));
  const tags = IN_SHORT_RUN.test(page) ? [] : 'full';
  const project = join(projects, page.replace(/\W/g, '-'));
  beforeAll(() => createProject(project));

  it('shows no output that is not backed by a run', { concurrent: false }, () => {
    expect(unbacked).toEqual([]);
  });

  it('has only commands that parse, and whose inputs exist', { concurrent: false }, async () => {
    const problems: string[] = [];
    for (const words of callsOf(readPage(page))) {
      const found = [...(await parserErrors(words)), ...missingInputs(words, readPage(page))];
      problems.push(...found.map((problem) => `${words.join(' ')}: ${problem}`));
    }
    expect(problems).toEqual([]);
  });

  for (const example of examples)
    it(withProgram(example.commands, 'evenkeel').trim(), { concurrent: false, tags }, async ({ expect }) => {
      await followInstructions(project, example);
      const { code, stdout, stderr } = await runInProject(project, example.commands, readPage(page));
      expect(code, stdout + stderr).toBe(Number(/exits with (\d)/.exec(example.commands)?.[1] ?? 0));
      if (example.output === undefined) return;
      const renewed = example.output === '' ? stdout : renewExcerpt(example.output, stdout + stderr);
      const isUpdate = expect.getState().snapshotState.snapshotUpdateState === 'all';
      if (isUpdate && !renewed.includes(MISSING)) replaceOutput(page, example, renewed);
      else expect(renewed, `The command printed:\n${stdout}\n`).toBe(example.output);
    });
});

/** Saves the page's files, and copies its packages from this checkout, which must have the version that it names. */
async function followInstructions(project: string, { files, packages }: Example): Promise<void> {
  for (const { path, text, isAppended } of files)
    await (isAppended ? appendFile : writeAtomically)(join(project, path), text);
  for (const [name = '', version] of packages.map((each) => each.split(/(?!^)@/))) {
    const installed = join(HOME, 'node_modules', name);
    expect(JSON.parse(await readFile(join(installed, 'package.json'), 'utf8'))).toMatchObject({ version });
    await cp(installed, join(project, 'node_modules', name), { recursive: true });
  }
}

function replaceOutput(page: string, { commands, output }: Example, renewed: string): void {
  const parts = readPage(page).split(/(?<=^ *```(?:sh|text)\n)/m);
  const index = parts.findIndex(
    (part, at) => parts[at - 1]?.startsWith(commands) && part.startsWith(`${output}\`\`\``),
  );
  const renewedParts = parts.map((part, at) => (at === index ? renewed + part.slice(output?.length) : part));
  writeFileSync(join(HOME, page), renewedParts.join(''));
}

/** The shipped files and scenarios that a command names, but that do not exist. Other paths are the reader's own. */
function missingInputs([command = '', ...words]: readonly string[], page: string): readonly string[] {
  const exists = (path: string) => existsSync(join(HOME, path));
  const paths = words.flatMap((word) => word.match(/(?<![\w/])scenarios\/(examples|incidents)\b[^,"']*/g) ?? []);
  const missing = paths.filter((path) => !exists(path));
  const [name = ''] = words;
  const isOwn = name.startsWith('my-') || name === 'backends' || page.includes(`scenarios/${name}.`);
  if (['compare', 'run', 'capacity', 'live'].includes(command) && /^\w[\w-]*$/.test(name) && !isOwn) {
    const files = ['scenarios', 'scenarios/incidents'].flatMap((at) => [`${at}/${name}.ts`, `${at}/${name}.yaml`]);
    if (!files.some(exists)) missing.push(name);
  }
  return missing.map((input) => `${input} does not exist`);
}
