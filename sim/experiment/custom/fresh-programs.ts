import type { Disruption } from '../../algorithms/placements/placement.ts';
import { type Family, families } from '../scenario.ts';

/** An external program, as far as code that runs without Node knows it. */
export interface ProgramHandle {
  /** Ends its process. The next call starts a new one. */
  stop(): void;
  /** What a placement promises. */
  disruption(): Disruption;
  /** Its description, for use outside a trial. Undefined if it gives none, which its trial will report. */
  peek(): { readonly family: Family; readonly methods?: readonly string[] | undefined } | undefined;
}

interface Choice {
  readonly name: string | { readonly name: string; readonly origin?: { readonly program?: ProgramHandle | undefined } };
}

export function programIn({ name }: Choice): ProgramHandle | undefined {
  return typeof name === 'string' ? undefined : name.origin?.program;
}

/** Gives `work` processes of its own, so that no state passes from one trial to the next. */
export function withFreshPrograms<Result>(cluster: Partial<Record<Family, Choice>>, work: () => Result): Result {
  const stop = () => {
    for (const choice of families.flatMap((family) => cluster[family] ?? [])) programIn(choice)?.stop();
  };
  stop();
  try {
    return work();
  } finally {
    stop();
  }
}
