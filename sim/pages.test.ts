import { existsSync, readdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, it } from 'vitest';
import { HOME, MANUAL } from './installation.ts';
import { pagesIn, readPage } from './testdata/manual.ts';

/** A file that moves, or a heading that is reworded, takes the links to it along or fails here. */

const FOLDERS = ['sim', 'scenarios', 'reports', '.github'];
const MAX_README_WORDS = 1_000;

/** A file, by its path from evenkeel's root, and perhaps a heading in it. */
interface Link {
  readonly from: string;
  readonly path: string;
  readonly anchor: string | undefined;
}

it('has only links in pages that lead to a file, and to a heading that it has', () => {
  const links = ['README.md', ...FOLDERS.flatMap(pagesIn)].flatMap(linksOf);
  expect(links.length).toBeGreaterThan(100);
  expect(links.filter(isBroken)).toEqual([]);
});

it("names only pages that exist in help, messages, reports, schemas, init's files and comments", () => {
  const links = FOLDERS.flatMap(sourcesIn).flatMap(pagesNamedIn);
  expect(links).toContainEqual({ from: 'sim/installation.ts', path: MANUAL, anchor: undefined });
  expect(links.filter(isBroken)).toEqual([]);
});

it('lists every page of the manual in its index', () => {
  const listed = [MANUAL, ...linksOf(MANUAL).map(({ path }) => path)];
  expect(pagesIn('sim/docs').filter((page) => !listed.includes(page))).toEqual([]);
});

it('keeps the README short', () => {
  expect(readPage('README.md').trim().split(/\s+/).length).toBeLessThanOrEqual(MAX_README_WORDS);
});

/** Inline links, definitions of reference links, and links in HTML. */
function linksOf(page: string): readonly Link[] {
  return [...withoutCode(readPage(page)).matchAll(/(?:\]\(|^\[[^\]]+\]: +|\b(?:href|src)=")([^)\s"]+)/gm)]
    .map(([, link = '']) => link)
    .filter((link) => !/^(https?|mailto):/.test(link))
    .map((link) => {
      const [path = '', anchor] = link.split('#');
      return { from: page, path: path === '' ? page : join(dirname(page), path), anchor };
    });
}

function sourcesIn(folder: string): readonly string[] {
  return readdirSync(join(HOME, folder), { recursive: true, encoding: 'utf8' })
    .map((name) => `${folder}/${name}`)
    .filter((path) => /\.(ts|mjs|json|ya?ml|py|go|css)$/.test(path) && !path.startsWith('reports/out/'));
}

/** Code names a page by its whole path from evenkeel's root, so that this finds it. */
function pagesNamedIn(source: string): readonly Link[] {
  const named = readPage(source).matchAll(/((?:\bsim|\breports|\.github)\/[\w/-]+\.md)\b(?:#([\w-]+))?/g);
  return [...named].map(([, path = '', anchor]) => ({ from: source, path, anchor }));
}

function isBroken({ path, anchor }: Link): boolean {
  return !existsSync(join(HOME, path)) || (anchor !== undefined && !anchorsOf(path).includes(anchor));
}

/** The headings of a page, as GitHub names them in addresses. */
function anchorsOf(page: string): readonly string[] {
  return [...withoutCode(readPage(page)).matchAll(/^#+ (.*)$/gm)].map(([, heading = '']) =>
    heading
      .toLowerCase()
      .replace(/[^\p{L}\p{N}\- _]/gu, '')
      .replaceAll(' ', '-'),
  );
}

function withoutCode(text: string): string {
  return text.replace(/^```[\s\S]*?^```/gm, '');
}
