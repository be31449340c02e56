import type { MachineFile } from '../../experiment/scenario/file/machine-file.ts';
import type { SettingAssignment } from '../../experiment/scenario/file/set-path.ts';
import { resolveVariant } from '../../experiment/scenario/load.ts';
import type { LoadedScenario, ResolvedVariant } from '../../experiment/scenario/loaded-scenario.ts';
import type { RealProcessComparison, RunRecord } from '../../record/schema.ts';
import { driftOf } from './drift.ts';
import { runDriftedTrial } from './drifted-trial.ts';
import { pairFigures } from './figures.ts';
import { defaultWarmUpMs, type LiveResult, type LiveSetup, runLiveTrial, shortWarmUp } from './live-trial.ts';
import { describeMachine, disturbances } from './machine-use.ts';

/** A comparison that was simulated on a machine file. */
export interface Simulation {
  readonly reference: string;
  readonly loaded: LoadedScenario;
  readonly machine: MachineFile;
  readonly records: readonly RunRecord[];
}

interface Played extends Omit<LiveResult, 'batches'> {
  readonly variant: ResolvedVariant;
  readonly simulated: RunRecord;
}

/** Plays every simulated trial live, and sets the figures of both worlds side by side. */
export async function compareLive(
  simulation: Simulation,
  setup: LiveSetup,
): Promise<Omit<RealProcessComparison, 'command'>> {
  const { loaded, machine } = simulation;
  const played = await playRounds(simulation, setup);
  const trials: RealProcessComparison['trials'] = [];
  // After the last round, since collecting the garbage of a simulation would disturb the next.
  for (const each of played) trials.push(await paired(each, machine, setup));
  const unplayed = new Set(played.flatMap(({ variant }) => simulatedHardware(variant, loaded.overrides).slice(0, 1)));
  const here = describeMachine();
  const { on = here, disturbed = [], stolenCores } = machine.measured ?? {};
  const neededMs = played.map(({ variant }) => defaultWarmUpMs(variant.scenario.cluster));
  const warmUpMs = setup.warmUpMs ?? Math.min(...neededMs);
  const unjudged = [
    ...disturbances(played.map(({ use }) => use)),
    ...shortWarmUp(Math.max(...neededMs), setup.warmUpMs),
    ...disturbed.map((reason) => `during calibration ${reason}`),
    ...(on === here ? [] : [`the machine file describes ${on}`]),
    ...[...unplayed].map((path) => `${path} changes the simulated hardware only`),
  ];
  return { machine: here, warmUpMs, unjudged, ...(stolenCores && { stolenInCalibration: stolenCores }), trials };
}

/**
 * A round is one seed. The variants take turns, and each round begins with the next one, so that a drift of the machine
 * favours none. After an interrupt the whole rounds are kept.
 */
async function playRounds({ reference, loaded, records }: Simulation, setup: LiveSetup): Promise<Played[]> {
  const seeds = [...new Set(records.map(({ seed }) => seed))];
  const rounds: Played[][] = [];
  try {
    for (const [round, seed] of seeds.entries()) {
      const turns = records.filter((record) => record.seed === seed);
      turns.push(...turns.splice(0, round % turns.length));
      const played: Played[] = [];
      for (const simulated of turns) {
        const { name } = simulated.variant;
        const variant = resolveVariant(loaded, name);
        const source = { reference, overrides: loaded.overrides, variant: name };
        const onProgress = (text: string) => setup.onProgress(`round ${round + 1}/${seeds.length}, ${name}: ${text}`);
        const { batches, ...result } = await runLiveTrial({ variant, simulated, source }, { ...setup, onProgress });
        played.push({ variant, simulated, ...result });
      }
      rounds.push(played);
    }
  } catch (error) {
    if (!setup.interrupt.aborted || rounds.length === 0) throw error;
  }
  return rounds.flat();
}

/** Simulates the trial again at the speed that the machine had, if the machine file was measured here. */
async function paired(played: Played, { measured }: MachineFile, { root, onProgress }: LiveSetup) {
  const { variant, simulated, record, use } = played;
  const { seed } = simulated;
  const trial = { variant: variant.name, seed, use };
  if (measured?.on !== describeMachine() || measured.referenceMs === undefined)
    return { ...trial, figures: pairFigures(simulated, simulated, record) };
  const usual = { ...measured, referenceMs: measured.referenceMs };
  onProgress(`${variant.name}, seed ${seed}: simulating at the speed that this machine had`);
  const drifted = await runDriftedTrial({ root, variant, seed, command: '' }, played, usual);
  return { ...trial, drift: driftOf(played, usual), figures: pairFigures(simulated, drifted, record) };
}

/** Settings that override the speeds in the machine file. Real processes can't follow them. */
function simulatedHardware({ scenario, settings }: ResolvedVariant, given: readonly SettingAssignment[]): string[] {
  const ofNodes = Object.entries(scenario.cluster.data.overrides).flatMap(([node, { cpu, disk = {} }]) =>
    [...(cpu ? ['cpu'] : []), ...Object.keys(disk).map((field) => `disk.${field}`)].map(
      (path) => `cluster.data.overrides.${node}.${path}`,
    ),
  );
  const paths = [...ofNodes, ...Object.keys(settings), ...given.map(({ path }) => path)];
  return paths.filter((path) =>
    /^cluster\..*\b(cpu|disk|latency\.local|hosts\.(?!single)\w+)\b(?!\.(capacity|used))/.test(path),
  );
}
