import { join } from 'node:path';
import type { MeasuredTrait } from '../../../reports/traits/grade.ts';
import { messageOf } from '../../base/errors.ts';
import { publishWatchdogStateTo } from '../../experiment/custom/call-guard.ts';
import { forbidNondeterminism } from '../../experiment/custom/forbidden.ts';
import { withClusterPluginsLoaded } from '../../experiment/custom/load-plugins.ts';
import { type ObservedImport, observedImports } from '../../experiment/custom/modules/observed-imports.ts';
import {
  type ExternalRead,
  observeExternalReads,
  recordedExternalReads,
} from '../../experiment/custom/modules/observed-reads.ts';
import { isLoadedPlugin } from '../../experiment/custom/plugins.ts';
import { resolvedVariantDigest } from '../../experiment/runner/resolved-digest.ts';
import { loadScenario, resolveVariant } from '../../experiment/scenario/load.ts';
import type { Family } from '../../experiment/schema/scenario-schema.ts';
import { costSampler } from './cost-sampler.ts';
import { COSTS } from './costs.ts';
import { type Choice, measurementsOf } from './measure.ts';

/** Tells a worker thread where to load an algorithm from, since code cannot be sent between threads. */
export type Source = { readonly root: string; readonly family: Family } & (
  | { readonly scenario: string; readonly variant: string }
  | { readonly name: string; readonly options?: object | undefined }
);

export type VariantSource = Extract<Source, { readonly variant: string }>;

/** `observe` starts to record what `inputs` reports. It must come first, since code may read while it loads. */
export type TraitRequest =
  { readonly trait: number } | { readonly cost: string } | 'kind' | 'observe' | 'inputs' | 'stop';

/** What a thread has loaded and read, which decides whether its traits may be cached. */
export interface ObservedInputs {
  /** The digest of the source's variant, as the thread resolved it. */
  readonly resolved: string | undefined;
  readonly reads: readonly ExternalRead[];
  readonly imports: readonly ObservedImport[];
}

export interface Task {
  readonly source: Source;
  readonly question: TraitRequest;
  readonly watchdogState: Int32Array<SharedArrayBuffer>;
}

export type Kind = 'shipped' | 'module' | 'program';

/** A failure is sent as text, because errors lose their class between threads. */
export type TraitReply<Answer> = { readonly answer: Answer } | { readonly failure: string };

interface Loaded {
  readonly choice: Choice;
  readonly resolved?: string;
  readonly measurements: readonly (() => MeasuredTrait)[];
  readonly samplers: Map<string, () => number>;
}

const loaded = new Map<string, Loaded>();

/** Entry point of the threads that measure traits and costs. */
export default async function answerTask({ source, question, watchdogState }: Task): Promise<TraitReply<unknown>> {
  forbidNondeterminism();
  silenceConsole();
  publishWatchdogStateTo(watchdogState);
  if (question === 'observe') return { answer: observeExternalReads() };
  try {
    const key = JSON.stringify(source);
    const algorithm = loaded.get(key) ?? (await loadAlgorithm(source));
    loaded.set(key, algorithm);
    return { answer: answerQuestion(source.family, algorithm, question) };
  } catch (error) {
    return { failure: messageOf(error).replace(/\n.*/s, '') };
  }
}

function answerQuestion(
  family: Family,
  { choice, resolved, measurements, samplers }: Loaded,
  question: Exclude<TraitRequest, 'observe'>,
): unknown {
  if (question === 'inputs')
    return { resolved, reads: recordedExternalReads(), imports: observedImports() } satisfies ObservedInputs;
  const origin = isLoadedPlugin(choice.name) ? choice.name.origin : undefined;
  if (question === 'stop') return origin?.program?.stop();
  if (question === 'kind') return (origin ? (origin.program ? 'program' : 'module') : 'shipped') satisfies Kind;
  if ('trait' in question) return measurements[question.trait]?.();
  const cost = COSTS[family].find(({ name }) => name === question.cost);
  if (cost === undefined) throw new RangeError(`there is no cost '${question.cost}'`);
  const sample = samplers.getOrInsertComputed(cost.name, () =>
    costSampler(family, origin?.name ?? String(choice.name), choice, cost),
  );
  return sample();
}

async function loadAlgorithm(source: Source): Promise<Loaded> {
  const found = await findChoice(source);
  return { ...found, measurements: measurementsOf(source.family, found.choice), samplers: new Map() };
}

async function findChoice(source: Source): Promise<Pick<Loaded, 'choice' | 'resolved'>> {
  const { root, family } = source;
  if ('scenario' in source) {
    const variant = resolveVariant(await loadScenario(root, source.scenario, []), source.variant);
    return { choice: variant.scenario.cluster[family], resolved: resolvedVariantDigest(variant) };
  }
  const { name, options } = source;
  const cluster = await withClusterPluginsLoaded({ [family]: { name, options } }, join(root, family), root);
  return { choice: (cluster as Record<Family, Choice>)[family] };
}

/** Measuring makes a million calls, so an algorithm's own console output would bury the answer. */
function silenceConsole(): void {
  for (const method of ['log', 'info', 'debug', 'warn', 'error'] as const) console[method] = () => {};
}
