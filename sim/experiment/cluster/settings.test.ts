import { describe, expect, it } from 'vitest';
import { dataNodeConfigSchema } from '../../store/datanode/config.ts';
import { metadataConfigSchema } from '../../store/metadata/config.ts';
import { parseSettings } from './settings.ts';

const place = { metadata: ['metadata-1'], zone: 'a', rack: '1', host: 'data-1' };

describe('invalid component settings', () => {
  it.each([
    ['scrubBytesPerSecond', 0, 'scrubBytesPerSecond: found 0, accepted: more than 0'],
    ['repairReserve', -0.1, 'repairReserve: found -0.1, accepted: at least 0'],
    [
      'readOnlyRatio',
      0.99,
      'readOnlyRatio: found 0.99, with repairReserve 0.02 and deleteReserve 0.01; accepted: a sum of at most 1',
    ],
    ['fsync', 'sometimes', 'fsync: found "sometimes", accepted: "always-group", "never"'],
  ])('of a data node: %s %j', (field, value, words) => {
    expect(() => parseSettings('dataNode', dataNodeConfigSchema, { [field]: value }, place)).toThrow(
      `dataNode.${words}`,
    );
  });

  it.each([
    [{ capacity: { nearFull: 0.95 } }, 'capacity: found 0.95, 0.9, 0.95, 0.97, accepted: nearFull ≤ noBackfill ≤'],
    [{ replaceAfterMs: 5_000 }, 'replaceAfterMs: found 5000, accepted: at least twice downAfterMs, 10000'],
    [{ transfers: { repairs: -1 } }, 'transfers.repairs: found -1, accepted: at least 0'],
  ])('of metadata: %j', (wanted, words) => {
    expect(() => parseSettings('metadata', metadataConfigSchema, wanted, { members: ['m'] })).toThrow(
      `metadata.${words}`,
    );
  });

  it('are refused with the accepted names if the name is unknown or reserved', () => {
    expect(() => parseSettings('dataNode', dataNodeConfigSchema, { scrubPasMs: 1 }, place)).toThrow(
      /^dataNode: found 'scrubPasMs'; accepted: .*did you mean 'scrubPassMs'\?$/,
    );
    expect(() => parseSettings('dataNode', dataNodeConfigSchema, { zone: 'b' }, place)).toThrow(
      /^dataNode: found 'zone'/,
    );
  });
});
