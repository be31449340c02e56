/** Neighbouring keys belong to one tail if their first writes are this close, as a share of all first writes. */
const MAX_BIRTH_GAP = 0.1;
/** Once this many keys in a row were written in ascending order, the tail continues across any gap. */
const MIN_RISING_KEYS = 8;

interface WrittenKey {
  /**
   * When the key was first written, as a rank from 0 to 1; NaN if it is not new. Ranks are used because times would
   * join any keys that are written in a burst, or by a short looped log, into one tail.
   */
  readonly birth: number;
}

/** Groups sorted keys into tails: neighbours that are written one after the other. Any other key stays alone. */
export function* groupTails<Key extends WrittenKey>(sorted: Iterable<Key>): Generator<[Key, ...Key[]]> {
  let group: [Key, ...Key[]] | undefined;
  let rising = 0;
  let before = Number.NaN;
  for (const key of sorted) {
    rising = key.birth >= before ? rising + 1 : 0;
    if (group !== undefined && (Math.abs(key.birth - before) <= MAX_BIRTH_GAP || rising >= MIN_RISING_KEYS))
      group.push(key);
    else {
      if (group !== undefined) yield group;
      group = [key];
    }
    before = key.birth;
  }
  if (group !== undefined) yield group;
}
