import { meanOf } from '../../../sim/collections.ts';
import type { LongRunRecord } from '../../../sim/record/schema.ts';
import { roundSeries } from '../../charts/data/bins.ts';
import { busyLinks, diskStates } from '../../charts/data/whole-run.ts';
import { describeHotCause, findHotHours, modelledDevices } from '../../compare/answer.ts';
import type { AnimationClip } from './clip.ts';
import { groupNodesIntoTiles } from './tiles.ts';

/** The modelled load of a whole long run, in the frames of its clip; null for an older record. */
export function hoursAnimationOf(run: LongRunRecord, { frames, frameMs }: AnimationClip) {
  const { load } = run;
  if (load === undefined) return null;
  const byFrame = (values: readonly number[]) =>
    Array.from({ length: frames }, (_, frame) => {
      const from = Math.min(values.length - 1, Math.round((frame * frameMs) / load.widthMs));
      return meanOf(values.slice(from, Math.max(from + 1, Math.round(((frame + 1) * frameMs) / load.widthMs)))) ?? 0;
    });
  const devices = modelledDevices(load);
  const nodes = [...devices.filter(({ resource }) => resource === 'disk'), ...busyLinks(devices)].map(
    ({ id, name, resource, all }) => {
      const role = resource === 'disk' ? ('data' as const) : resource;
      return { id, name, role, busyPercent: byFrame(all).map(Math.round), queue: [] };
    },
  );
  const indexes = new Map(nodes.map(({ id }, i) => [id, i]));
  const disks = load.disks.map((disk) => ({ ...disk, role: 'data' as const }));
  return {
    nodes,
    ...groupNodesIntoTiles(disks, nodes.slice(disks.length)),
    states: diskStates(
      run,
      disks.map(({ id }) => id),
      frames,
      frameMs,
    ),
    hotspots: findHotHours(run).flatMap((hot) =>
      hot.devices.flatMap(({ id, periods }) =>
        periods.map((period) => ({ ...period, node: indexes.get(id) ?? -1, cause: describeHotCause(hot) })),
      ),
    ),
    requestsPerS: roundSeries(byFrame(load.requestsPerS)),
  };
}
