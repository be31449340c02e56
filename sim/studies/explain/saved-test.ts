import { existsSync } from 'node:fs';
import { dirname, relative, resolve, sep } from 'node:path';
import { inspect } from 'node:util';
import type { RebalancePartition } from '../../algorithms/rebalancers/rebalancer.ts';
import { risingMoves } from '../../algorithms/rebalancers/shared/rising-moves.ts';
import { UserError } from '../../base/errors.ts';
import { writeAtomically } from '../../base/files.ts';
import { withSaltedPlacement } from '../../experiment/cluster/seeded-layout.ts';
import { pluginsOf } from '../../experiment/custom/plugins.ts';
import type { LastAlgorithmCalls, PlacementCall, PlanCall } from '../../experiment/replay/result.ts';
import type { ClusterSpec, Family } from '../../experiment/schema/scenario-schema.ts';
import type { ReplayedTrial } from './explain.ts';
import { formatMoment, replayClockOf } from './words/screen.ts';

/**
 * Checks, before the replay starts, that the algorithm's call can be saved as a vitest test. Returns the function that
 * saves it.
 *
 * @throws UserError
 */
export function prepareTestSaver(root: string, written: string, trial: ReplayedTrial, family: Family) {
  const { variant, seed } = trial;
  const file = resolve(root, written);
  const { scenario } = variant;
  if (family === 'balancer')
    refuseToSave(
      'found a balancer, whose pick depends on all its earlier calls; accepted: --algorithm placement or rebalancer',
    );
  if (!/\.(test|spec)\.m?[jt]s$/.test(file))
    refuseToSave(`found '${written}'; accepted: a name that vitest runs, such as moment.test.ts`);
  if (existsSync(file)) refuseToSave(`${written} exists; accepted: a new file`);
  const origin = pluginsOf(scenario).find(({ kind }) => kind === family);
  if (origin !== undefined && origin.label === origin.name)
    refuseToSave(
      `the ${family} stands in the scenario, where a test cannot import it; accepted: one that is named by its path`,
    );
  const isTyped = file.endsWith('ts');
  const { name } = scenario.cluster[family];
  // A trial sizes a shipped placement for its store.
  const { options } = (family === 'placement' && !origin ? withSaltedPlacement(scenario, seed) : scenario).cluster[
    family
  ];
  const path =
    origin &&
    relative(dirname(file), origin.file)
      .replaceAll(sep, '/')
      .replace(/^(?!\.\.\/)/, './');
  const program = origin?.program ? `programAlgorithm('${family}', ${toLiteral(path)})` : undefined;
  const algorithm =
    path && program === undefined
      ? `import * as algorithm from ${toLiteral(isTyped ? path.replace(/ts$/, 'js') : path)};\n`
      : `\nconst algorithm = ${program ?? toLiteral(name)};`;
  return async (moment: LastAlgorithmCalls): Promise<void> => {
    const clock = replayClockOf(trial, family);
    const call =
      moment[family] ??
      refuseToSave(`the ${family} had not been asked ${formatMoment(moment.atMs, clock)}; accepted: a later --at`);
    const title = `${scenario.name}, variant ${variant.name}, seed ${seed}, ${formatMoment(call.atMs, clock)}`;
    const { type, helpers, body } =
      'view' in call ? rebalancerTestSource(call, title) : placementTestSource(call, title, scenario.cluster);
    const lines = [
      ...(isTyped ? [`import type { ${type} } from 'evenkeel';`] : []),
      `import { ${helpers}${program ? ', programAlgorithm' : ''} } from 'evenkeel/conformance';`,
      "import { expect, it } from 'vitest';",
      algorithm,
      `const options = ${toLiteral(options)};`,
      '',
      isTyped ? body : body.replace(/^(function \w+\(\)): \S+/m, '$1'),
    ];
    await writeAtomically(file, `${lines.join('\n')}\n`);
  };
}

function refuseToSave(why: string): never {
  throw new UserError(`--save-test: ${why}`);
}

function rebalancerTestSource({ view, moves, failure }: PlanCall, title: string) {
  const { nodes, partitions, ...rest } = view;
  const planned = moves.map(({ partition, from, to, verdict }) => {
    const outcome = verdict.kind === 'refused' ? `refused: ${verdict.rule}` : verdict.kind;
    return `    ${toLiteral({ partition, from, to })}, // ${outcome}\n`;
  });
  const known =
    risingMoves(view, moves).size > 0
      ? '// This rule is broken today. Remove `.fails` when it is kept.\nit.fails'
      : 'it';
  const pinned = `it(${toLiteral(`plans as in ${title}`)}, () => {
  expect(plan()).toMatchObject([
${planned.join('')}  ]);
});

`;
  const body = `const plan = () => rebalancerOf(algorithm, options).plan(view());

${failure === undefined ? pinned : ''}${known}('makes neither the fullest node fuller nor the hottest hotter', () => {
  expect([...risingMoves(view(), plan()).values()]).toEqual([]);
});

function view(): RebalanceView {
  return {
    ${toLiteral(rest).slice(2, -2)},
    nodes: ${arrayLiteral(nodes, '    ')},
    partitions: ${arrayLiteral(partitions.map(withDeclaredFieldsOnly), '    ')},
  };
}`;
  return { type: 'RebalanceView', helpers: 'rebalancerOf, risingMoves', body };
}

/** Drops the extra traffic fields that heartbeats carry, since TypeScript refuses unknown fields in a literal. */
function withDeclaredFieldsOnly(partition: RebalancePartition): RebalancePartition {
  const traffic = partition.traffic?.map(({ requestsPerS, bytesPerS, writtenBytesPerS, topKeyPerS }) => ({
    requestsPerS,
    bytesPerS,
    writtenBytesPerS,
    topKeyPerS,
  }));
  return { ...partition, traffic };
}

function placementTestSource(
  { nodes, before, partitions, salt, failure }: PlacementCall,
  title: string,
  cluster: ClusterSpec,
) {
  const owners = arrayLiteral(
    partitions.map((each) => each.nodes),
    '  ',
  );
  const body = `it(${toLiteral(`${failure === undefined ? 'places as in' : 'answers in'} ${title}`)}, () => {
  const placement = placementOf(algorithm, options, nodes()${before ? `, ${toLiteral(before)}` : ''});
  const partitions = Array.from({ length: ${cluster.partitions} }, (_, i) => ${salt.partitions} + i);
  const owners = partitions.map((partition) => placement.replicas(partition, ${cluster.replication}).nodes);
  expect(owners).${failure === undefined ? `toEqual(${owners})` : `toHaveLength(${cluster.partitions})`};
});

function nodes(): PlacementNode[] {
  return ${arrayLiteral(nodes, '  ')};
}`;
  return { type: 'PlacementNode', helpers: 'placementOf', body };
}

function arrayLiteral(values: readonly unknown[], indent: string): string {
  return `[\n${values.map((value) => `${indent}  ${toLiteral(value)},\n`).join('')}${indent}]`;
}

/** Formats a value as source code. JSON cannot express -Infinity, the `movedMs` of a partition that never moved. */
function toLiteral(value: unknown): string {
  const whole = { depth: null, maxArrayLength: null, maxStringLength: null };
  return inspect(structuredClone(value), { ...whole, compact: true, breakLength: Infinity });
}
