import { expect, it } from 'vitest';
import { calibrationWarnings } from './calibrate.ts';

it.each([
  [{}, []],
  [{ stolenCores: 0.3 }, [expect.stringContaining('held back 0.3 cores')]],
  [{ disturbed: ['other programs ran'] }, ['its times may be too long, because other programs ran']],
])('a calibration that measured %j warns of what disturbed it', (measured, warnings) => {
  expect(calibrationWarnings({ measured } as never)).toEqual(warnings);
});
