import {
  type AlgorithmDefinition,
  AlgorithmError,
  type AlgorithmRegistry,
  completed,
  findAlgorithm,
  parseOptions,
} from '../../../algorithms/algorithm.ts';
import { powerOfD } from '../../../algorithms/balancers/power-of-d.ts';
import { powerOfTwo } from '../../../algorithms/balancers/power-of-two.ts';
import { balancers } from '../../../algorithms/balancers/registry.ts';
import { placements } from '../../../algorithms/placements/registry.ts';
import { rebalancers } from '../../../algorithms/rebalancers/registry.ts';
import { FieldError, type FieldIssue, issuesOf } from '../../../base/errors.ts';
import { log2 } from '../../../base/math.ts';
import { didYouMean } from '../../../base/names.ts';
import { formatExactBytes, SECOND_MS } from '../../../base/units.ts';
import { allCheckIds } from '../../../check/check-set.ts';
import { repeatIssueOf } from '../../../input/repeats.ts';
import { MUTANTS } from '../../../mutants/mutants.ts';
import { hasSlowLimit } from '../../../record/harm/slow-limit.ts';
import { allFigureLabels } from '../../../record/loads.ts';
import { RESERVED_FIGURES } from '../../../record/reserved-figures.ts';
import { clientConfigSchema } from '../../../store/client/config.ts';
import { MAX_PARTITIONS, metadataConfigSchema } from '../../../store/metadata/config.ts';
import { loadsByPath } from '../../../traffic/schema.ts';
import { assumedDiskBandwidth } from '../../cluster/machines.ts';
import { toFaultSpecs } from '../../faults/faults.ts';
import { cycleIssuesOf } from '../../faults/totals.ts';
import { isLongRun, longRunIssues } from '../../real-size.ts';
import { redundancySchemeOf } from '../../schema/cluster-code.ts';
import type { CustomCheck, CustomFigure } from '../../schema/custom-parts.ts';
import { hasNewDataPolicy } from '../../schema/new-data.ts';
import { copyOrdersOf } from '../../schema/ordered-copies.ts';
import { DEFAULT_DURATION_MS, dataNodeIds, type Scenario } from '../../schema/scenario-schema.ts';
import { erasureCodeIssues } from './erasure-code-issues.ts';
import { unknownFigureIssues } from './figure-names.ts';
import { plainDurationIssue } from './plain-times.ts';
import { valueAt } from './set-path.ts';

/**
 * Validates rules that span several fields.
 *
 * @throws FieldError with all their issues
 */
export function checkCrossFieldRules(file: string, scenario: Scenario, raw?: unknown): void {
  const ofTimes = (each: Scenario) => [
    ...timeIssues(each),
    ...loadTimeIssues(each),
    ...longRunIssues(each),
    ...faultIssues(each),
  ];
  const late = ofTimes(scenario);
  const { duration } = scenario;
  // If the other times have units, and would fit into so many seconds, the fault lies with the duration.
  const lacksUnit =
    valueAt(raw, 'duration') === duration &&
    duration !== DEFAULT_DURATION_MS &&
    late.some(({ path }) => typeof valueAt(raw, path) === 'string') &&
    (duration < SECOND_MS || ofTimes({ ...scenario, duration: SECOND_MS * duration }).length < late.length);
  const issues = [
    ...clusterIssues(scenario),
    ...copyOrderIssues(scenario),
    ...backfillIssues(scenario),
    ...uploadIssues(scenario),
    ...keyLayoutIssues(scenario),
    ...newDataIssues(scenario),
    ...servingIssues(scenario),
    ...algorithmIssues(scenario),
    ...customIssues('figure', 'figures', scenario.figures, () => RESERVED_FIGURES),
    ...customIssues('check', 'checks.custom', scenario.checks.custom, allCheckIds),
    ...(lacksUnit ? [plainDurationIssue(duration)] : late),
    ...variantIssues(scenario),
    ...unknownMeasures(scenario),
    ...harmWithoutLimit(scenario),
  ];
  if (issues.length > 0) throw new FieldError(issues, { file });
}

function clusterIssues({ cluster, ...rest }: Scenario): FieldIssue[] {
  const { partitions, data, zones } = cluster;
  const dropped = data.overrides[`data-${data.count + data.standby + 1}`]?.name;
  // A scenario fitted to a proxy's log names every backend in its faults and its hash, so none may be dropped.
  if (partitions === 1 && dropped !== undefined)
    return [
      {
        path: 'cluster.data.count',
        found: data.count,
        accepted:
          `all ${Object.keys(data.overrides).length} backends. ` +
          `To take one out, add the fault ${JSON.stringify({ kind: 'disable', target: dropped, at: 0 })}`,
      },
    ];
  const issues = redundancyIssues(cluster);
  if (!Number.isInteger(log2(partitions)) || partitions > MAX_PARTITIONS)
    issues.push({ path: 'cluster.partitions', found: partitions, accepted: `a power of two up to ${MAX_PARTITIONS}` });
  if (new Set(zones).size !== zones.length)
    issues.push({ path: 'cluster.zones', found: `a name twice in ${zones.join(', ')}`, accepted: 'distinct names' });
  const nodes = dataNodeIds({ cluster, ...rest });
  const positions = new Map(nodes.map((id, at) => [id, at]));
  for (const [id, override] of Object.entries(data.overrides)) {
    if (!positions.has(id))
      issues.push({
        path: 'cluster.data.overrides',
        key: id,
        found: `'${id}'`,
        accepted: `data-1 to data-${nodes.length}${didYouMean(id, nodes)}`,
      });
    // A node on standby may open a new zone.
    if (override.zone !== undefined && (positions.get(id) ?? -1) < data.count)
      issues.push(...unknownNames(`cluster.data.overrides.${id}.zone`, [override.zone], zones));
  }
  return issues;
}

function redundancyIssues(cluster: Scenario['cluster']): FieldIssue[] {
  const { code, replication, writeQuorum, data } = cluster;
  if (code !== undefined)
    return Array.from(erasureCodeIssues(cluster, data.count), (issue) => ({ ...issue, path: `cluster.${issue.path}` }));
  const issues: FieldIssue[] = [];
  if (replication > data.count)
    issues.push({
      path: 'cluster.replication',
      found: replication,
      accepted: `at most cluster.data.count, ${data.count}`,
    });
  if (writeQuorum > replication)
    issues.push({
      path: 'cluster.writeQuorum',
      found: writeQuorum,
      accepted: `at most cluster.replication, ${replication}`,
    });
  return issues;
}

function* copyOrderIssues(scenario: Scenario): Generator<FieldIssue> {
  const { name, striped } = redundancySchemeOf(scenario.cluster);
  const { count, standby } = scenario.cluster.data;
  const nodes = count + (scenario.faults.some(({ kind }) => kind === 'add-nodes') ? standby : 0);
  for (const { position, copies, writeQuorum = 1 } of copyOrdersOf(scenario)) {
    const path = `faults.${position}`;
    if (striped)
      yield {
        path: `${path}.kind`,
        found: `set-replication, but a running store cannot change its erasure code, ${name}`,
        advice: `to compare the two end states, remove this fault and use \`compare --code ${name},${copies}\``,
      };
    else if (copies > nodes)
      yield { path: `${path}.copies`, found: copies, accepted: `at most ${nodes}, one for each data node` };
    if (copies > 0 && writeQuorum > copies)
      yield { path: `${path}.writeQuorum`, found: writeQuorum, accepted: `at most its copies, ${copies}` };
  }
}

/** A backfill rate is what the disks achieve. Above an assumed bandwidth, that assumption would decide the answer. */
function backfillIssues({ cluster }: Scenario): FieldIssue[] {
  const { backfillRate } = cluster;
  if (backfillRate === undefined) return [];
  const assumed = assumedDiskBandwidth(cluster);
  if (backfillRate <= assumed) return [];
  return [
    {
      path: 'cluster.backfillRate',
      found: `${formatExactBytes(backfillRate)}/s, but the disks are assumed to reach ${formatExactBytes(assumed)}/s`,
      accepted: 'a lower rate, or the bandwidth of your disks as cluster.data.disk.bandwidthPerS',
    },
  ];
}

/** Unreferenced blocks are deleted after a grace period, so a longer upload could never commit. */
function uploadIssues({ cluster: { settings } }: Scenario): FieldIssue[] {
  const deadline = clientConfigSchema.shape.deadlineMs.safeParse(settings.client['deadlineMs']);
  const orphans = metadataConfigSchema.shape.orphans.safeParse(settings.metadata['orphans']);
  // Invalid settings are reported when the component is built.
  if (!deadline.success || !orphans.success || deadline.data < orphans.data.graceMs) return [];
  const accepted = `less than cluster.settings.metadata.orphans.graceMs, ${orphans.data.graceMs}`;
  return [{ path: 'cluster.settings.client.deadlineMs', found: deadline.data, accepted }];
}

function* newDataIssues(scenario: Scenario): Generator<FieldIssue> {
  if (!hasNewDataPolicy(scenario.cluster)) return;
  if (isLongRun(scenario))
    yield {
      path: 'cluster.client.newData',
      found: 'in a long run, which writes no single blocks',
      accepted: 'cluster.stored: none',
    };
  if (scenario.cluster.keyLayout === 'ordered')
    yield {
      path: 'cluster.client.newData',
      found: "with ordered keys, where a key's range decides its nodes",
      accepted: 'cluster.keyLayout: hashed',
    };
}

function* keyLayoutIssues(scenario: Scenario): Generator<FieldIssue> {
  if (scenario.cluster.keyLayout !== 'ordered') return;
  if (isLongRun(scenario))
    yield { path: 'cluster.keyLayout', found: 'ordered in a long run', accepted: 'hashed, or cluster.stored: none' };
  for (const [path, load] of loadsByPath(scenario.traffic)) {
    if ('mix' in load && load.mix.putMultipart)
      yield {
        path: `${path}.mix.putMultipart`,
        found: 'with ordered keys, where all parts would lie in one range, .uploads/',
        accepted: 'put, or cluster.keyLayout: hashed',
      };
  }
}

function* servingIssues({ cluster, traffic }: Scenario): Generator<FieldIssue> {
  const { clients, code, settings } = cluster;
  const loads = loadsByPath(traffic).length;
  if (clients.byLoad && clients.count < loads)
    yield {
      path: 'cluster.clients.count',
      found: `${clients.count} with byLoad`,
      accepted: `at least one for each load, ${loads}`,
      advice: 'to let loads share processes, write `cluster.clients.byLoad: false`',
    };
  if (settings.metadata['primaries'] === 'stay' && redundancySchemeOf(cluster).striped)
    yield {
      path: 'cluster.settings.metadata.primaries',
      found: `stay, but the code ${code} has no primary`,
      accepted: 'return',
    };
}

/** Checks the scenario's algorithms even if every variant overrides them. */
function algorithmIssues({ cluster: { balancer, placement, rebalancer, replication } }: Scenario): FieldIssue[] {
  const chosen = <C, I>(
    family: string,
    registry: AlgorithmRegistry<C, I>,
    { name, options }: { readonly name: string | AlgorithmDefinition<unknown, C, I>; readonly options: unknown },
  ) => optionIssues(`cluster.${family}`, () => parseOptions(family, findAlgorithm(family, registry, name), options));
  return [
    ...chosen('balancer', balancers, balancer),
    ...chosen('placement', placements, placement),
    ...chosen('rebalancer', rebalancers, rebalancer),
    ...choiceIssues(balancer, replication),
  ];
}

function optionIssues(path: string, choose: () => unknown): FieldIssue[] {
  try {
    choose();
    return [];
  } catch (error) {
    if (error instanceof AlgorithmError) return [{ path, problem: error.message }];
    throw error;
  }
}

type Measures =
  readonly { readonly name: string | CustomFigure | CustomCheck; readonly options: unknown }[] | undefined;

function namesOf(measures: Measures = []): string[] {
  return measures.map(({ name }) => (typeof name === 'string' ? name : name.name));
}

function customIssues(kind: string, path: string, measures: Measures, shipped: () => readonly string[]): FieldIssue[] {
  return (measures ?? []).flatMap(({ name: definition, options }, i) => {
    if (typeof definition === 'string')
      return [
        { path: `${path}.${i}`, found: `'${definition}'`, accepted: `the path of a file, such as ./my-${kind}.ts` },
      ];
    if ([...shipped(), ...namesOf(measures).slice(0, i)].includes(definition.name))
      return [
        {
          path: `${path}.${i}`,
          part: 'name',
          found: `'${definition.name}'`,
          accepted: `a name that no other ${kind} has`,
        },
      ];
    return optionIssues(`${path}.${i}`, () => parseOptions(kind, completed(definition), options));
  });
}

/** A balancer cannot sample more choices than there are replicas. */
function choiceIssues({ name, options }: Scenario['cluster']['balancer'], replication: number): FieldIssue[] {
  const option = name === powerOfD.name ? 'd' : name === powerOfTwo.name ? 'choices' : undefined;
  const choices = option === undefined ? undefined : options[option];
  if (typeof choices !== 'number' || choices <= replication) return [];
  return [
    {
      path: `cluster.balancer.options.${option}`,
      found: choices,
      accepted: `at most cluster.replication, ${replication}`,
    },
  ];
}

function timeIssues({ warmup, duration }: Scenario): FieldIssue[] {
  return warmup < duration
    ? []
    : [{ path: 'warmup', found: `${warmup} ms`, accepted: `less than duration, ${duration} ms` }];
}

function* loadTimeIssues(scenario: Scenario): Generator<FieldIssue> {
  for (const [path, load] of loadsByPath(scenario.traffic)) {
    const { at = 0 } = load;
    const ofRepeats = repeatIssueOf(load, scenario.duration);
    if (ofRepeats !== undefined) yield { path: `${path}.every`, ...ofRepeats };
    else if ('every' in load && load.every && load.duration === undefined)
      yield { path: `${path}.every`, found: 'on a load that never ends', accepted: 'with a `duration` beside it' };
    if (at >= scenario.duration)
      yield { path: `${path}.at`, found: `${at} ms`, accepted: `before the end, ${scenario.duration} ms` };
  }
}

function faultIssues(scenario: Scenario): FieldIssue[] {
  const { faults, duration } = scenario;
  try {
    const specs = toFaultSpecs(faults);
    // A long run goes on until its last fault is over, and plays no fault that has a cycle.
    if (isLongRun(scenario)) return [];
    const late = specs.flatMap(({ atMs }, position) =>
      atMs < duration
        ? []
        : [{ path: `faults.${position}.at`, found: `${atMs} ms`, accepted: `before the end, ${duration} ms` }],
    );
    return [...late, ...cycleIssuesOf(specs, duration)];
  } catch (error) {
    return [...issuesOf(error)];
  }
}

function variantIssues({ baseline, variants }: Scenario): FieldIssue[] {
  const known = MUTANTS.map(({ id }) => id);
  const defects = Object.entries(variants).flatMap(([name, { defect }]) =>
    defect === undefined ? [] : unknownNames(`variants.${name}.defect`, [defect], known),
  );
  return [...unknownNames('baseline', baseline === undefined ? [] : [baseline], Object.keys(variants)), ...defects];
}

function unknownNames(path: string, found: readonly string[], known: readonly string[]): FieldIssue[] {
  return found.flatMap((name) =>
    known.includes(name) ? [] : [{ path, found: `'${name}'`, accepted: known.join(', ') + didYouMean(name, known) }],
  );
}

/** Finds limits on `harmedRequests` that could never be judged, because nothing says which requests are slow. */
function harmWithoutLimit({ slo, gate, slowAbove, traffic, figures }: Scenario): FieldIssue[] {
  const written = { slowAboveMs: slowAbove, slo: Object.entries(slo).map(([figure, { max }]) => ({ figure, max })) };
  const loads = 'loads' in traffic ? Object.keys(traffic.loads) : [];
  const uncounted = [
    ...(hasSlowLimit(written, loads) ? [] : ['harmedRequests']),
    ...loads.filter((load) => !hasSlowLimit(written, [load])).map((load) => `${load}.harmedRequests`),
  ];
  return Object.entries({ slo, gate }).flatMap(([place, limits]) =>
    uncounted
      .filter((figure) => figure in limits && !namesOf(figures).includes(figure))
      .map((figure) => ({
        path: `${place}.${figure}`,
        found: 'no limit over which a request is slow',
        advice: 'add a setting such as `slowAbove: 100ms`, or an objective on a p99',
      })),
  );
}

/**
 * Finds names of figures and checks that do not exist. An objective, policy or expectation for them would never apply.
 */
function unknownMeasures(scenario: Scenario): FieldIssue[] {
  const { answeredBy = [], predictions = [], slo, gate, variants, traffic, figures, checks } = scenario;
  const known = new Map([
    ...namesOf(figures).map((name) => [name, name] as const),
    ...allFigureLabels('loads' in traffic ? Object.keys(traffic.loads) : []),
  ]);
  return [
    ...unknownFigureIssues('answeredBy', answeredBy, known),
    ...predictions.flatMap(({ figure, best = [], worst = [] }, i) => [
      ...unknownFigureIssues(`predictions.${i}.figure`, [figure], known),
      // A resolved variant is validated alone, so the names of the other variants cannot be checked.
      ...(Object.keys(variants).length === 1
        ? []
        : unknownNames(`predictions.${i}`, [...best, ...worst], Object.keys(variants))),
    ]),
    ...unknownFigureIssues('slo', Object.keys(slo), known),
    ...unknownFigureIssues('gate', Object.keys(gate), known),
    ...Object.entries(variants).flatMap(([name, { expect }]) => [
      ...unknownFigureIssues(`variants.${name}.expect.figures`, Object.keys(expect?.figures ?? {}), known),
      ...unknownNames(`variants.${name}.expect.violates`, expect?.violates ?? [], [
        ...namesOf(checks.custom),
        ...allCheckIds(),
      ]),
    ]),
  ];
}
