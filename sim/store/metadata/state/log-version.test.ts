import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { expect, it, vi } from 'vitest';
import { parseMetadataConfig } from '../config.ts';
import { MemberVersions } from '../leader/member-versions.ts';
import { MetadataMachine } from './apply.ts';
import type { Command } from './commands.ts';
import { LOG_VERSION } from './log-version.ts';

const settings = parseMetadataConfig({ members: ['metadata-1'], partitions: 1 });
const found: Command = { kind: 'cluster.found', atMs: 0, cluster: 'one' };

it('applies nothing from a command on that is too new', () => {
  const stop = vi.fn();
  const machine = new MetadataMachine(settings, stop);
  machine.apply(1, { ...found, logVersion: LOG_VERSION + 1 });
  expect(stop).toHaveBeenCalledOnce();
  machine.apply(2, found);
  expect(machine.state).toMatchObject({ cluster: '', revision: 0 });
});

it('keeps the versions in a snapshot, and refuses one that is too new, whatever its format', () => {
  const machine = new MetadataMachine(settings);
  machine.apply(1, { ...found, logVersion: LOG_VERSION, memberVersions: [['a', 7]] });
  machine.apply(2, found);
  machine.restore([...machine.snapshot()]);
  expect(machine.state).toMatchObject({ cluster: 'one', logVersion: LOG_VERSION, memberVersions: new Map([['a', 7]]) });
  const head = JSON.stringify({ kind: 'head', format: 99, logVersion: LOG_VERSION + 1 });
  expect(() => machine.restore([head])).toThrow('upgrade this member');
});

it('lets a leader write only what a silent member is known to understand', () => {
  const end = { transferId: 1, outcome: 'done', why: '', blocks: 0, bytes: 0 } as const;
  const ending = (...unreadable: string[]): Command => ({
    kind: 'moves.change',
    atMs: 0,
    begin: [],
    drop: [],
    end: [end, { ...end, unreadable }],
  });
  const memberVersions = new Map<string, number>();
  const versions = new MemberVersions({ statedVersions: () => [['a~2', undefined]] }, { memberVersions });
  expect(versions.stamp(ending())).toEqual(ending());
  expect(() => versions.stamp(ending('block'))).toThrow('a does not understand log version 2');
  memberVersions.set('a~2', 2);
  expect(versions.stamp(ending('block'))).toEqual({ ...ending('block'), logVersion: 2 });
});

it('has the commands of its version', () => {
  const source = readFileSync(new URL('commands.ts', import.meta.url), 'utf8').replace(
    /\/\*.*?\*\/|^import .*?;/gms,
    '',
  );
  const fields = source.slice(0, source.indexOf('type CommandResult')).match(/\w+\??:|'[\w.-]+'/g) ?? [];
  const digest = createHash('sha256').update(fields.sort().join()).digest('hex').slice(0, 8);
  const advice = 'if an older member would misread the changed command, give it a new version in versionOfCommand';
  expect([LOG_VERSION, digest], advice).toEqual([3, 'adc4d635']);
});
