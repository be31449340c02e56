import { type EntryEffect, excessHarm, type MeasuredHarm } from '../../record/schema.ts';
import { type Fall, judgeFall } from './judge.ts';

/** What the search needs to know of an entry of the script. */
export interface Suspect {
  readonly path: string;
  /** The paths of the entries without which this one cannot be played. */
  readonly needs: readonly string[];
}

/** The harm of the trial with the entries at these paths muted, or why that replay failed. */
export type Measure = (omitted: readonly string[]) => Promise<MeasuredHarm | { readonly failure: string }>;

export type RankedEffect = EntryEffect & Fall;

/** What all rounds of a search share. */
interface Search {
  readonly script: readonly Suspect[];
  readonly real: MeasuredHarm;
  readonly measure: Measure;
  /** The sets of muted entries that were replayed. */
  readonly played: Set<string>;
}

/** Up to this many entries are muted one by one. More are muted in {@link FIRST_GROUPS} groups. */
const MAX_SINGLE_ENTRIES = 8;
const FIRST_GROUPS = 4;
/** No group is halved, and no round begun, that would take a search beyond this many replays. */
const REPLAY_BUDGET = 28;

/** The replays of one round of a search. The causes that earlier rounds found are muted in all of them. */
export class Round {
  readonly suspects: readonly Suspect[];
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

  /** Whether the budget allows to mute each of the first groups, and to play each alone. */
  get isAffordable(): boolean {
    return 2 * this.#firstGroups().length <= this.#replaysLeft();
  }

  /** The next round, without these causes and the entries that need them. */
  after(causes: readonly EntryEffect[]): Round {
    const group = this.suspects.filter(({ path }) => causes.some(({ entries }) => entries.includes(path)));
    return new Round(this.#search, [...this.#found, ...pathsOf([...group, ...this.#dependents(group)])]);
  }

  /**
   * Tests the entries singly or in groups, and halves the groups that are not cleared, the most harmful first. It goes
   * level by level, so that the budget ends at the same group on any number of threads.
   */
  async narrow(test: (group: readonly Suspect[]) => Promise<RankedEffect>): Promise<RankedEffect[]> {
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

  /** Mutes a group with its dependents. What muting only the dependents achieves is not the group's doing. */
  async omit(group: readonly Suspect[]): Promise<RankedEffect> {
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
    const from = excessHarm(withGroup) < excessHarm(all) ? withGroup : all;
    return { ...tested, with: all, without, ...judgeFall(from, without, this.#search.real) };
  }

  /** Plays a group with no other entry but those that it needs, whose own harm is not the group's. */
  async playAlone(group: readonly Suspect[]): Promise<RankedEffect> {
    const omitted = this.#others(group).filter(({ path }) => !group.some(({ needs }) => needs.includes(path)));
    const [alone, without] = await Promise.all([this.harmWithout(omitted), this.harmWithout([...group, ...omitted])]);
    const tested = { ...this.#tested(group, []), isAlone: true as const };
    if ('failure' in alone) return unproven(tested, alone);
    if ('failure' in without) return unproven(tested, without);
    return { ...tested, with: alone, without, ...judgeFall(alone, without, this.#search.real, true) };
  }

  async harmWithout(group: readonly Suspect[]): ReturnType<Measure> {
    const { script, real, measure, played } = this.#search;
    const omitted = pathsOf(script.filter((entry) => group.includes(entry) || this.#found.includes(entry.path)));
    if (omitted.length === 0) return real;
    played.add(omitted.join());
    return measure(omitted);
  }

  #tested(group: readonly Suspect[], dependents: readonly Suspect[]) {
    return {
      entries: pathsOf(group),
      dependents: pathsOf(dependents),
      ...(!this.isFirst && { alsoMuted: [...this.#found] }),
    };
  }

  #firstGroups(): Suspect[][] {
    const { length } = this.suspects;
    return split(this.suspects, length > MAX_SINGLE_ENTRIES ? FIRST_GROUPS : length);
  }

  #replaysLeft(): number {
    return Math.max(0, REPLAY_BUDGET - this.#search.played.size);
  }

  #dependents(group: readonly Suspect[]): Suspect[] {
    return this.#others(group).filter(({ needs }) => group.some(({ path }) => needs.includes(path)));
  }

  #others(group: readonly Suspect[]): Suspect[] {
    return this.suspects.filter((suspect) => !group.includes(suspect));
  }
}

function unproven(tested: Pick<EntryEffect, 'entries' | 'dependents'>, { failure }: { failure: string }): RankedEffect {
  return { ...tested, role: 'unproven', with: null, without: null, failure, share: 0 };
}

function pathsOf(suspects: readonly Suspect[]): string[] {
  return suspects.map(({ path }) => path);
}

/** Cuts a list into consecutive parts of nearly equal length. */
function split<T>(items: readonly T[], parts: number): T[][] {
  const start = (part: number) => Math.floor((part * items.length) / parts);
  return Array.from({ length: parts }, (_, part) => items.slice(start(part), start(part + 1)));
}
