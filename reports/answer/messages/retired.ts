import type { RetiredFacts } from '../../../sim/notices/retired.ts';
import { formatInputNames, MAX_FIELDS } from './input.ts';
import type { Messages } from './messages.ts';

/** Stored results keep the notices that they were given, although these describe an earlier release. */
export const RETIRED_MESSAGES: Messages<RetiredFacts> = {
  'weights-unread': ({ names }) =>
    `each line counts as one request, whatever it has in ${formatInputNames(names, MAX_FIELDS)}`,
  'one-seed': () => 'one seed cannot show a significant difference, so no variant can win; use 5 or more',
  'bulk-fill': () => 'The store was filled in bulk, so balancers and caches saw no puts before time 0',
  'after-last-bucket': ({ operations }) =>
    `Operations that ended after the last time bucket, in the totals but not in the series: ${operations}`,
};
