import { sum } from 'simple-statistics';
import type { ProbeRecord } from '../../experiment/observation/probe.ts';
import {
  type CauseFinding,
  countLatencies,
  type MidRunLoadEffect,
  requestScopeOf,
  roundToNearestBinEdge,
  wholeRunQuantileLevelOf,
} from '../../record/schema.ts';
import { judgeHarmReduction, MIN_CAUSE_SHARE } from './judge.ts';
import type { SuspectedCause } from './round.ts';

/**
 * The other loads' lack of harm is significant only if, at the late load's rate of harm, at least this many of their
 * requests would have failed or been slow.
 */
const MIN_SPARED_REQUESTS = 4;
/** If at least this share of a load's requests is harmed, the other loads need no minimum number of requests. */
const MAJORITY_SHARE = 1 / 2;

type Run = Pick<ProbeRecord, 'sent'>;
type Figure = Pick<CauseFinding, 'figure' | 'limitMs'>;

/** Replays the trial without the faults, phases and loads at these scenario paths; undefined if the replay fails. */
type Play = (omitted: readonly string[]) => Promise<Run | undefined>;

/**
 * Finds whether a load that starts mid-run causes failed or slow requests, or only suffers them. Omitting a load
 * removes its own requests, so a drop in a figure that counts them proves nothing. Returns undefined if the figure
 * counts no harm to this load, or if a replay fails.
 */
export async function judgeMidRunLoad(
  { path: entry, load }: { readonly path: string; readonly load: string },
  script: readonly SuspectedCause[],
  figure: Figure,
  real: Run,
  play: Play,
): Promise<MidRunLoadEffect | undefined> {
  const own = (run: Run) => harmIn(run, figure, (each) => each === load);
  const others = (run: Run) => harmIn(run, figure, (each) => each !== load);
  if (!['', load].includes(requestScopeOf(figure.figure).load) || own(real).harmed === 0) return undefined;
  const gainOfOthers = (from: Run, to: Run): MidRunLoadEffect | undefined =>
    others(from).harmed > 0 && judgeHarmReduction(others(from), others(to), others(real)).role === 'cause'
      ? { entry, role: 'harms-others', with: others(from).harmed, without: others(to).harmed }
      : undefined;

  const without = (isOmitted: (suspect: SuspectedCause) => boolean) =>
    script.some(isOmitted) ? play(script.filter(isOmitted).map(({ path }) => path)) : real;
  // The load's traffic phases are tested separately, so the replays with and without the load both omit them.
  const isPhase = ({ needs }: SuspectedCause) => needs.includes(entry);
  const [plain, omitted] = await Promise.all([
    without(isPhase),
    without((each) => isPhase(each) || each.path === entry),
  ]);
  if (plain === undefined || omitted === undefined) return undefined;
  const gain = gainOfOthers(plain, omitted);
  if (gain !== undefined) return gain;

  // Replay the load without any fault too. A fault can mask its effect on the other loads, and their requests may be
  // too few, or on other nodes, to notice an overload.
  const [alone, none] = await Promise.all([without(({ path }) => path !== entry), without(() => true)]);
  if (alone === undefined || none === undefined) return undefined;
  if (harmsItself(own(alone), own(real), others(none)))
    return { entry, role: 'harms-itself', with: own(alone).harmed, without: 0 };
  const unchanged = { with: others(plain).harmed, without: others(omitted).harmed };
  return gainOfOthers(alone, none) ?? { entry, role: 'suffers', ...unchanged };
}

/** Whether a load harms itself: its harm persists without faults, and the other loads, run alone, see far less. */
function harmsItself(alone: LoadHarm, real: LoadHarm, others: LoadHarm): boolean {
  const isSignificant = alone.share >= MAJORITY_SHARE || alone.share * others.requests >= MIN_SPARED_REQUESTS;
  return alone.excess > MIN_CAUSE_SHARE * real.excess && isSignificant && others.share < MIN_CAUSE_SHARE * alone.share;
}

type LoadHarm = ReturnType<typeof harmIn>;

/**
 * Counts the chosen loads' requests that were lost or slower than the figure's limit. Only the figure's operation
 * counts, unless these loads never send it.
 */
function harmIn({ sent }: Run, { figure, limitMs }: Figure, isCounted: (load: string) => boolean) {
  const groups = (sent?.groups ?? []).filter(({ load }) => isCounted(load));
  const ofOp = groups.filter(({ op }) => op === requestScopeOf(figure).op);
  const tallies = (ofOp.length > 0 ? ofOp : groups).flatMap(({ before, after, slowAboveMs }) =>
    [before, after].map(({ lost, slow, latencies }) => {
      const requests = lost + countLatencies(latencies);
      if (limitMs === null) return { requests, harmed: lost };
      const over = slowAboveMs === limitMs ? slow : countLatencies(latencies, roundToNearestBinEdge(limitMs));
      return { requests, harmed: lost + over };
    }),
  );
  const harmed = sum(tallies.map((tally) => tally.harmed));
  const requests = sum(tallies.map((tally) => tally.requests));
  const excess = Math.max(0, harmed - requests * (1 - (wholeRunQuantileLevelOf(figure) ?? 1)));
  return { value: null, harmed, excess, requests, share: harmed / Math.max(1, requests) };
}
