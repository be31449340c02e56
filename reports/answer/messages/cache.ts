import type { CacheFacts } from '../../../sim/notices/cache.ts';
import { countWithNoun, formatBytes } from '../format.ts';
import type { Messages } from './messages.ts';

export const CACHE_MESSAGES: Messages<CacheFacts> = {
  'all-cached': ({ cacheBytes, storedBytes }) =>
    `a node's cache (${formatBytes(cacheBytes)}) holds all that the traffic stores on it (${formatBytes(storedBytes)}), ` +
    'so almost no read reaches a disk; set the share of the data in use that your real caches hold, such as 20%',
  'caches-not-filled': ({ cacheBytes, requests }) =>
    `the log is too short for caches of ${formatBytes(cacheBytes)}: ` +
    `its first part (${countWithNoun(requests, 'request')}) ` +
    'does not fill them, so the hit ratio is a lower bound, and warm caches may answer faster',
  'client-caches-cold': ({ times }) =>
    `the clients' caches are empty at the start of each of the log's ${times} passes, so warm ones may help more; ` +
    'use a longer log',
};
