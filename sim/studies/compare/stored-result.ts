import { toStoredWarnings } from '../../../reports/answer/warnings.ts';
import { notice } from '../../notices/notice.ts';
import { findTrialRecord, readComparisonWithRecords } from '../../record/comparison-file.ts';
import type { CauseReplays, Comparison, RemedySearch, RunRecord } from '../../record/schema.ts';

interface StoredResult {
  readonly comparison: Comparison;
  readonly records: RunRecord[];
  /**
   * The record files whose fingerprint differs from the one that the comparison lists, so they come from another run.
   */
  readonly foreignFiles: readonly string[];
}

/**
 * Reads a result folder, and detects files from another run. A foreign record invalidates the answer, and foreign
 * causes or remedies are dropped; both add a warning to the comparison.
 *
 * @throws RecordError if a file is missing or invalid
 */
export async function readStoredResult(folder: string): Promise<StoredResult> {
  const { comparison: stored, records } = await readComparisonWithRecords(folder);
  const comparison = withoutForeignReplays(stored, records);
  const files = comparison.trials
    .filter((trial) => trial.fingerprint !== findTrialRecord(records, trial)?.fingerprint)
    .map(({ file }) => file);
  const voiding = notice('foreign-records', 'voids', { files, command: comparison.command });
  const warnings = toStoredWarnings(files.length === 0 ? [] : [{ path: 'trials', notice: voiding }]);
  return {
    comparison: { ...comparison, warnings: [...warnings, ...comparison.warnings] },
    records,
    foreignFiles: files,
  };
}

function withoutForeignReplays(comparison: Comparison, records: readonly RunRecord[]): Comparison {
  const { causes, remedies, ...rest } = comparison;
  const foreign = [causes, remedies].find(
    (replays) => replays !== undefined && !belongTo(replays, comparison, records),
  );
  if (foreign === undefined) return comparison;
  const { variant, seed } = foreign;
  const path = foreign === causes ? 'causes' : 'remedies';
  const note = { path, notice: notice('foreign-replays', 'decisive', { variant, seed }) };
  return { ...rest, warnings: [...toStoredWarnings([note]), ...rest.warnings] };
}

function belongTo(
  replays: CauseReplays | RemedySearch,
  { trials }: Comparison,
  records: readonly RunRecord[],
): boolean {
  const listed = trials.find(({ variant, seed }) => variant === replays.variant && seed === replays.seed);
  const record = findTrialRecord(records, replays);
  // Replays from older versions have no fingerprint, so they are matched to the record by their figures' values.
  const findings = 'findings' in replays ? replays.findings : [];
  return (
    record !== undefined &&
    record.fingerprint === listed?.fingerprint &&
    record.fingerprint === (replays.fingerprint ?? record.fingerprint) &&
    findings.every(({ figure, real }) => real.value === (record.figures[figure]?.value ?? null))
  );
}
