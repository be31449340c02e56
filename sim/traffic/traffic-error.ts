/** A bad trace file, line or traffic setting. The message is shown to the user. */
export class TrafficError extends Error {
  override readonly name = 'TrafficError';
}
