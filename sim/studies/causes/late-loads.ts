import { sum } from 'simple-statistics';
import type { ProbeRecord } from '../../experiment/observation/probe.ts';
import {
  type CauseFinding,
  countLatencies,
  type LateLoad,
  roundToBinEnd,
  scopeOf,
  wholeRunQuantile,
} from '../../record/schema.ts';
import { CAUSE_SHARE, judgeFall } from './judge.ts';
import type { Suspect } from './round.ts';

/** That the other loads are spared is no luck if a load's share of harm would have struck this many of theirs. */
const MIN_SPARED_REQUESTS = 4;
/** A load with this share of harm needs no such witnesses. */
const MOST = 1 / 2;

type Run = Pick<ProbeRecord, 'sent'>;
type Figure = Pick<CauseFinding, 'figure' | 'limitMs'>;

/** Plays the trial with the entries at these paths muted; undefined if that fails. */
type Play = (omitted: readonly string[]) => Promise<Run | undefined>;

/**
 * Finds whether a late load does harm or only suffers it. Muting a load removes its requests, so the fall of a figure
 * that counts them proves nothing. Undefined if the figure counts no harm of this load, or if a replay fails.
 */
export async function judgeLateLoad(
  { path: entry, load }: { readonly path: string; readonly load: string },
  script: readonly Suspect[],
  figure: Figure,
  real: Run,
  play: Play,
): Promise<LateLoad | undefined> {
  const own = (run: Run) => harmIn(run, figure, (each) => each === load);
  const others = (run: Run) => harmIn(run, figure, (each) => each !== load);
  if (!['', load].includes(scopeOf(figure.figure).load) || own(real).harmed === 0) return undefined;
  const gainOfOthers = (from: Run, to: Run): LateLoad | undefined =>
    others(from).harmed > 0 && judgeFall(others(from), others(to), others(real)).role === 'cause'
      ? { entry, role: 'harms-others', with: others(from).harmed, without: others(to).harmed }
      : undefined;

  const without = (isOmitted: (suspect: Suspect) => boolean) =>
    script.some(isOmitted) ? play(script.filter(isOmitted).map(({ path }) => path)) : real;
  // The load's phases are entries of their own.
  const isPhase = ({ needs }: Suspect) => needs.includes(entry);
  const [plain, omitted] = await Promise.all([
    without(isPhase),
    without((each) => isPhase(each) || each.path === entry),
  ]);
  if (plain === undefined || omitted === undefined) return undefined;
  const gain = gainOfOthers(plain, omitted);
  if (gain !== undefined) return gain;

  // A fault can hide what the others gain, and they may be too few, or on other nodes, to feel an overload.
  const [alone, none] = await Promise.all([without(({ path }) => path !== entry), without(() => true)]);
  if (alone === undefined || none === undefined) return undefined;
  if (isOwnDoing(own(alone), own(real), others(none)))
    return { entry, role: 'harms-itself', with: own(alone).harmed, without: 0 };
  const unchanged = { with: others(plain).harmed, without: others(omitted).harmed };
  return gainOfOthers(alone, none) ?? { entry, role: 'suffers', ...unchanged };
}

/** Harm that the other loads meet as often without this one comes from the cluster or the objective. */
function isOwnDoing(alone: LoadHarm, real: LoadHarm, others: LoadHarm): boolean {
  const isTelling = alone.share >= MOST || alone.share * others.requests >= MIN_SPARED_REQUESTS;
  return alone.excess > CAUSE_SHARE * real.excess && isTelling && others.share < CAUSE_SHARE * alone.share;
}

type LoadHarm = ReturnType<typeof harmIn>;

/** The requests of some loads that were lost or over the figure's limit: of its operation, if they send any. */
function harmIn({ sent }: Run, { figure, limitMs }: Figure, isCounted: (load: string) => boolean) {
  const groups = (sent?.groups ?? []).filter(({ load }) => isCounted(load));
  const ofOp = groups.filter(({ op }) => op === scopeOf(figure).op);
  const tallies = (ofOp.length > 0 ? ofOp : groups).flatMap(({ before, after, slowAboveMs }) =>
    [before, after].map(({ lost, slow, latencies }) => {
      const requests = lost + countLatencies(latencies);
      if (limitMs === null) return { requests, harmed: lost };
      const over = slowAboveMs === limitMs ? slow : countLatencies(latencies, roundToBinEnd(limitMs));
      return { requests, harmed: lost + over };
    }),
  );
  const harmed = sum(tallies.map((tally) => tally.harmed));
  const requests = sum(tallies.map((tally) => tally.requests));
  const excess = Math.max(0, harmed - requests * (1 - (wholeRunQuantile(figure) ?? 1)));
  return { value: null, harmed, excess, requests, share: harmed / Math.max(1, requests) };
}
