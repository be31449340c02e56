import { checkCrossFieldRules } from '../experiment/scenario/file/validate.ts';
import { resolveVariant } from '../experiment/scenario/load.ts';
import type { ResolvedVariant } from '../experiment/scenario/loaded-scenario.ts';
import {
  FUZZ_QUESTION,
  type Scenario,
  type ScenarioInput,
  scenarioSchema,
} from '../experiment/schema/scenario-schema.ts';
import type { FocusName } from '../mutants/mutant.ts';
import { RandomChoices } from '../simulator/kernel/random-choices.ts';
import { withReadCache } from './draw-cache.ts';
import { drawCluster } from './draw-cluster.ts';
import { withCopyChanges } from './draw-copies.ts';
import { drawFaults } from './draw-faults.ts';
import { withHotspotSettings } from './draw-hotspots.ts';
import { withNewDataPolicy } from './draw-new-data.ts';
import { drawBlockWrites, drawTraffic } from './draw-traffic.ts';
import type { Mode } from './fault-source.ts';
import { FOCI } from './focus.ts';
import { withBlockSize } from './focus-shapes.ts';

export interface TrialKey {
  readonly seed: number;
  /** The bias of the trial; none by default. */
  readonly focus?: FocusName | undefined;
  /** A trial from a file, which is played in place of the one that the seed draws. */
  readonly stored?: { readonly file: string; readonly trial: FuzzTrial };
}

/** A trial of the search: only a scenario and a seed, so it can be saved and replayed. */
export interface FuzzTrial {
  readonly seed: number;
  readonly mode: Mode;
  /** The scenario, in the form of a scenario file. Its only variant is named after the mode. */
  readonly input: ScenarioInput;
}

const SAFETY_SHARE = 0.2;
/** Share of the trials that are played three times to check determinism. */
const REPEATED_SHARE = 0.05;

/** Share of the trials without a focus that change their number of copies. */
const COPY_CHANGE_SHARE = 0.25;

/** Draws the cluster, traffic and faults of a trial. The same seed and focus always give the same trial. */
export function drawTrial(seed: number, focus?: FocusName): FuzzTrial {
  const { faults: sources, mode: only, shape, script, changesCopies } = focus === undefined ? {} : FOCI[focus];
  const random = new RandomChoices(seed, 'trial');
  const drawnMode: Mode = random.flipCoin(SAFETY_SHARE) ? 'safety' : 'all';
  const mode = only ?? drawnMode;
  const duration = random.pick([8_000, 15_000, 25_000]);
  const blockWrites = focus === undefined ? drawBlockWrites(seed) : undefined;
  const drawn: ScenarioInput = {
    name: focus === undefined ? `fuzz-${seed}` : `fuzz-${focus}-${seed}`,
    question: FUZZ_QUESTION,
    hypothesis:
      mode === 'all'
        ? 'It does: no more is broken than it must survive.'
        : 'Its answers are right, whenever they come: more may be broken than it must survive.',
    duration,
    cluster: drawCluster(seed),
    traffic: drawTraffic(seed, duration, blockWrites?.mix),
    variants: { [mode]: {} },
    seeds: 1,
    convergeWithin: 120_000,
    ...(random.flipCoin(REPEATED_SHARE) ? { checks: { determinism: true } } : {}),
  };
  const shaped =
    shape?.(drawn, seed) ?? (blockWrites === undefined ? drawn : withBlockSize(blockWrites.blockBytes, drawn));
  const bare =
    focus === undefined
      ? [withHotspotSettings, withReadCache, withNewDataPolicy].reduce((input, change) => change(input, seed), shaped)
      : shaped;
  const { cluster, duration: durationMs } = scenarioSchema.parse(bare);
  const faults = drawFaults(seed, cluster, durationMs, mode, sources);
  const input = { ...bare, faults: script?.(faults, seed, cluster) ?? faults };
  const hasChanges =
    focus === undefined ? new RandomChoices(seed, 'has-copy-changes').flipCoin(COPY_CHANGE_SHARE) : changesCopies;
  return { seed, mode, input: hasChanges ? withCopyChanges(input, seed, mode) : input };
}

/**
 * Validates a trial's scenario, and resolves it to a variant that can be run.
 *
 * @throws UserError if the scenario is not one that can be run.
 */
export function resolveTrial({ input, mode }: FuzzTrial): ResolvedVariant {
  const scenario: Scenario = scenarioSchema.parse(input);
  const file = `${scenario.name}.ts`;
  checkCrossFieldRules(file, scenario);
  return resolveVariant({ file, scenario, raw: input, overrides: [] }, mode);
}
