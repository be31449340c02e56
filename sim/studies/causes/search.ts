import { sum } from 'simple-statistics';
import { type CauseFinding, excessHarm, type MeasuredHarm } from '../../record/schema.ts';
import { CAUSE_SHARE, HARMLESS_SHARE, judgeFall } from './judge.ts';
import { type Measure, type RankedEffect, Round, type Suspect } from './round.ts';

export type Attribution = Pick<CauseFinding, 'verdict' | 'effects'>;

interface RankedAttribution extends Attribution {
  readonly effects: RankedEffect[];
}

const NEARLY_ALL = 0.9;

/**
 * Finds the entries that cause a run's harm. Entries can hide each other, so the causes that one round finds stay
 * muted in the next, until no harm is left to explain or the budget is spent.
 */
export async function attributeHarm(
  suspects: readonly Suspect[],
  real: MeasuredHarm,
  measure: Measure,
): Promise<Attribution> {
  let round = new Round({ script: suspects, real, measure, played: new Set() }, []);
  const first = await findCauses(round, real);
  let { effects } = first;
  for (let found = effects.filter(isCause); found.length > 0; ) {
    round = round.after(found);
    if (!(await hidesHarm(round, effects, real))) break;
    const later = round.isAffordable ? (await findCauses(round, real)).effects : [await round.omit(round.suspects)];
    effects = withLaterEffects(effects, later);
    found = later.filter(isCause);
  }
  const ordered = [...effects.filter(isCause).sort((a, b) => b.share - a.share), ...effects.filter((e) => !isCause(e))];
  return { verdict: first.verdict, effects: ordered.map(({ share: _share, ...effect }) => effect) };
}

/**
 * Mutes each suspect in turn. If none matters by itself, all are muted; if the harm then goes, each is played alone.
 */
async function findCauses(round: Round, real: MeasuredHarm): Promise<RankedAttribution> {
  const omitted = await round.narrow((group) => round.omit(group));
  if (omitted.some(isCause)) {
    const needed = omitted.filter((effect) => isCause(effect) && effect.share >= NEARLY_ALL);
    return { verdict: needed.length > 1 ? 'together' : 'caused', effects: omitted };
  }
  const [all, none] = await Promise.all([round.harmWithout([]), round.harmWithout(round.suspects)]);
  if ('failure' in all || 'failure' in none) return { verdict: 'unproven', effects: omitted };
  const [decisive, rival] = omitted.filter(({ share, without }) => share >= CAUSE_SHARE && isWithinObjective(without));
  // A small fall may be chance, but not if this one entry decides whether the objective is met.
  if (decisive?.entries.length === 1 && rival === undefined && isWithinObjective(none))
    return { verdict: 'caused', effects: omitted.with(omitted.indexOf(decisive), { ...decisive, role: 'cause' }) };
  const { role: roleOfAll } = judgeFall(all, none, real, true);
  if (roleOfAll === 'unproven') return { verdict: 'too-few', effects: omitted };
  if (roleOfAll !== 'cause' && round.isFirst) return { verdict: 'load', effects: omitted };
  const alone = await round.narrow((group) => round.playAlone(group));
  if (alone.some(({ role }) => role === roleOfAll)) return { verdict: 'each-alone', effects: alone };
  if (alone.some(({ failure }) => failure !== undefined)) return { verdict: 'unproven', effects: omitted };
  if ([...omitted, ...alone].some(({ share }) => share >= CAUSE_SHARE)) return { verdict: 'too-few', effects: omitted };
  // The entries do the harm between them, so none of them has been shown to be harmless.
  const effects = omitted.map((each): RankedEffect => (each.role === 'harmless' ? { ...each, role: 'minor' } : each));
  return { verdict: 'spread', effects };
}

/** Whether a round's suspects do more harm between them than their known shares add up to. */
async function hidesHarm(round: Round, effects: readonly RankedEffect[], real: MeasuredHarm): Promise<boolean> {
  if (round.suspects.length === 0) return false;
  const left = await round.harmWithout([]);
  if ('failure' in left || excessHarm(left) < HARMLESS_SHARE * excessHarm(real)) return false;
  const none = await round.harmWithout(round.suspects);
  if ('failure' in none) return false;
  const known = sum(effects.filter(({ role }) => role === 'minor').map(({ share }) => share));
  return judgeFall(left, none, real, true).share - known >= HARMLESS_SHARE;
}

/** A later round can show that an entry does harm, but cannot clear one that added to the harm of the real run. */
function withLaterEffects(earlier: readonly RankedEffect[], later: readonly RankedEffect[]): RankedEffect[] {
  const harmful = later.flatMap(({ role, entries }) => (role === 'harmless' ? [] : entries));
  const kept = earlier.filter(({ entries }) => !entries.some((path) => harmful.includes(path)));
  const covered = kept.flatMap(({ entries }) => entries);
  return [...kept, ...later.filter(({ entries }) => entries.some((path) => !covered.includes(path)))];
}

function isCause({ role }: RankedEffect): boolean {
  return role === 'cause';
}

function isWithinObjective(harm: MeasuredHarm | null): boolean {
  return harm !== null && excessHarm(harm) === 0;
}
