import { quoted } from '../../experiment/runner/command.ts';
import { resolveVariant } from '../../experiment/scenario/load.ts';
import { writtenVariant } from '../../experiment/scenario/variant.ts';
import type { TriedChange } from '../../record/schema.ts';
import { overlaps, type Settings, setArguments } from '../changed-variant.ts';
import { type Change, catalogueFor } from './catalogue.ts';
import type { Problem } from './problem.ts';
import { setupOf } from './setup.ts';
import { symptomsOf } from './symptoms.ts';
import { undoings } from './undo.ts';

/** One change or two, with the arguments of `--set` that make them. */
export interface Candidate extends Pick<TriedChange, 'changes' | 'set'> {
  readonly settings: Settings;
}

/** The single changes to try: settings before hardware, and within each, those for the run's symptoms first. */
export function listCandidates({ plan, variant, harmed, missed }: Problem): Candidate[] {
  const { loaded, fittedTimeScale } = plan;
  const symptoms = symptomsOf(harmed, missed);
  const rank = ({ helps }: Change) =>
    Math.min(symptoms.length, ...helps.map((symptom) => symptoms.indexOf(symptom)).filter((place) => place >= 0));
  const swept = loaded.sweep === undefined ? [] : [loaded.sweep.axis.path];
  const setup = setupOf(resolveVariant(loaded, variant).scenario, harmed);
  const argumentsOf = ({ settings, isHardware }: Change) => {
    // The pasted command would fit a log's pace to the larger cluster, and so load it as much as before.
    const pinsPace = fittedTimeScale !== undefined && isHardware && !('cluster.data.cacheBytes' in settings);
    return [...setArguments(loaded, variant, settings), ...(pinsPace ? [`traffic.timeScale=${fittedTimeScale}`] : [])];
  };
  return [...undoings(writtenVariant(loaded, variant)), ...catalogueFor(setup)]
    .filter(({ settings }) => !touches(settings, swept))
    .sort((a, b) => Number(a.isHardware ?? false) - Number(b.isHardware ?? false) || rank(a) - rank(b))
    .map((change) => ({ changes: [change.words], settings: change.settings, set: argumentsOf(change) }))
    .filter(({ set }, i, all) => set.length > 0 && all.findIndex((other) => other.set.join() === set.join()) === i);
}

/** One change together with each other that leaves its settings alone. */
export function pairsWith(first: Candidate, others: readonly Candidate[]): Candidate[] {
  return others
    .filter(({ settings }) => !touches(settings, Object.keys(first.settings)))
    .map(({ changes, settings, set }) => ({
      changes: [...first.changes, ...changes],
      settings: { ...first.settings, ...settings },
      set: [...first.set, ...set],
    }));
}

export function optionsText(set: readonly string[]): string {
  return set.map((argument) => `--set ${quoted(argument)}`).join(' ');
}

function touches(settings: Settings, paths: readonly string[]): boolean {
  return Object.keys(settings).some((path) => overlaps(path, paths));
}
