import { describe, expect, it } from 'vitest';
import { smallScenario } from '../../../testdata/trials.ts';
import { layOutClusterNodes, roleAndConfigOf } from '../../cluster/components.ts';
import { scenarioSchema } from '../../schema/scenario-schema.ts';
import { generateSettingHintTypes } from './editor-types.ts';
import { settingsPage } from './page.ts';
import { allSettings, findSettings } from './settings.ts';

const settings = allSettings();

describe('the reference of settings', () => {
  it('is committed as it is generated (npm run generate -- reference)', async () => {
    await expect(settingsPage()).toMatchFileSnapshot('../../../docs/reference/settings.md');
    await expect(generateSettingHintTypes()).toMatchFileSnapshot('../../schema/setting-hints.ts');
  });

  it('gives every setting a meaning', () => {
    expect(settings.filter(({ meaning }) => meaning === '').map(({ path, of }) => `${path} ${of}`)).toEqual([]);
  });

  it('knows the unit of every share, time and size', () => {
    const hasUnit = /^(an? |the )?((share|fraction|size) of|time (after|within|between|until)|how long|bytes)\b/i;
    const plain = settings.filter(
      ({ unit, meaning }) => unit.includes('0 to 1') || (/^(whole )?number$/.test(unit) && hasUnit.test(meaning)),
    );
    const advice =
      'These settings would refuse 10%, 1s or 16MiB. End each name in Share, Ratio, Ms or Bytes, or add it to ' +
      'sim/experiment/scenario/file/quantities.ts and sim/experiment/schema/with-units.ts';
    expect(
      plain.map(({ path }) => path),
      advice,
    ).toEqual([]);
  });

  it.each([
    ['cluster.settings.gateway.attemptTimeoutMs', 'time', '1s'],
    ['cluster.settings.metadata.transfers.bytesPerSecond', 'size/s', '32MiB'],
    ['cluster.network.lossRate', 'share', '0'],
    ['cluster.data.disk.capacity', 'size', '64GiB'],
    ['cluster.data.cpu.costs', '', expect.stringContaining('block.read 0.15ms + 0.0005ms/KiB')],
    ['cluster.balancer', 'file, name', 'power-of-two'],
    ['hotspot.for', 'time', '1s'],
    ['traffic.rate', '1/s', 'required'],
  ])('gives %s in %s, by default %s', (path, unit, byDefault) => {
    expect(settings.find((setting) => setting.path === path)).toMatchObject({ unit, byDefault });
  });

  it.each(['client', 'gateway', 'dataNode', 'metadata'])('lists exactly what a %s accepts', (component) => {
    const input = smallScenario({ cluster: { data: { count: 3 }, settings: { [component]: { '?': 1 } } } });
    const { cluster } = scenarioSchema.parse(input);
    const nodes = layOutClusterNodes(cluster);
    const listed = settings.flatMap(({ path }) => path.split(`cluster.settings.${component}.`)[1]?.split('.')[0] ?? []);
    const accepted = new RegExp(`accepted: ${[...new Set(listed)].join(', ')}$`);
    expect(() => nodes.map((node) => roleAndConfigOf(node, nodes, cluster))).toThrow(accepted);
  });

  it('is searched by all words, in any case', () => {
    expect(findSettings(['OVERDUE', 'silence']).map(({ path }) => path)).toEqual([
      'cluster.settings.gateway.overdueMs',
    ]);
  });
});
