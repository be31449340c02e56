import { isUserError } from '../../base/errors.ts';
import { storedBytesOf } from '../../experiment/cluster/stored-bytes.ts';
import { isLongRun } from '../../experiment/real-size.ts';
import { isAtOrBelow } from '../../experiment/scenario/file/override.ts';
import { loadScenario } from '../../experiment/scenario/load.ts';
import type { LoadedScenario } from '../../experiment/scenario/loaded-scenario.ts';
import { type Warning, warning } from '../../experiment/warning.ts';

/** Warns if the command line changes the disks, and thereby the data that the scenario gives as a share of them. */
export async function warnOfChangedVolume(root: string, reference: string, loaded: LoadedScenario): Promise<Warning[]> {
  const { scenario, overrides } = loaded;
  const others = overrides.filter((each) => !isAtOrBelow(each, 'cluster.data'));
  const isShare = isLongRun(scenario) && String(scenario.cluster.stored).endsWith('%');
  const isChosen = overrides.some(({ path }) => path === 'cluster.stored' || path === 'cluster');
  if (!isShare || isChosen || others.length === overrides.length) return [];
  try {
    const writtenBytes = storedBytesOf((await loadScenario(root, reference, others)).scenario.cluster);
    const bytes = storedBytesOf(scenario.cluster);
    return bytes === writtenBytes
      ? []
      : [warning('cluster.stored', 'stored-follows-capacity', { writtenBytes, bytes })];
  } catch (error) {
    // A scenario that is valid only with these options has no volume of its own.
    if (isUserError(error)) return [];
    throw error;
  }
}
