import { harmBeyondObjective, type MeasuredHarm, type OmissionEffect } from '../../record/schema.ts';
import { type HarmReduction, judgeHarmReduction } from './judge.ts';

/** A fault, traffic phase or late-starting load of the scenario that may have caused failed or slow requests. */
export interface SuspectedCause {
  readonly path: string;
  /** The scenario paths of this entry's prerequisites, such as the operation that adds a fault's target node. */
  readonly needs: readonly string[];
}

/** Replays the trial without the faults or phases at these scenario paths, and returns its harm or why it failed. */
export type MeasureHarmWithout = (omitted: readonly string[]) => Promise<MeasuredHarm | { readonly failure: string }>;

export type OmissionEffectWithShare = OmissionEffect & HarmReduction;

/** The state that all rounds of one root-cause search share. */
interface Search {
  readonly script: readonly SuspectedCause[];
  readonly real: MeasuredHarm;
  readonly measure: MeasureHarmWithout;
  /** The sets of omitted faults and phases that were replayed so far; each counts against the replay budget. */
  readonly played: Set<string>;
}

/** Up to this many suspects are omitted one at a time. More suspects are split into {@link FIRST_GROUPS} groups. */
const MAX_SINGLE_ENTRIES = 8;
const FIRST_GROUPS = 4;
/** A search stops splitting groups and starting rounds when that would exceed this many replays. */
const REPLAY_BUDGET = 28;

/**
 * One round of the root-cause search, which replays a trial with suspected faults and phases omitted. Every replay also
 * omits the causes that earlier rounds found.
 */
export class AblationRound {
  readonly suspects: readonly SuspectedCause[];
  readonly #search: Search;
  readonly #found: readonly string[];

  constructor(search: Search, found: readonly string[]) {
    this.suspects = search.script.filter(({ path }) => !found.includes(path));
    this.#search = search;
    this.#found = found;
  }

  get isFirst(): boolean {
    return this.#found.length === 0;
  }

  /** Whether the replay budget covers two replays for each initial group of suspects: without it, and with it alone. */
  get isAffordable(): boolean {
    return 2 * this.#firstGroups().length <= this.#replaysLeft();
  }

  /** Returns the next round, which always omits these causes and the suspects that depend on them. */
  after(causes: readonly OmissionEffect[]): AblationRound {
    const group = this.suspects.filter(({ path }) => causes.some(({ entries }) => entries.includes(path)));
    return new AblationRound(this.#search, [...this.#found, ...pathsOf([...group, ...this.#dependents(group)])]);
  }

  /**
   * Tests the suspects singly or in groups, and bisects the groups that may hold a cause, the most harmful first. The
   * bisection is breadth-first, so that the budget runs out at the same group on any number of threads.
   */
  async narrow(
    test: (group: readonly SuspectedCause[]) => Promise<OmissionEffectWithShare>,
  ): Promise<OmissionEffectWithShare[]> {
    let effects = await Promise.all(this.#firstGroups().map(test));
    for (;;) {
      const open = effects
        .filter(({ entries, role }) => entries.length > 1 && (role === 'cause' || role === 'unproven'))
        .sort((a, b) => b.share - a.share)
        .slice(0, Math.floor(this.#replaysLeft() / 2));
      if (open.length === 0) return effects;
      const halved = effects.flatMap((effect) => {
        const group = this.suspects.filter(({ path }) => effect.entries.includes(path));
        return open.includes(effect) ? split(group, 2).map(test) : Promise.resolve(effect);
      });
      effects = await Promise.all(halved);
    }
  }

  /**
   * Measures how much harm goes away when a group of suspects and its dependents are omitted. Harm that goes away when
   * only the dependents are omitted is not attributed to the group.
   */
  async omit(group: readonly SuspectedCause[]): Promise<OmissionEffectWithShare> {
    const dependents = this.#dependents(group);
    const [all, withGroup, without] = await Promise.all([
      this.harmWithout([]),
      this.harmWithout(dependents),
      this.harmWithout([...group, ...dependents]),
    ]);
    const tested = this.#tested(group, dependents);
    if ('failure' in without) return unproven(tested, without);
    if ('failure' in withGroup) return unproven(tested, withGroup);
    if ('failure' in all) return unproven(tested, all);
    const from = harmBeyondObjective(withGroup) < harmBeyondObjective(all) ? withGroup : all;
    return { ...tested, with: all, without, ...judgeHarmReduction(from, without, this.#search.real) };
  }

  /** Measures the harm that a group of suspects does alone, net of the harm of its prerequisites. */
  async playAlone(group: readonly SuspectedCause[]): Promise<OmissionEffectWithShare> {
    const omitted = this.#others(group).filter(({ path }) => !group.some(({ needs }) => needs.includes(path)));
    const [alone, without] = await Promise.all([this.harmWithout(omitted), this.harmWithout([...group, ...omitted])]);
    const tested = { ...this.#tested(group, []), isAlone: true as const };
    if ('failure' in alone) return unproven(tested, alone);
    if ('failure' in without) return unproven(tested, without);
    return { ...tested, with: alone, without, ...judgeHarmReduction(alone, without, this.#search.real, true) };
  }

  async harmWithout(group: readonly SuspectedCause[]): ReturnType<MeasureHarmWithout> {
    const { script, real, measure, played } = this.#search;
    const omitted = pathsOf(script.filter((entry) => group.includes(entry) || this.#found.includes(entry.path)));
    if (omitted.length === 0) return real;
    played.add(omitted.join());
    return measure(omitted);
  }

  #tested(group: readonly SuspectedCause[], dependents: readonly SuspectedCause[]) {
    return {
      entries: pathsOf(group),
      dependents: pathsOf(dependents),
      ...(!this.isFirst && { alsoMuted: [...this.#found] }),
    };
  }

  #firstGroups(): SuspectedCause[][] {
    const { length } = this.suspects;
    return split(this.suspects, length > MAX_SINGLE_ENTRIES ? FIRST_GROUPS : length);
  }

  #replaysLeft(): number {
    return Math.max(0, REPLAY_BUDGET - this.#search.played.size);
  }

  #dependents(group: readonly SuspectedCause[]): SuspectedCause[] {
    return this.#others(group).filter(({ needs }) => group.some(({ path }) => needs.includes(path)));
  }

  #others(group: readonly SuspectedCause[]): SuspectedCause[] {
    return this.suspects.filter((suspect) => !group.includes(suspect));
  }
}

function unproven(
  tested: Pick<OmissionEffect, 'entries' | 'dependents'>,
  { failure }: { failure: string },
): OmissionEffectWithShare {
  return { ...tested, role: 'unproven', with: null, without: null, failure, share: 0 };
}

function pathsOf(suspects: readonly SuspectedCause[]): string[] {
  return suspects.map(({ path }) => path);
}

/** Cuts a list into consecutive parts of nearly equal length. */
function split<T>(items: readonly T[], parts: number): T[][] {
  const start = (part: number) => Math.floor((part * items.length) / parts);
  return Array.from({ length: parts }, (_, part) => items.slice(start(part), start(part + 1)));
}
