import type { Boot } from '../../host.ts';
import { LiveHost, type LiveHostOptions } from '../host/host.ts';

/** Starts a process: builds its host and boots the component on it. @throws Error if its directory is of no use. */
export function startLive(options: LiveHostOptions, boot: Boot): LiveHost {
  const host = new LiveHost(options);
  boot(host);
  return host;
}
