import { expect, it } from 'vitest';
import { sharedData } from '../../testdata/shared-data.ts';
import { BACKBLAZE_SURVIVAL, readSurvival } from './survival.ts';

it('ships the curve that Backblaze’s table gives', async (context) => {
  const { shape, hazard } = await readSurvival('.', sharedData(context, 'backblaze-survival/survival.csv'));
  expect(BACKBLAZE_SURVIVAL.shape).toBeCloseTo(shape, 3);
  for (const end of ['low', 'middle', 'high'] as const)
    expect(BACKBLAZE_SURVIVAL.hazard[end]).toBeCloseTo(hazard[end], 4);
});
