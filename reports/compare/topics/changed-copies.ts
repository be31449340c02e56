import { notice } from '../../../sim/notices/notice.ts';
import { viewOf } from '../../run/view.ts';
import type { DecidedComparison, TopicFindings } from './topic.ts';

/** Says what a change of the number of copies costs and gains on the pictured seed, once for variants that agree. */
export function summariseChangedCopies({ records, scorecard, seed }: DecidedComparison): TopicFindings | undefined {
  const changes = records.flatMap((record) => {
    const { copies, model, fill } = viewOf(record);
    if (record.seed !== seed || copies === undefined) return [];
    // If the data grows or shrinks, the bytes of the start say nothing about the space at the end.
    const storedBytes = fill.addedBytes ? null : (model?.assumed.storedBytes ?? null);
    const change = { ...copies, first: record.scenario.replication, storedBytes };
    return { variant: record.variant.name, change };
  });
  const notices = [...Map.groupBy(changes, ({ change }) => JSON.stringify(change)).values()].flatMap((same) => {
    const variants = same.length === scorecard.variants.length ? [] : same.map(({ variant }) => variant);
    return same.slice(0, 1).map(({ change }) => notice('copies-changed', 'decisive', { ...change, variants }));
  });
  return notices.length === 0 ? undefined : { kind: 'changed-copies', findings: [], notices };
}
