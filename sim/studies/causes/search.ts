import { sum } from 'simple-statistics';
import { type CauseFinding, harmBeyondObjective, type MeasuredHarm } from '../../record/schema.ts';
import { judgeHarmReduction, MAX_HARMLESS_SHARE, MIN_CAUSE_SHARE } from './judge.ts';
import { AblationRound, type MeasureHarmWithout, type OmissionEffectWithShare, type SuspectedCause } from './round.ts';

export type Attribution = Pick<CauseFinding, 'verdict' | 'effects'>;

interface RankedAttribution extends Attribution {
  readonly effects: OmissionEffectWithShare[];
}

const NEARLY_ALL = 0.9;

/**
 * Finds the faults and traffic phases that cause a run's failed or slow requests. One cause can mask another, so each
 * round omits the causes found so far, until no harm is left to explain or the replay budget is spent.
 */
export async function attributeHarm(
  suspects: readonly SuspectedCause[],
  real: MeasuredHarm,
  measure: MeasureHarmWithout,
): Promise<Attribution> {
  let round = new AblationRound({ script: suspects, real, measure, played: new Set() }, []);
  const first = await findCauses(round, real);
  let { effects } = first;
  for (let found = effects.filter(isCause); found.length > 0;) {
    round = round.after(found);
    if (!(await hidesHarm(round, effects, real))) break;
    const later = round.isAffordable ? (await findCauses(round, real)).effects : [await round.omit(round.suspects)];
    effects = withLaterEffects(effects, later);
    found = later.filter(isCause);
  }
  const ordered = [...effects.filter(isCause).sort((a, b) => b.share - a.share), ...effects.filter((e) => !isCause(e))];
  return { verdict: first.verdict, effects: ordered.map(({ share: _share, ...effect }) => effect) };
}

/** Omits each suspect in turn. If no single omission helps but omitting all does, each suspect is replayed alone. */
async function findCauses(round: AblationRound, real: MeasuredHarm): Promise<RankedAttribution> {
  const omitted = await round.narrow((group) => round.omit(group));
  if (omitted.some(isCause)) {
    const needed = omitted.filter((effect) => isCause(effect) && effect.share >= NEARLY_ALL);
    return { verdict: needed.length > 1 ? 'together' : 'caused', effects: omitted };
  }
  const [all, none] = await Promise.all([round.harmWithout([]), round.harmWithout(round.suspects)]);
  if ('failure' in all || 'failure' in none) return { verdict: 'unproven', effects: omitted };
  const [decisive, rival] = omitted.filter(
    ({ share, without }) => share >= MIN_CAUSE_SHARE && isWithinObjective(without),
  );
  // A drop too small to be significant still shows a cause if this suspect alone decides whether the SLO is met.
  if (decisive?.entries.length === 1 && rival === undefined && isWithinObjective(none))
    return { verdict: 'caused', effects: omitted.with(omitted.indexOf(decisive), { ...decisive, role: 'cause' }) };
  const { role: roleOfAll } = judgeHarmReduction(all, none, real, true);
  if (roleOfAll === 'unproven') return { verdict: 'too-few', effects: omitted };
  if (roleOfAll !== 'cause' && round.isFirst) return { verdict: 'load', effects: omitted };
  const alone = await round.narrow((group) => round.playAlone(group));
  if (alone.some(({ role }) => role === roleOfAll)) return { verdict: 'each-alone', effects: alone };
  if (alone.some(({ failure }) => failure !== undefined)) return { verdict: 'unproven', effects: omitted };
  if ([...omitted, ...alone].some(({ share }) => share >= MIN_CAUSE_SHARE))
    return { verdict: 'too-few', effects: omitted };
  // The suspects cause the harm jointly, so none of them has been shown to be harmless.
  const effects = omitted.map(
    (each): OmissionEffectWithShare => (each.role === 'harmless' ? { ...each, role: 'minor' } : each),
  );
  return { verdict: 'spread', effects };
}

/** Whether the remaining suspects together cause more harm than the sum of their measured shares. */
async function hidesHarm(
  round: AblationRound,
  effects: readonly OmissionEffectWithShare[],
  real: MeasuredHarm,
): Promise<boolean> {
  if (round.suspects.length === 0) return false;
  const left = await round.harmWithout([]);
  if ('failure' in left || harmBeyondObjective(left) < MAX_HARMLESS_SHARE * harmBeyondObjective(real)) return false;
  const none = await round.harmWithout(round.suspects);
  if ('failure' in none) return false;
  const known = sum(effects.filter(({ role }) => role === 'minor').map(({ share }) => share));
  return judgeHarmReduction(left, none, real, true).share - known >= MAX_HARMLESS_SHARE;
}

/** Merges a later round's results, which can show a suspect to be harmful but cannot clear one found harmful before. */
function withLaterEffects(
  earlier: readonly OmissionEffectWithShare[],
  later: readonly OmissionEffectWithShare[],
): OmissionEffectWithShare[] {
  const harmful = later.flatMap(({ role, entries }) => (role === 'harmless' ? [] : entries));
  const kept = earlier.filter(({ entries }) => !entries.some((path) => harmful.includes(path)));
  const covered = kept.flatMap(({ entries }) => entries);
  return [...kept, ...later.filter(({ entries }) => entries.some((path) => !covered.includes(path)))];
}

function isCause({ role }: OmissionEffectWithShare): boolean {
  return role === 'cause';
}

function isWithinObjective(harm: MeasuredHarm | null): boolean {
  return harm !== null && harmBeyondObjective(harm) === 0;
}
