import { createHash } from 'node:crypto';
import { basename, join, resolve } from 'node:path';
import { Document, isScalar, visit } from 'yaml';
import { scenarioNames } from '../../experiment/scenario-file/find.ts';
import { UserError } from '../../experiment/user-error.ts';
import { writeWhole } from '../../files.ts';
import type { SessionOptions } from '../compare/options.ts';
import { type PlannedSession, planSession } from '../compare/plan.ts';
import { fitBackends } from './fit/fit.ts';
import { isAnswered } from './fit/visits.ts';
import { type LogOptions, type ProxyLog, readProxyLog } from './log/read-log.ts';
import { arrivalsOf, scenarioOf } from './scenario.ts';
import { summaryOf } from './summary.ts';
import { variantCalled, variantsOf } from './variants.ts';

export interface BackendsOptions extends SessionOptions, LogOptions {
  /** The file for the fitted scenario. */
  readonly save?: string;
}

/** A p99 of fewer answers rests on one or two of them. */
const MIN_ANSWERS = 300;
const MAX_BACKENDS = 200;
const MAX_HOURS = 26;
/** With these, the replay would no longer be that of the log. They apply to the saved scenario. */
const OTHER_OPTIONS = [
  'cluster',
  'failures',
  'machine',
  'code',
  'rate',
  'timeScale',
  'placements',
  'rebalancers',
  'sweep',
];

/** True for `compare backends`, unless the project has a scenario of that name. */
export async function asksForBackends(
  root: string,
  reference: string,
  { pool, save }: BackendsOptions,
): Promise<boolean> {
  if (reference === 'backends' && !(await scenarioNames(root)).includes(reference)) return true;
  if ((pool ?? save) === undefined) return false;
  throw new UserError(`--pool and --save: found the scenario ${reference}; accepted: compare backends --trace LOG`);
}

/**
 * Fits the backends in a proxy's log, writes them as a scenario, and plans the comparison of policies on it.
 *
 * @throws UserError or TrafficError on the first mistake
 */
export async function planBackends(root: string, options: BackendsOptions): Promise<PlannedSession> {
  const trace = checkedOptions(options);
  const log = await readProxyLog(root, trace, options);
  checkSize(trace, log);
  const current = variantCalled(options.current ?? 'round-robin');
  const fit = fitBackends(log, current);
  const scenario = { ...scenarioOf(fit), variants: variantsOf(root, log.proxy, fit, { ...options, current }) };
  const arrivals = arrivalsOf(log, fit);
  // Named by its content, so that the commands in an earlier report still repeat its trials.
  const digest = createHash('sha256').update(JSON.stringify(scenario)).update(arrivals).digest('hex').slice(0, 8);
  const file = join(options.out, 'fits', `${digest}.yaml`);
  await writeScenario(resolve(root, file), scenario, arrivals);
  const { set, cache, out, seeds, shard, variants, save } = options;
  const session = await planSession(root, file, {
    ...{ set, cache, out, ...(seeds && { seeds }), ...(shard && { shard }) },
    ...(variants && { variants: [...new Set([current, ...variants.map(variantCalled)])] }),
  });
  if (save !== undefined) await writeScenario(resolve(root, save), scenario, arrivals);
  return {
    ...session,
    // Both speak of the scenario's data nodes and files, which the user did not write.
    warnings: [],
    replay: undefined,
    backends: summaryOf(log, fit, save ?? file),
  };
}

/** Gives the path of the log. */
function checkedOptions({ trace, save, ...others }: BackendsOptions): string {
  if (trace === undefined)
    throw new UserError('compare backends: --trace is missing; accepted: a log of nginx, HAProxy, Envoy or ALB');
  if (save !== undefined && !/\.ya?ml$/i.test(save))
    throw new UserError(`--save: found '${save}'; accepted: a file whose name ends in .yaml`);
  const [stray] =
    Object.entries(others).find(([name, value]) => OTHER_OPTIONS.includes(name) && String(value) !== '') ?? [];
  if (stray === undefined) return trace;
  const flag = `--${stray.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;
  throw new UserError(
    `${flag}: the log is replayed as it is; accepted: --save fit.yaml, then compare fit.yaml ${flag} …`,
  );
}

function checkSize(path: string, { requests }: ProxyLog): void {
  const refuse = (found: string, accepted: string) => new UserError(`${path}: found ${found}; accepted: ${accepted}`);
  const attempts = requests.flatMap((request) => request.attempts);
  const { size } = new Set(attempts.map(({ backend }) => backend));
  if (size < 2 || size > MAX_BACKENDS)
    throw refuse(
      size === 1 ? `only the backend ${attempts[0]?.backend}` : `${size} backends`,
      `a --pool of 2 to ${MAX_BACKENDS}`,
    );
  const answers = attempts.filter(isAnswered).length;
  if (answers < MIN_ANSWERS) throw refuse(`${answers} answers of backends`, `at least ${MIN_ANSWERS}`);
  const seconds = Math.ceil((requests.at(-1)?.atMs ?? 0) / 1_000);
  if (seconds > Math.min(requests.length, MAX_HOURS * 3_600))
    throw refuse(
      `${requests.length} requests in ${seconds} s`,
      `at least 1 a second for at most ${MAX_HOURS} h; --from and --until choose a busy part`,
    );
}

async function writeScenario(path: string, scenario: object, arrivals: string): Promise<void> {
  const trace = path.replace(/\.\w+$/, '.arrivals.jsonl');
  const document = new Document(
    { ...scenario, traffic: { trace: `./${basename(trace)}` } },
    { aliasDuplicateObjects: false },
  );
  document.commentBefore =
    ' Each data node is a backend: queueDepth is its slots, and seek its service time.\n' +
    ' For one backend fewer, add the fault { kind: disable, target: data-1, at: 0 }.\n' +
    ' For one more, copy an override, and raise both count and replication.';
  visit(document, {
    Map(_, map) {
      map.flow = map.items.every(({ value }) => isScalar(value));
    },
  });
  await writeWhole(trace, arrivals);
  await writeWhole(path, document.toString({ lineWidth: 0 }));
}
