import type { FaultRecord } from '../record/schema.ts';
import { Check } from './check.ts';

/** Checks that every scripted fault started and had an effect. Otherwise the run would look better than it is. */
export class FaultsFiredCheck extends Check {
  readonly id = 'faults-fired';
  readonly statement = 'Every fault of the script started and touched something.';

  close(planned: number, faults: readonly FaultRecord[], mayBeIdle = false): void {
    for (const { line, effects, startMs, kind, targets, refused } of faults) {
      const outcome = refused === undefined ? 'touched nothing' : `was refused: ${refused}`;
      if (effects > 0) this.tally.pass();
      else if (!mayBeIdle) this.tally.fail(`"${line}" ${outcome}`, { timeMs: startMs, node: targets[0], event: kind });
    }
    if (faults.length < planned)
      this.tally.fail(`${planned - faults.length} of ${planned} faults never started`, {
        timeMs: null,
        event: 'fault',
      });
  }

  protected details(): [string, string] {
    return [`${this.tally.evaluated} faults`, 'the script has no faults'];
  }
}
