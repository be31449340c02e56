import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { evenkeel } from '../../testdata/command-line.ts';
import { folderForTest } from '../../testdata/folders.ts';

it('a profile warns of a line that it left out, apart from the profile that it prints', async () => {
  const file = join(folderForTest(), 'cut.log');
  const lines = Array.from(
    { length: 40 },
    (_, i) => `host - - [01/Aug/1995:00:00:${10 + i} -0400] "GET /page-${i % 7} HTTP/1.0" 200 500`,
  );
  await writeFile(file, [...lines, 'host - - [01/Aug/19'].join('\n'));
  const { stdout, stderr } = await evenkeel('trace', 'profile', file);
  expect(stderr).toContain('last line, 41, is cut short');
  expect(JSON.parse(stdout)).toMatchObject({ requests: 40 });
});
