import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { UserError } from '../../base/errors.ts';
import { folderForTest } from '../../testdata/folders.ts';
import { configOf, parseClusterFile } from './cluster-file.ts';
import { componentFor } from './config.ts';
import { checkOwner, claimFolder, readOwner, readRemembered } from './folders.ts';
import { readMachine } from './machine.ts';

const config = configOf(parseClusterFile({}), '127.0.0.1');

describe.each([
  {
    file: 'node.json',
    field: 'config',
    others: { name: 'data-1' },
    read: readOwner,
    use: async (folder: string) => checkOwner(folder, 'data-1', config),
  },
  {
    file: 'serve.json',
    field: 'stored',
    others: { file: config },
    read: readRemembered,
    use: (data: string) => readMachine({ data }, {}),
  },
])('$file', ({ file, field, others, read, use }) => {
  const textWith = (changes: object) => JSON.stringify({ ...others, [field]: { ...config, ...changes } });
  const folderWith = (text: string) => {
    const folder = folderForTest();
    writeFileSync(join(folder, file), text);
    return folder;
  };

  it('may be absent', () => {
    expect(read(folderForTest())).toBeUndefined();
  });

  it('keeps the fields of a newer release', () => {
    const text = textWith({ nodes: config.nodes.map((node) => ({ ...node, tier: 'cold' })), later: 1 });
    expect(JSON.stringify(read(folderWith(text)))).toBe(text);
  });

  it.each([
    ['is empty', '', /can't be read: .*; accepted: the JSON that evenkeel serve wrote/],
    ['is cut off', textWith({}).slice(0, 100), /can't be read: .*; accepted: the JSON/],
    ['holds null', 'null', /is damaged: found null.*accepted: an object/],
    ['has no configuration', JSON.stringify(others), `${field}: missing; accepted: an object`],
    ['has no settings', textWith({ settings: undefined }), `${field}.settings: missing; accepted: an object`],
    ['has a text for a number', textWith({ partitions: '8' }), /partitions: found "8".*accepted: a number/],
    [
      'has an unknown role',
      textWith({ nodes: [{ ...config.nodes[0], role: 'dota' }] }),
      /nodes\.0\.role: found "dota".*accepted: metadata, data, gateway/,
    ],
  ])('is refused if it %s', async (_damage, text, cause) => {
    const folder = folderWith(text);
    const used = use(folder);
    await expect(used).rejects.toThrow(UserError);
    for (const part of [`${join(folder, file)}: `, cause, 'If the file is removed, it is written again'])
      await expect(used).rejects.toThrow(part);
  });
});

it('opens a folder and starts every role with a configuration that has the fields of a newer release', async () => {
  const later = { later: 1 };
  const newer = {
    ...config,
    ...later,
    nodes: config.nodes.map((node) => ({ ...node, ...later })),
    balancer: { ...config.balancer, ...later },
    placement: { ...config.placement, ...later },
    rebalancer: { ...config.rebalancer, ...later },
    settings: { ...config.settings, ...later },
  };
  const folder = folderForTest();
  claimFolder(folder, 'data-1', { ...newer, settings: { ...newer.settings, metadata: later } });
  expect(() => checkOwner(folder, 'data-1', config)).not.toThrow();
  for (const node of newer.nodes)
    for (const role of [node.role, 'client'] as const)
      expect(await componentFor(role, node, newer, 'a.yaml')).toEqual(await componentFor(role, node, config, 'a.yaml'));
});

it.each([
  { code: '2+1' },
  { balancer: './mine.ts', placement: { name: 'ring' }, rebalancer: 'none' },
  { balancer: { name: 'power-of-d', options: { d: 3 } }, settings: { dataNode: { scrub: 'off' } } },
  { dataNodes: [{ capacity: '1.5GiB', weight: 0.5 }, { drain: true }, {}, {}] },
])('reads back the configuration of %j', (written) => {
  const folder = folderForTest();
  const claimed = configOf(parseClusterFile(written), '127.0.0.1');
  claimFolder(folder, 'data-1', claimed);
  expect(readOwner(folder)).toEqual({ name: 'data-1', config: claimed });
});
