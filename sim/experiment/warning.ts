import { type IssuedKind, type Notice, type NoticeFacts, notice } from '../notices/notice.ts';

/** A notice about a setting that is valid but probably unintended. */
export interface Warning {
  /** The setting's path in the scenario, such as `traffic` or `faults.0.at`. */
  readonly path: string;
  readonly notice: Notice;
}

export function warning<Kind extends IssuedKind>(path: string, kind: Kind, facts: NoticeFacts[Kind]): Warning {
  return { path, notice: notice(kind, 'decisive', facts) as Notice };
}

export function warningsAt(path: string, notices: readonly Notice[]): Warning[] {
  return notices.map((each) => ({ path, notice: each }));
}

/** An unvalidated scenario after a reference to a user's file has been expanded, with the resulting warnings. */
export interface RawScenarioWithWarnings {
  readonly raw: unknown;
  readonly warnings: readonly Warning[];
}
