/**
 * Whether a condition holds for nearly all samples of a file. One sample or a tenth of them may fail, but fewer than
 * half, so that a single odd line does not decide how the whole file is read.
 */
export function isUsual<T>(samples: readonly T[], holds: (sample: T, at: number) => boolean): boolean {
  const odd = samples.length - samples.filter(holds).length;
  return odd <= Math.max(1, samples.length / 10) && 2 * odd < samples.length;
}
