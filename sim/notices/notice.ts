import type { AlgorithmFacts } from './algorithm.ts';
import type { BackendsFacts } from './backends.ts';
import type { CacheFacts } from './cache.ts';
import type { CapacityFacts } from './capacity.ts';
import type { ClusterFacts } from './cluster.ts';
import type { ComparisonFacts } from './comparison.ts';
import type { DuelFacts } from './duel.ts';
import type { InputFacts } from './input.ts';
import type { RecordFacts } from './record.ts';
import type { RetiredFacts } from './retired.ts';
import type { ImportFacts, ScenarioFacts } from './scenario.ts';
import type { SettingFacts } from './settings.ts';
import type { StoreFacts } from './store.ts';

/**
 * `voids`: the answer does not hold, and the notice stands in its place. `decisive`: it may change the decision, and
 * is a note below the table. `detail`: only the page and `--verbose` show it.
 */
export const SEVERITIES = ['voids', 'decisive', 'detail'] as const;
export type Severity = (typeof SEVERITIES)[number];

/** Sentences that an earlier release stored, or that a user's own code wrote. */
export type TextFacts = { text: { text: string } };

/** Facts are plain JSON. Records store them, so a kind that was released keeps its name and its fields. */
export type NoticeFacts = TextFacts &
  InputFacts &
  ImportFacts &
  BackendsFacts &
  ClusterFacts &
  StoreFacts &
  CacheFacts &
  SettingFacts &
  ScenarioFacts &
  RecordFacts &
  ComparisonFacts &
  CapacityFacts &
  DuelFacts &
  AlgorithmFacts &
  RetiredFacts;

export type NoticeKind = keyof NoticeFacts;
export type IssuedKind = Exclude<NoticeKind, keyof RetiredFacts>;

/** A warning, assumption or limitation of an answer, as data. `reports/answer/` ranks and words notices. */
export type Notice<Kind extends NoticeKind = NoticeKind> = {
  [Each in Kind]: {
    readonly kind: Each;
    readonly severity: Severity;
    readonly facts: Readonly<NoticeFacts[Each]>;
    /** What is shown if this release does not know the kind. */
    readonly text?: string;
  };
}[Kind];

export function notice<Kind extends IssuedKind>(
  kind: Kind,
  severity: Severity,
  facts: Readonly<NoticeFacts[Kind]>,
): Notice<Kind> {
  return { kind, severity, facts };
}

export function textNotices(texts: readonly string[] | undefined, severity: Severity): Notice[] {
  return (texts ?? []).map((text) => notice('text', severity, { text }));
}

/** A key for deduplication: notices with the same content have the same key. */
export function noticeKey({ kind, severity, facts }: Notice): string {
  return JSON.stringify([kind, severity, facts]);
}

/** Removes duplicate notices, such as the same notice from several seeds. */
export function distinctNotices<Each extends Notice>(notices: readonly Each[]): Each[] {
  return [...new Map(notices.map((each) => [noticeKey(each), each])).values()];
}
