import { LRUCache } from 'lru-cache';
import { isDefinition } from '../../../algorithms/algorithm.ts';
import { propertiesOf } from '../../../base/collections.ts';
import { messageOf } from '../../../base/errors.ts';
import { isInPluginCall, reportRunningPluginsTo } from '../../../experiment/custom/call-guard.ts';
import { guardedPlugin } from '../../../experiment/custom/plugins.ts';
import type { TrialProgressLabel } from '../../../experiment/observation/activity.ts';
import type { TrialWatcher } from '../../../experiment/observation/watcher.ts';
import { runTrialUsingRecordings } from '../../../experiment/play.ts';
import type { PartialRecord, RunRecord } from '../../../record/schema.ts';
import type { Recordings } from '../../../traffic/plan-traffic.ts';
import { type Edits, findProfile, type PlaygroundConfig, type PluginInfo } from './config.ts';
import { type EditedScenario, editedScenarioOf } from './edit.ts';
import { trialInputKey, variantResolver } from './written.ts';

/** The message that asks a worker to run the trial of one side. */
export interface TrialRequest {
  readonly config: PlaygroundConfig;
  readonly edits: Edits;
  readonly side: string;
  /** True if the page has no picture yet, and so wants partial recordings while the trial runs. */
  readonly wantsPartialRecords: boolean;
}

export type PlaygroundTrialState =
  | {
      readonly kind: 'running';
      readonly activity: TrialProgressLabel | 'starting';
      readonly share?: number | undefined;
    }
  /** The trial still runs, but has been silent since it called this plugin. */
  | { readonly kind: 'stalled'; readonly plugin: string }
  | { readonly kind: 'done'; readonly record: RunRecord }
  | { readonly kind: 'failed'; readonly why: string }
  | { readonly kind: 'stopped' };

export type WorkerMessage =
  | PlaygroundTrialState
  /** Names the plugin that has just got control. Without one, it is only a sign of life. */
  | { readonly kind: 'alive'; readonly plugin?: string }
  | { readonly kind: 'copy'; readonly copy: EditedScenario }
  | { readonly kind: 'partial-record'; readonly partialRecord: PartialRecord; readonly untilMs: number };

/** The exports of each plugin's module, in the order of the config's `parts`. */
export type CustomModules = readonly Readonly<Record<string, unknown>>[];

/** Recent trials are cached, so editing only the other side, or undoing an edit, needs no new run. */
const recordCache = new LRUCache<string, RunRecord>({ max: 4 });

/**
 * Runs the trial of one side. The edited scenario is sent first, so that even a trial that fails or hangs can be
 * repeated.
 */
export async function runSide(
  request: TrialRequest,
  modules: CustomModules,
  post: (message: WorkerMessage) => void,
): Promise<void> {
  const { config, edits, side } = request;
  // A call that hangs can send nothing, so the latest message must name its plugin beforehand.
  let named: string | undefined;
  const send = (message: WorkerMessage) => {
    named = message.kind === 'alive' ? message.plugin : undefined;
    post(message);
  };
  reportRunningPluginsTo((plugin) => plugin !== named && send({ kind: 'alive', plugin }));
  try {
    const copy = editedScenarioOf(config, edits);
    send({ kind: 'copy', copy });
    const plugins = new Map(config.parts.map((plugin, i) => [plugin.file, loadPlugin(plugin, modules[i])]));
    const variant = variantResolver(copy.yaml, plugins)(side);
    const { seed } = edits;
    const key = JSON.stringify([side, seed, trialInputKey(variant)]);
    const trial = { root: '', variant, seed, command: editedScenarioOf(config, { ...edits, sides: [side] }).command };
    const record =
      recordCache.get(key) ??
      (await runTrialUsingRecordings(recordingsOf(config), trial, progressWatcher(request, send)));
    recordCache.set(key, record);
    send({ kind: 'done', record });
  } catch (error) {
    send({ kind: 'failed', why: messageOf(error) });
  } finally {
    reportRunningPluginsTo(undefined);
  }
}

/** Partial recordings are costly to copy to the page, so one is sent only each time the run advances by this share. */
const PARTIAL_RECORD_INTERVAL_SHARE = 0.04;
/** Some activities report no progress for a long time, which must not pass for a hang. */
const EVENTS_PER_SIGN_OF_LIFE = 1_000;

function progressWatcher({ wantsPartialRecords }: TrialRequest, send: (message: WorkerMessage) => void): TrialWatcher {
  let partialRecord: (() => PartialRecord | undefined) | undefined;
  let sentShare = 0;
  let events = 0;
  return {
    onEvent() {
      if (++events % EVENTS_PER_SIGN_OF_LIFE === 0 && !isInPluginCall()) send({ kind: 'alive' });
    },
    onStage(stage, state) {
      if (stage === 'filled' && wantsPartialRecords) partialRecord = state.partialRecord;
    },
    onProgress(activity, share) {
      send({ kind: 'running', activity, share });
      if (
        activity !== 'playing the traffic' ||
        share === undefined ||
        share < sentShare + PARTIAL_RECORD_INTERVAL_SHARE
      )
        return;
      sentShare = share;
      const soFar = partialRecord?.();
      if (soFar !== undefined)
        send({ kind: 'partial-record', partialRecord: soFar, untilMs: share * soFar.scenario.durationMs });
    },
  };
}

/** The scenario loader has already checked that the default export, or exactly one other export, is a definition. */
function loadPlugin({ namesNodes, ...origin }: PluginInfo, module: CustomModules[number] = {}): object {
  const main = propertiesOf(module['default']);
  const definition = [main, main['default'], ...Object.values(module), ...Object.values(main)].find(isDefinition);
  if (definition === undefined) throw new Error(`${origin.file} exports no definition in a browser`);
  return { ...guardedPlugin(definition, origin), ...(namesNodes && { namesNodes }) };
}

function recordingsOf(config: PlaygroundConfig): Recordings {
  return {
    profile: async (name) => findProfile(config, name),
    hasLog: () => false,
    replay: () => Promise.reject(new Error('a playground holds no log')),
  };
}
