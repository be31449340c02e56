import { meanOf, sumOf } from '../../../../sim/base/collections.ts';
import { measuredDevices } from '../../../../sim/record/hotspots/devices.ts';
import { findHotSpells, overlapMs } from '../../../../sim/record/hotspots/spells.ts';
import { type Hotspot, isSameCause, type RunRecord } from '../../../../sim/record/schema.ts';
import type { HeatCause, HotDeviceCount, HotNodeLoad, HotSpan } from '../../../answer/messages/hotspot.ts';
import { hotSpellsOf } from '../../../run/spells.ts';
import { placeInRun } from '../../../run/time.ts';
import { groupHotspots, groupSpells, otherHeatOf, spanOfPeriods } from './groups.ts';

/** Data nodes that are hot, or far over their share of the requests, for one cause. */
export interface WorstHotNodeGroup {
  readonly names: readonly string[];
  readonly cause: HeatCause;
  /** Nodes that are not hot are only unevenly loaded. */
  readonly isHot: boolean;
  /** The mean utilisation of these nodes, and of their peers. */
  readonly busy: { readonly share: number; readonly peersShare?: number } & Pick<HotNodeLoad, 'resource'>;
  readonly span: HotSpan;
  /** What else gets hot in the whole run. */
  readonly others?: HotDeviceCount | undefined;
  /**
   * `harmShare` and `harmedRequests` count attempts slower than `hotspot.slow`. They rank hotspots, and differ from the
   * clients' slow requests.
   */
  readonly harmShare: number;
  readonly harmedRequests: number;
}

/** The most harmful hotspot of known cause or, without one, the most harmful uneven load. */
export function findWorstHotNodeGroup(record: RunRecord): WorstHotNodeGroup | null {
  const group = groupHotspots(record).find(({ cause }) => cause !== undefined);
  if (group?.cause === undefined) return findUnevenLoad(record);
  const { cause, spells, names, span, busyShare, resource } = group;
  const peersShare = meanOf(spells.map((spell) => spell.peersShare));
  const busy = { share: busyShare, ...(peersShare !== null && { peersShare }), resource };
  const untold = hotSpellsOf(record).filter((spell) => !spell.isInWarmUp && !spells.includes(spell));
  return {
    names,
    cause,
    others: otherHeatOf(group, groupSpells(record, untold)),
    isHot: true,
    busy,
    span,
    ...harmOf(new Set(spells.flatMap(({ recorded }) => recorded ?? []))),
  };
}

/** The nodes that got far more than their share of the requests after warm-up, for the most harmful cause. */
export function findUnevenLoad(record: RunRecord): WorstHotNodeGroup | null {
  const { hotspots, uneven = [], nodes, scenario } = record;
  const spells = findHotSpells(measuredDevices(record));
  // Older records list uneven load among their hotspots.
  const all = [...uneven, ...hotspots].filter(
    (each) =>
      each.subject === 'node' &&
      (each.endMs ?? Infinity) > scenario.warmupMs &&
      !spells.some((spell) => spell.device.nodes.includes(each.id) && overlapMs(spell, each) > 0),
  );
  const { cause, busy } = all[0] ?? {};
  if (cause === undefined || busy === undefined) return null;
  const alike = all.filter((each) => isSameCause(each.cause, cause));
  const peersShare = meanOf(alike.map((each) => each.busy?.peersShare ?? null));
  const share = meanOf(alike.map((each) => each.busy?.share ?? null)) ?? busy.share;
  const span = spanOfPeriods(alike.map(({ startMs, endMs }) => ({ startMs, endMs: endMs ?? scenario.durationMs })));
  return {
    names: [...new Set(alike.map(({ id }) => nodes.find((node) => node.id === id)?.name ?? id))],
    cause,
    isHot: false,
    busy: { share, ...(peersShare !== null && { peersShare }), resource: busy.resource },
    span: placeInRun(span, record),
    ...harmOf(alike),
  };
}

function harmOf(episodes: Iterable<Hotspot>) {
  const harms = [...episodes].flatMap(({ harm }) => harm ?? []);
  return {
    harmShare: Math.min(
      1,
      sumOf(harms, ({ share }) => share),
    ),
    harmedRequests: sumOf(harms, ({ requests }) => requests),
  };
}
