import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { shell } from '../../testdata/command-line.ts';
import { folderForTest } from '../../testdata/folders.ts';

it("logs a trial's events on the scenario's clock", async () => {
  const file = join(folderForTest(), 'events.json');
  const trial = 'sim/testdata/two-variants.ts choices 1';
  expect(await shell(`node --import tsx sim/cli/gate/event-log.ts ${trial} ${file}`)).toMatchObject({ code: 0 });
  const events: { atMs: number; event: { kind: string } }[] = JSON.parse(readFileSync(file, 'utf8'));
  // The scenario crashes a node at 0.5 s.
  expect(events.find(({ event }) => event.kind === 'process-ended')?.atMs).toBe(500);
});
