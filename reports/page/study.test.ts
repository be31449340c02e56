import { describe, expect, it } from 'vitest';
import { sampleStudy } from '../testdata/study.ts';
import { studyPage } from './study.ts';
import { studyTable } from './study-table.ts';

const bodyOf = (page: string) => page.slice(page.indexOf('<body>'));

describe('the page of a study', () => {
  it('opens with answer, figures, disks and decisive notes, and leaves the other notes to the method', async () => {
    const [first = '', rest = ''] = bodyOf(await studyPage(sampleStudy())).split('</header>');
    for (const text of ['does not fit', 'key-figures', 'class="ranking"', 'fullest disk', 'Two pools'])
      expect(first).toContain(text);
    expect(first).not.toContain('Rates are assumed');
    expect(rest).toContain('Rates are assumed');
  });

  it('marks exactly the disks that end above the limit', async () => {
    const study = sampleStudy();
    const over = study.disks?.[0]?.disks.filter(({ after }) => (after ?? 0) > 0.9);
    expect(over?.length).toBeGreaterThan(0);
    const [, outlines = ''] = /<path class="over" d="([^"]*)"/.exec(await studyPage(study)) ?? [];
    expect(outlines.match(/M/g)).toHaveLength(over?.length ?? 0);
  });

  it('names the disks that end above the limit, the fullest first', async () => {
    const disks = [0.91, 0.5, 0.97].map((after, i) => ({ name: `osd.${i}`, host: 'a', before: 0.5, after }));
    const page = await studyPage({ ...sampleStudy(), disks: [{ title: 'drain', limit: 0.9, disks }] });
    const [names = ''] = /Above the limit.*?<\/div>/.exec(page) ?? [];
    expect(names.replace(/<[^>]*>/g, '').replace(/\s/g, ' ')).toBe('Above the limit: osd.2 on a 97 %, osd.0 on a 91 %');
  });

  it('leaves out a table without rows', () => {
    expect(studyTable({ head: ['disk'], rows: [] }).text).toBe('');
  });

  it('links only to sections that it has', async () => {
    const { question, headline, table, command } = sampleStudy();
    const page = bodyOf(await studyPage({ question, headline, lines: [], table, command }));
    const links = Array.from(page.matchAll(/href="#(\w+)"/g), ([, id]) => id);
    expect(links).toEqual(['answer', 'method']);
    expect(Array.from(page.matchAll(/ id="(\w+)"/g), ([, id]) => id)).toEqual([
      'answer',
      'figures',
      'method',
      'summary',
    ]);
  });

  it('keeps the user’s text as text', async () => {
    expect(await studyPage(sampleStudy('<img src=x>'))).not.toContain('<img');
  });
});
