import { join } from 'node:path';
import { viewOf } from '../../../reports/run/view.ts';
import { mapValues } from '../../base/collections.ts';
import { UserError } from '../../base/errors.ts';
import type { ClusterSource } from '../../experiment/cluster/source.ts';
import { limitsOf } from '../../experiment/long-run/omissions/played-run.ts';
import { disksOf } from '../../experiment/long-run/start/disks.ts';
import { otherBytesOn } from '../../experiment/real-size.ts';
import type { BatchResult } from '../../experiment/runner/run-batch.ts';
import { valueAt } from '../../experiment/scenario/file/set-path.ts';
import { resolveVariant } from '../../experiment/scenario/load.ts';
import type { LoadedScenario, ResolvedVariant } from '../../experiment/scenario/loaded-scenario.ts';
import { rawVariantScenario } from '../../experiment/scenario/variant.ts';
import type { TrialScenario } from '../../experiment/schema/scenario-schema.ts';
import { notice } from '../../notices/notice.ts';
import { exactOrLowerBound } from '../../record/figure-value.ts';
import { checkRecord } from '../../record/read.ts';
import { roundValue } from '../../record/round.ts';
import { type LongRunRecord, NEARLY_FULL, type RunRecord, startsOverfull } from '../../record/schema.ts';
import { writePrecheckedRecord } from '../../record/write.ts';
import { type Device, deviceOn } from '../../topology/device.ts';
import { raisedForMisfit } from '../../topology/rules.ts';
import type { EndFills } from '../what-if/end-fills.ts';
import type { WhatIfQuestion } from '../what-if/question.ts';

/**
 * A long run simulates an imported cluster with evenkeel's own placement, which fills the disks differently from the
 * real store. So the records take their final disk fills from `what-if`, wherever it can compute the store's own.
 */

/** Capacities that differ by more than this share show that the scenario has changed the listed disks. */
const MAX_CAPACITY_ERROR = 0.01;
const LASTING_FAULTS = ['crash', 'drain', 'add-nodes'];

/** The answers of `what-if` by question, since a scenario's records are corrected whenever results are shown. */
const knownEndFills = new WeakMap<LoadedScenario, Map<string, Promise<EndFills | undefined>>>();

/**
 * Replaces long runs' final disk fills with those that the real store would reach.
 *
 * @param stored - If given, the changed records are rewritten there.
 */
export async function correctFinalDiskFills(
  root: string,
  loaded: LoadedScenario,
  records: readonly RunRecord[],
  stored?: Pick<BatchResult, 'folder' | 'comparison'>,
): Promise<readonly RunRecord[]> {
  const source = loaded.clusterSource;
  if (!source || !records.some(({ longRun }) => longRun)) return records;
  const { endFillsOf } = await import('../what-if/end-fills.ts');
  const known = knownEndFills.getOrInsertComputed(loaded, () => new Map());
  const ask = (question: WhatIfQuestion, joining: readonly Device[]) => {
    const key = JSON.stringify([question, joining]);
    // `what-if` may refuse what a run can play, such as a CRUSH rule that it does not support.
    return known.getOrInsertComputed(key, () => endFillsOf(question, root, joining).catch(ignoreUserError));
  };
  const all: RunRecord[] = [];
  for (const record of records) {
    const { longRun, variant, seed } = record;
    const resolved = resolveVariant(loaded, variant.name);
    const { scenario } = resolved;
    const question =
      longRun && !studiesPlacement(loaded, variant.name) && isAsListed(scenario, source)
        ? questionOf(longRun, scenario, source)
        : undefined;
    const end = longRun && question && (await ask(question, joiningDisks(longRun, scenario)));
    const filled =
      longRun && end && hasSameDisks(end, scenario) && !losesOnlyAtOnce(end, longRun)
        ? checkRecord(withOpenObjectives(withFills(record, longRun, end), resolved), variant.name)
        : record;
    const ended = withOtherClassesNamed(filled, loaded);
    const trial = stored?.comparison.trials.find((each) => each.variant === variant.name && each.seed === seed);
    if (stored && trial && ended !== record) await writePrecheckedRecord(join(stored.folder, trial.file), ended);
    all.push(ended);
  }
  return all;
}

function withOtherClassesNamed(record: RunRecord, { warnings = [] }: LoadedScenario): RunRecord {
  const fits = !viewOf(record).fill.lacksRoom;
  const raised = warnings.flatMap(({ notice: each }) => (raisedForMisfit(each) === each ? [] : raisedForMisfit(each)));
  return fits || raised.length === 0 ? record : { ...record, notices: [...(record.notices ?? []), ...raised] };
}

function ignoreUserError(error: unknown): undefined {
  if (!(error instanceof UserError)) throw error;
}

/** The settings of a node that decide how full it ends, beside its capacity. */
const LISTED_FIELDS = ['weight', 'zone', 'rack', 'host', 'otherBytes', 'disk.used'];

/** Whether the first data nodes are those of the listing, which is all that `what-if` reads. */
function isAsListed({ cluster: { data } }: TrialScenario, { nodes }: ClusterSource): boolean {
  const listed = Object.entries(nodes);
  const isSame = ([id, node]: [string, object]) =>
    LISTED_FIELDS.every((field) => valueAt(data.overrides[id], field) === valueAt(node, field)) &&
    otherBytesOn(data, id) === (valueAt(node, 'otherBytes') ?? 0);
  return listed.length === data.count && listed.every(isSame);
}

/** Whether a variant sets its own placement or rebalancer, in which case its simulated disk fills are kept. */
function studiesPlacement(loaded: LoadedScenario, variant: string): boolean {
  const written = rawVariantScenario(loaded, variant);
  return ['cluster.placement', 'cluster.rebalancer'].some(
    (path) => valueAt(written, path) !== undefined || loaded.sweep?.axis.path.startsWith(path),
  );
}

/**
 * Turns a run's faults into a `what-if` query; undefined unless all are permanent losses, drains or added nodes, and
 * the data keeps its size.
 */
function questionOf(run: LongRunRecord, { cluster }: TrialScenario, source: ClusterSource): WhatIfQuestion | undefined {
  const { events, outages, assumed } = run;
  const isPlain = events.every(({ fault }) => LASTING_FAULTS.includes(fault?.kind ?? ''));
  if (outages || run.addedBytes || events.length === 0 || !isPlain || run.obstacle?.kind === 'refused')
    return undefined;
  if (startsOverfull(run)) return undefined;
  const stored = (cluster.stored ?? 'imported') === 'imported' ? undefined : String(cluster.stored);
  // Ceph dumps fix the pools and the stored bytes, so they cannot predict a run with another code or amount of data.
  if (source.hasPools && (stored !== undefined || assumed.code !== source.code)) return undefined;
  const lose = targetNames(run, targetsOf(run, 'crash'), source);
  const drain = targetNames(run, targetsOf(run, 'drain'), source);
  return {
    cluster: source.path,
    ...(lose.length > 0 && { lose }),
    ...(drain.length > 0 && { drain }),
    ...(assumed.listing?.limitName === 'capacity.noBackfill' && { limit: assumed.capacity.noBackfill }),
    ...(!source.hasPools && {
      code: assumed.code,
      ...(stored && { stored }),
      ...(source.deviceClass && { class: source.deviceClass }),
      ...(source.capacity && { capacity: source.capacity }),
    }),
  };
}

function targetsOf({ events }: LongRunRecord, kind: string): ReadonlySet<string> {
  return new Set(events.flatMap(({ fault }) => (fault?.kind === kind ? fault.targets : [])));
}

function joiningDisks(run: LongRunRecord, { cluster }: TrialScenario): readonly Device[] {
  const ids = targetsOf(run, 'add-nodes');
  // An import uses `all` as the zone or rack where the cluster listing has none.
  const asListed = (place: string) => (place === 'all' ? '' : place);
  return disksOf(cluster)
    .filter(({ id, standby }) => standby && ids.has(id))
    .map(({ name, host, zone, rack, weight, spec: { capacityBytes } }) =>
      deviceOn(host, { name, zone: asListed(zone), rack: asListed(rack), weight, capacityBytes }),
    );
}

/** Whether `what-if` may overstate data loss: it fails all disks at once, but the run can repair between failures. */
function losesOnlyAtOnce({ health }: EndFills, { events }: LongRunRecord): boolean {
  const times = new Set(events.flatMap(({ fault, atMs }) => (fault?.kind === 'crash' ? atMs : [])));
  return health.lost > 0 && times.size > 1;
}

/** Names disks as `what-if` targets. A whole host is one target, which includes its disks of other device classes. */
function targetNames({ disks }: LongRunRecord, ids: ReadonlySet<string>, { hasPools }: ClusterSource): string[] {
  return [...Map.groupBy(disks, ({ host }) => host)].flatMap(([host, own]) => {
    const targeted = own.filter(({ id }) => ids.has(id));
    const isWhole = targeted.length === own.length && own.length > 1;
    return isWhole ? `host:${host}` : targeted.map(({ name }) => (hasPools ? name : `disk:${name}`));
  });
}

function hasSameDisks({ disks }: EndFills, { cluster: { data } }: TrialScenario): boolean {
  const capacities = new Map(disks.map(({ name, capacityBytes }) => [name, capacityBytes]));
  const listed = Object.values(data.overrides).filter(({ name }) => name !== undefined);
  const isSame = ({ name = '', disk }: (typeof listed)[number]) =>
    Math.abs((capacities.get(name) ?? 0) / (disk?.capacity ?? Number.NaN) - 1) < MAX_CAPACITY_ERROR;
  return listed.every(isSame);
}

function withFills(record: RunRecord, longRun: LongRunRecord, end: EndFills): RunRecord {
  const { disks, fits, health, fullestRange } = end;
  const played = new Map(longRun.disks.map((disk) => [disk.name, disk]));
  const filled = disks.map(({ name, host, isIn, percentBefore, percent }) => ({
    id: played.get(name)?.id ?? name,
    name,
    host,
    before: played.get(name)?.before === null ? null : roundValue(percentBefore / 100),
    after: isIn ? roundValue(percent / 100) : null,
  }));
  const fullestFirst = disks.filter(({ isIn }) => isIn).sort((a, b) => b.percent - a.percent);
  const [fullest] = fullestFirst;
  const decisiveDisk = fullestFirst.find(({ percent, limitPercent }) => percent > limitPercent) ?? fullest;
  if (fullest === undefined || decisiveDisk === undefined) return record;
  const values = {
    fullestDisk: roundValue(fullest.percent / 100),
    nearlyFullDisks: fullestFirst.filter(({ percent }) => percent > 100 * NEARLY_FULL).length,
  };
  const figures = { ...record.figures };
  for (const [name, value] of Object.entries(values)) {
    if (!figures[name]) continue;
    const { why: _, onTheWay: _own, notPlayed, ...figure } = figures[name];
    // These fills include the data that found no room on evenkeel's own placement.
    const isPlaced = notPlayed === 'held-moves' && longRun.obstacle?.kind === 'space' && health.unplaced === 0;
    const isOpen = notPlayed !== undefined && notPlayed !== 'levelled' && !isPlaced;
    figures[name] = { ...figure, value, ...(isOpen && { notPlayed }) };
  }
  const leastPeak = Math.max(...filled.map(({ before }) => before ?? 0), (fullestRange?.[0] ?? fullest.percent) / 100);
  const peak = exactOrLowerBound(leastPeak, 'only the first and the last fills of your store are known');
  if (figures['peakDiskFill']) figures['peakDiskFill'] = { ...figures['peakDiskFill'], ...peak };
  const endState = {
    fits: fits === true,
    isUnplaced: health.unplaced > 0,
    disk: decisiveDisk.name,
    fill: roundValue(decisiveDisk.percent / 100),
    limit: roundValue(decisiveDisk.limitPercent / 100),
    ...(fullestRange && { range: { low: roundValue(fullestRange[0] / 100), high: roundValue(fullestRange[1] / 100) } }),
  };
  return withoutLevelling({ ...record, figures, longRun: { ...longRun, disks: filled, endState } });
}

/** The store's own fills do not depend on how evenkeel's placement was levelled. */
function withoutLevelling(record: RunRecord): RunRecord {
  const { figures, scenario, notices = [] } = record;
  const { levelled, ...defaults } = scenario.setup?.defaults ?? {};
  if (!scenario.setup || !levelled || Object.values(figures).some(({ notPlayed }) => notPlayed === 'levelled'))
    return record;
  return {
    ...record,
    scenario: { ...scenario, setup: { ...scenario.setup, defaults } },
    notices: notices.filter(({ kind, facts }) => kind !== 'not-played' || facts.what !== 'levelled'),
  };
}

/** A typical draw meets no objective that another draw may miss. */
function withOpenObjectives(record: RunRecord, variant: ResolvedVariant): RunRecord {
  const range = record.longRun?.endState?.range;
  if (range === undefined) return record;
  const { fullestDisk, nearlyFullDisks } = limitsOf({ variant });
  const decidingFills = { fullestDisk: fullestDisk?.max, nearlyFullDisks: nearlyFullDisks && NEARLY_FULL };
  const open = Object.entries(decidingFills).flatMap(([name, fill = Infinity]) =>
    range.low <= fill && fill < range.high ? name : [],
  );
  if (open.length === 0) return record;
  const what = 'drawn-fills';
  return {
    ...record,
    figures: mapValues(record.figures, (figure, name) =>
      open.includes(name) ? { ...figure, notPlayed: what } : figure,
    ),
    notices: [...(record.notices ?? []), notice('not-played', 'decisive', { what, ...range })],
  };
}
