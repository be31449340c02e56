import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { withScratchFolder } from '../../files.ts';
import { CALIBRATION, calibrate } from '../../live/fidelity/calibrate.ts';
import { writeCalibration } from './calibrate.ts';

vi.mock('../../live/fidelity/calibrate.ts', () => ({ CALIBRATION: {}, calibrate: vi.fn(), machineText: () => '' }));

it.each([
  [{}, /^$/],
  [{ stolenCores: 0.3 }, /warning.*held back 0.3 cores/],
  [{ disturbed: ['other programs ran'] }, /warning.*too long, because other programs ran/],
])('a calibration that measured %j warns at once of what disturbed it', async (measured, warning) => {
  vi.mocked(calibrate).mockResolvedValue({ machine: { measured } } as never);
  const write = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  onTestFinished(() => write.mockRestore());
  await withScratchFolder('calibrate', (folder) => writeCalibration({} as never, join(folder, 'm.yaml'), CALIBRATION));
  expect(write.mock.calls.join()).toMatch(warning);
});
