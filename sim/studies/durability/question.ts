import { type Code, codeOf } from '../../algorithms/codes/code.ts';
import { readFailures } from '../../experiment/faults/expand.ts';
import type { Failure } from '../../experiment/faults/failure.ts';
import { UserError } from '../../experiment/user-error.ts';
import { log2 } from '../../math.ts';
import { type Design, type Hardware, importedHardware, placementsIn, type Repair, uniformHardware } from './designs.ts';
import { type DomainOutage, DRIVE_FAILURES_A_YEAR, PUBLISHED_OUTAGES } from './hazards.ts';
import { fitLog, type LogFit, type LogOptions } from './log-fit.ts';
import { countDomains, type Hazard } from './model.ts';
import { BACKBLAZE_SURVIVAL, readSurvival, type Survival } from './survival.ts';

/** The options of `evenkeel durability`, with times in ms and sizes in bytes. */
export interface DurabilityOptions extends LogOptions {
  readonly cluster?: string;
  readonly class?: string;
  readonly nodes?: number;
  readonly racks?: number;
  readonly partitions?: number;
  readonly zones?: readonly number[];
  readonly replicas?: readonly Code[];
  readonly code?: readonly Code[];
  readonly placements?: string;
  readonly repairTime?: readonly number[];
  readonly repairSpeed?: readonly number[];
  readonly nodeData?: number;
  readonly afr?: number;
  /** In years. */
  readonly age?: readonly number[];
  readonly survival?: string;
  readonly model?: string;
  readonly outages?: readonly DomainOutage[];
  readonly failures?: string;
  readonly only?: string;
  readonly each?: 'disk' | 'host';
}

interface Log extends LogFit {
  readonly unit: Hazard['unit'];
  readonly machinesFrom: 'option' | 'cluster' | 'log';
  /** `--afr` or `--age` gives the rate of the drives that the log covers, so only its bursts count. */
  readonly isRateReplaced: boolean;
}

/** The options with their files read and their defaults filled in. */
export interface Question {
  readonly base: Design;
  /** Each differs from the base in one respect. */
  readonly alternatives: readonly Design[];
  /** Failures a year of each node; 0 if the log gives the rate. */
  readonly afr: number;
  /** Replaces `afr` for designs with an age. */
  readonly survival: Survival;
  readonly outages: readonly DomainOutage[];
  readonly log: Log | undefined;
}

const HOUR_MS = 3_600_000;
/** Without `--nodes`: the size without a log, and the limits within which it follows the log. */
const NODES = { usual: 120, least: 3, most: 1_000 };
/** About 100 replicas on a node, at three a partition. */
const PARTITIONS_A_NODE = 32;
const MAX_COPYSET_NODES = 16;
const USUAL_CODES = [codeOf(4, 2), codeOf(8, 3)];
export const MAX_PARTITIONS = 65_536;

/** @throws UserError for a file that cannot be read, or options that contradict each other. */
export async function questionOf(options: DurabilityOptions, root: string): Promise<Question> {
  const { cluster, failures, zones = [3, 1], racks = 4, outages = PUBLISHED_OUTAGES } = options;
  const imported = cluster === undefined ? undefined : await importedHardware(root, cluster, options.class);
  const log =
    failures === undefined
      ? undefined
      : logOf(await readFailures({ file: failures }, root, '--failures'), imported, options);
  const count =
    imported?.nodes.length ??
    options.nodes ??
    Math.min(NODES.most, Math.max(NODES.least, log?.machines ?? NODES.usual));
  const hardwares = imported ? [imported] : zones.map((each) => uniformHardware(count, each, racks));
  // A log of hosts with several disks does not show the failures of single disks.
  const logHasDrives = log !== undefined && (!imported || countDomains(imported.nodes, log.unit) === count);
  const afr = options.afr ?? (logHasDrives ? 0 : DRIVE_FAILURES_A_YEAR);
  if (afr === 0 && outages.length === 0 && log === undefined)
    throw new UserError('--afr: found 0 % and no outages, so nothing fails; accepted: a rate above 0');
  const survival =
    options.survival === undefined ? BACKBLAZE_SURVIVAL : await readSurvival(root, options.survival, options.model);
  const designs = designsOf(hardwares, count, options, root);
  const isRateReplaced = logHasDrives && (afr > 0 || designs.base.ageYears !== null);
  return { ...designs, afr, survival, outages, log: log && { ...log, isRateReplaced } };
}

function logOf(
  all: readonly Failure[],
  imported: Hardware | undefined,
  options: DurabilityOptions,
): Omit<Log, 'isRateReplaced'> {
  const { only = '' } = options;
  if (all[0] === undefined)
    throw new UserError(`--failures: found no outage in ${options.failures}; accepted: at least one`);
  const failures = all.filter(({ node }) => node.startsWith(only));
  if (failures.length === 0)
    throw new UserError(
      `--only: found '${only}'; accepted: the beginning of a name in the log, such as '${all[0].node}'`,
    );
  const each = options.each ?? (failures.every(({ node }) => /^osd\.\d+$/.test(node)) ? 'disk' : 'host');
  const hosts = new Set(imported?.nodes.map(({ host }) => host).filter((host) => host.startsWith(only)));
  const isOfCluster =
    each === 'host' ? failures.every(({ node }) => hosts.has(node)) : imported !== undefined && only === '';
  const population = each === 'host' ? hosts.size : imported?.nodes.length;
  return {
    ...fitLog(failures, { ...options, machines: options.machines ?? (isOfCluster ? population : undefined) }),
    unit: each === 'disk' ? 'node' : 'host',
    machinesFrom: options.machines ? 'option' : isOfCluster ? 'cluster' : 'log',
  };
}

function designsOf(hardwares: readonly Hardware[], count: number, options: DurabilityOptions, root: string) {
  const given = options.code ?? options.replicas;
  const codes =
    given ?? [...new Set([3, 2, 4].map((each) => Math.min(each, count)))].map((each) => codeOf(1, each - 1));
  const tooWide = codes.find(({ width }) => width > count);
  if (tooWide)
    throw new UserError(
      `--${options.code ? 'code' : 'replicas'}: found ${tooWide.name}, which needs ${tooWide.width} nodes; ` +
        `accepted: at most the ${count} nodes`,
    );
  const alternative = (codes[0]?.width ?? 0) <= MAX_COPYSET_NODES ? ',copysets' : '';
  const placements = placementsIn(options.placements ?? `weighted-rendezvous${alternative}`, root);
  const repairs = repairsOf(options);
  const [[hardware], [code], [placement], [repair]] = [hardwares, codes, placements, repairs];
  if (!hardware || !code || !placement || !repair) throw new RangeError('a list of options is empty');
  const partitions = options.partitions ?? Math.min(MAX_PARTITIONS, 1 << Math.round(log2(PARTITIONS_A_NODE * count)));
  const ages = options.age ?? (options.survival === undefined ? [] : [2, 0, 4]);
  const base: Design = { hardware, partitions, code, placement, repair, ageYears: ages[0] ?? null };
  const usual = given ? [] : USUAL_CODES.filter(({ width }) => width <= countDomains(hardware.nodes, 'host'));
  const varied = <Key extends keyof Design>(key: Key, values: readonly Design[Key][]) =>
    values.slice(1).map((value): Design => ({ ...base, [key]: value }));
  return {
    base,
    alternatives: [
      ...varied('code', codes),
      ...varied('placement', placements),
      ...varied('repair', repairs),
      ...varied('hardware', hardwares),
      ...varied('ageYears', ages),
      ...varied('code', [code, ...usual]),
    ],
  };
}

function repairsOf({ repairTime, repairSpeed, nodeData }: DurabilityOptions): readonly Repair[] {
  if (repairSpeed && nodeData) return repairSpeed.map((bytesPerS) => ({ bytes: nodeData, bytesPerS }));
  return (repairTime ?? [6 * HOUR_MS, HOUR_MS, 24 * HOUR_MS]).map((ms) => ({ ms }));
}
