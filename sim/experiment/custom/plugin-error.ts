import type { Family } from '../schema/scenario-schema.ts';

/** The kinds of code that a user can supply. */
export type PluginKind = Family | 'figure' | 'check' | 'layer' | 'log format';

/** A plugin threw or broke its contract while it ran. Its variant fails with this message; the other variants go on. */
export class PluginError extends Error {
  override readonly name = 'PluginError';

  constructor(kind: PluginKind, plugin: string, what: string, cause?: unknown) {
    super(`${kind} "${plugin}": ${what}`, cause === undefined ? undefined : { cause });
  }
}
