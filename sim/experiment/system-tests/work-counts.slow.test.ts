import { describe, expect, it } from 'vitest';
import { comparedFigures } from '../../../reports/compare/statistics/main-figures.ts';
import { type RunRecord, readBuiltInFigure } from '../../record/schema.ts';
import { smallScenario, trialOf, variantOf } from '../../testdata/trials.ts';
import type { ScenarioInput } from '../schema/scenario-schema.ts';
import { runTrial } from '../trial.ts';

const BYTES = 128 * 1024;

function play(op: 'get' | 'put', changes: Partial<ScenarioInput> = {}): Promise<RunRecord> {
  const traffic = { rate: 100, keys: { count: 20 }, sizes: { kind: 'fixed', bytes: BYTES }, mix: { [op]: 1 } } as const;
  return runTrial(trialOf(variantOf(smallScenario({ warmup: '1s', traffic, ...changes }), 'only'), 1));
}

const objectsIn = ({ figures }: RunRecord, name: string) => Number(figures[name]?.value) / BYTES;

describe('counts of work', () => {
  it.each([
    ['3', 3],
    ['4+2', 1.5],
  ])('a put under the code %s is sent once, and stored %d times', async (code, overhead) => {
    const record = await play('put', { variants: { only: { code } } });
    expect(objectsIn(record, 'clientWireBytesPerOp')).toBeCloseTo(1, 1);
    expect(objectsIn(record, 'gatewayWireBytesPerOp') / overhead).toBeCloseTo(1, 1);
    expect(objectsIn(record, 'dataWrittenBytesPerOp') / overhead).toBeCloseTo(1, 1);
    expect(record.figures['metadataSyncsPerOp']?.value).toBeCloseTo(1, 0);
  });

  it.each([
    [0, 1],
    [1e9, 0],
  ])('a get beside a cache of %d bytes is read %d times from a disk', async (cacheBytes, reads) => {
    const record = await play('get', {
      cluster: { data: { count: 3, cacheBytes }, partitions: 8, settings: { dataNode: { scrub: 'off' } } },
    });
    expect(objectsIn(record, 'dataReadBytesPerOp')).toBeCloseTo(reads, 1);
    expect(objectsIn(record, 'dataWireBytesPerOp')).toBeCloseTo(1, 1);
    expect(objectsIn(record, 'dataWrittenBytesPerOp')).toBeCloseTo(0, 2);
  });

  it('are compared only if the scenario names them, and give way to a custom figure', async () => {
    const create = () => ({ value: () => 7 });
    const record = await play('get', {
      figures: [{ name: 'dataSyncsPerOp', label: 'Mine', unit: 'count', better: 'higher', create }],
      slo: { clientMessagesPerOp: { max: 3 } },
    });
    expect(record.figures['dataSyncsPerOp']).toMatchObject({ label: 'Mine', value: 7 });
    expect(readBuiltInFigure(record, 'dataSyncsPerOp')).toBeUndefined();
    const compared = [...comparedFigures([record])].filter((name) => name.endsWith('PerOp'));
    expect(compared).toEqual(['dataSyncsPerOp', 'clientMessagesPerOp']);
  });
});
