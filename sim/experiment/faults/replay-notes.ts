import { formatMs } from '../../base/units.ts';
import { naming, noticeIf } from '../../input/notices.ts';
import type { Notice } from '../../notices/notice.ts';
import { isDiskName } from '../../topology/node-names.ts';
import { listed } from '../../topology/notes.ts';
import { type Warning, warning } from '../warning.ts';
import type { LoggedFailure } from './failure.ts';
import type { OutageReplayPlan } from './replay.ts';
import type { FailureLogSpec } from './schema.ts';

/**
 * A replay's description mentions skipped quiet periods if the log is this many times as long as the time scale alone
 * explains.
 */
const MIN_SKIP_RATIO = 1.1;

/** Describes a replay, such as `outages.csv: 31 days of outages in 32 s, without quiet time; ceph-07 is data-1`. */
export function describeLogReplay(
  file: string,
  { outages, loggedMs, timeScale, standIns, sample }: OutageReplayPlan,
  endMs: number,
): string {
  const firstMs = outages[0]?.startMs ?? 0;
  const times = outages.flatMap((outage) => [outage.startMs, Math.min(outage.endMs, endMs)]);
  const lastMs = Math.max(firstMs, ...times.filter(Number.isFinite));
  const isCut = loggedMs > MIN_SKIP_RATIO * timeScale * (lastMs - firstMs);
  const names = Array.from(standIns, ([logged, target]) => (logged === target ? logged : `${logged} is ${target}`));
  const played = `${formatMs(loggedMs)} of outages in ${formatMs(lastMs - firstMs)}`;
  const sampled = sample ? `a sample of ${sample.size} of its ${sample.of} machines is played, one on each node: ` : '';
  return `${file}: ${played}${isCut ? ', without quiet time' : ''}; ${sampled}${listed(names)}`;
}

/** Warns of replay settings that are probably unintended. `copyMs` is the shortest possible repair. */
export function replayWarnings(
  path: string,
  { nodes, timeScale: wanted }: FailureLogSpec,
  { outages, omitted, timeScale, repairTime, unknown, widened, isInTurn, hasSharedHosts }: OutageReplayPlan,
  copyMs: number,
): readonly Warning[] {
  const warnings: Warning[] = [];
  const hosts = [...new Set(widened)];
  if (hosts.length > 0) warnings.push(warning(`${path}.nodes`, 'outages-of-whole-hosts', { names: hosts }));
  if (nodes === undefined && unknown.size > 0)
    warnings.push(warning(`${path}.nodes`, 'outages-of-unknown-nodes', { names: [...unknown] }));
  if (isInTurn && hasSharedHosts) warnings.push(warning(`${path}.nodes`, 'disks-stand-in', { forHosts: true }));
  const played = outages.length;
  if (wanted === 'fit' && omitted > 0)
    warnings.push(warning(`${path}.timeScale`, 'outages-omitted', { played, all: played + omitted }));
  if (repairTime !== undefined && wanted !== 'fit' && timeScale > repairTime / copyMs) {
    const facts = { repairMs: repairTime / timeScale, maxScale: repairTime / copyMs };
    warnings.push(warning(`${path}.timeScale`, 'repair-cannot-scale', facts));
  }
  return warnings;
}

/** Notices about where a replay on the user's own cluster departs from what really happened. */
export function replayDeviationNotices(
  { downFor }: FailureLogSpec,
  { failures, isInTurn, hasSharedHosts }: OutageReplayPlan,
): Notice[] {
  const lastStarts = new Map(failures.map(({ node, startMs }) => [node, startMs]));
  const returned = failures.flatMap(({ node, startMs, endMs }) =>
    endMs === null && downFor === undefined && startMs !== lastStarts.get(node) ? node : [],
  );
  const emptied = failures.flatMap((failure) =>
    failure.endMs !== null && returnedWithoutData(failure) ? failure.node : [],
  );
  return [
    ...noticeIf(isInTurn && !hasSharedHosts, 'disks-stand-in', {}),
    ...naming('outages-unended', returned, { despite: 'later-outage' }),
    ...naming('return-with-data', emptied, {}),
  ];
}

/** Whether the machine came back without its data, judging by the cause: a new disk loses data, a new fan does not. */
function returnedWithoutData({ node, disk, cause }: LoggedFailure): boolean {
  if (/\b(?:wiped?|zapped|reformat|re-?imag)/i.test(cause)) return true;
  const isOfDisk = disk !== undefined || isDiskName(node) || /\b(?:disk|drive|hdd|ssd|nvme)s?\b/i.test(cause);
  return isOfDisk && /\b(?:replac|swap|rma\b)/i.test(cause) && !/cable|controller|backplane/i.test(cause);
}
