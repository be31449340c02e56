import { isAbout, type Rejection, type Remedy, STALLS, type TriedChange, wasPlayed } from '../../record/schema.ts';
import { type Candidate, optionsText, pairsWith } from './candidates.ts';

/** What a change did on the harmed seed. */
export interface Attempt extends Pick<TriedChange, 'figures' | 'rejection'> {
  /** How much closer to the objectives it came, as a logarithm. */
  readonly gain: number;
  /** Whether it lost requests, put off copies or failed a requirement. */
  readonly isDamaging: boolean;
}

export interface Tester {
  /** The number of attempts that may run at once. It does not change the result. */
  readonly jobs: number;
  attempt(candidate: Candidate): Promise<Attempt>;
  confirm(candidate: Candidate): Promise<Remedy | Rejection>;
  onTried(change: TriedChange, count: number): void;
}

export const CHANGE_BUDGET = 64;
/** The search looks past a remedy with a drawback, until it has this many. */
const MAX_REMEDIES = 4;
/** A change must come this much closer, about a tenth, to be called the closest. */
const MIN_GAIN = 0.1;

/** Tries single changes in order, then the one that came closest with each other, until one is a sound remedy. */
export async function searchRemedies(singles: readonly Candidate[], tester: Tester) {
  const log: (Attempt & { readonly candidate: Candidate; readonly tried: TriedChange })[] = [];
  const found: Remedy[] = [];
  const played = () => log.filter(wasPlayed);
  const isDone = () =>
    played().length >= CHANGE_BUDGET ||
    found.length >= MAX_REMEDIES ||
    found.some((remedy) => drawbackOf(remedy) === 0);
  const tryInOrder = async (candidates: readonly Candidate[]) => {
    const waiting = [...candidates];
    while (waiting.length > 0 && !isDone()) {
      const wave = waiting.splice(0, tester.jobs).map(async (each) => [each, await tester.attempt(each)] as const);
      for (const [candidate, attempt] of await Promise.all(wave)) {
        if (isDone()) return;
        const outcome = attempt.rejection ?? (await tester.confirm(candidate));
        const { changes, set } = 'kind' in outcome ? candidate : outcome;
        const rejection = 'kind' in outcome ? outcome : null;
        const tried = { changes, set, options: optionsText(set), figures: attempt.figures, rejection };
        if (!('kind' in outcome)) found.push(outcome);
        log.push({ ...attempt, candidate, tried });
        tester.onTried(tried, played().length);
      }
    }
  };
  const byGain = () => log.filter(({ tried, gain }) => tried.rejection && gain > 0).sort((a, b) => b.gain - a.gain);

  await tryInOrder(singles);
  const base = byGain().find(({ isDamaging }) => !isDamaging);
  const playable = played().map(({ candidate }) => candidate);
  if (found.length === 0 && base !== undefined) await tryInOrder(pairsWith(base.candidate, playable));
  const closest = found.length === 0 ? byGain().find(({ gain }) => gain >= MIN_GAIN) : undefined;
  return {
    tried: log.map(({ tried }) => tried),
    closest: closest?.tried ?? null,
    found: found.sort((a, b) => drawbackOf(a) - drawbackOf(b)),
  };
}

/** The rank of a remedy's gravest drawback; 0 if it has none. */
function drawbackOf({ isNarrow, price, overload }: Remedy): number {
  const harmsOthers = price.figures.some(({ figure }) => isAbout(figure, 'losses'));
  const stalls = price.figures.some(({ figure }) => STALLS.some((stall) => stall.figure === figure));
  return [stalls, harmsOthers, overload.isWorse, isNarrow].lastIndexOf(true) + 1;
}
