import { type Command, Option } from 'commander';
import { parseDuration } from '../../../base/units.ts';
import { type Family, families } from '../../../experiment/schema/scenario-schema.ts';
import type { ComparisonPlan } from '../../../studies/compare/plan.ts';
import { chooseTrial, explain, familyUnderTest } from '../../../studies/explain/explain.ts';
import { prepareTestSaver } from '../../../studies/explain/saved-test.ts';
import { describeMoment } from '../../../studies/explain/words/moment.ts';
import { describeSlowestRequest } from '../../../studies/explain/words/request.ts';
import { setExitCode } from '../../failure.ts';
import { interruptible } from '../../interrupt.ts';
import { numberParser, type RunOptions } from '../../options.ts';
import { createBatchProgress } from '../../output/progress.ts';

/** `run --at` and `run --request`: one trial is played again and explained. No record or report is written. */

export interface ReplayOptions extends RunOptions {
  readonly at?: number;
  readonly algorithm?: Family;
  readonly saveTest?: string;
  readonly request?: 'slowest';
}

const parseMoment = numberParser(
  (text) => (text === '0' ? 0 : parseDuration(text)),
  0,
  Number.MAX_VALUE,
  'a time of the report with its unit, such as 12s, 850ms or 3h',
);

export function withReplayOptions(command: Command): Command {
  return command
    .addOption(
      new Option('--at <time>', "replay to this time of the report, and show an algorithm's last input and answer")
        .argParser(parseMoment)
        .conflicts(['request', 'open']),
    )
    .addOption(
      new Option('--algorithm <family>', 'with --at: the algorithm to show; by default your own').choices(families),
    )
    .addOption(new Option('--save-test <file>', 'with --at: write that input as a vitest test').conflicts('watch'))
    .addOption(
      new Option('--request <which>', 'replay, and follow this request').choices(['slowest']).conflicts('open'),
    );
}

export async function replay(root: string, planned: ComparisonPlan, options: ReplayOptions): Promise<void> {
  const subject = chooseTrial(planned);
  const { variant, seed } = subject;
  const { at: atMs, algorithm: family = familyUnderTest(variant), saveTest, json = false } = options;
  const save = saveTest === undefined ? undefined : prepareTestSaver(root, saveTest, subject, family);
  const asked = atMs === undefined ? { request: 'slowest' as const } : { atMs, family };
  const progress = createBatchProgress(variant.scenario.name, json || options.quiet === true);
  const findings = await interruptible((stop) => explain(root, subject, { ...asked, toEnd: json }, progress, stop));
  const whole = { scenario: variant.scenario.name, variant: variant.name, seed, ...findings };
  const text = () =>
    'moment' in findings ? describeMoment(subject, findings.moment) : describeSlowestRequest(subject, findings.request);
  process.stdout.write(`${json ? JSON.stringify(whole, null, 2) : text()}\n`);
  if (!('moment' in findings)) return;
  setExitCode({ hasFailedAlgorithm: Boolean(findings.moment.end?.failure) });
  await save?.(findings.moment);
  if (save && !json) process.stdout.write(`test    ${saveTest}\n`);
}
