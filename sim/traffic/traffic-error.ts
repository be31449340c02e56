import { ExpectedError } from '../errors.ts';

/** A bad trace file, line or traffic setting. The message is shown to the user. */
export class TrafficError extends ExpectedError {
  override readonly name = 'TrafficError';
}
