import { distinctNotices, type Notice } from '../../notices/notice.ts';
import { BadField } from './format.ts';
import type { LoggedRequest } from './logged-request.ts';
import { accessLog, type LineReader } from './shared/access-log.ts';
import { fieldsOf } from './shared/fields.ts';
import { checkerNamed } from './shared/probes.ts';
import { isEmpty, type Tail, tailOf } from './shared/tail.ts';
import { Tokens } from './shared/tokens.ts';

/**
 * Common Log Format of web servers, and Combined, which adds referrer and agent. Apache's vhost formats put the site
 * first. Fields that servers are configured to append are recognised by their form (`tail.ts`).
 */
export const commonLog = accessLog({
  name: 'common-log',
  title: 'Common or Combined Log Format',
  gridMs: 1000,
  reader: (first) => new CommonLineReader(first),
});

/** The fields that every line has, starting at its time stamp. */
const FIELDS = fieldsOf('writtenTime request status sent');
/** Two processes that write into one file can run their lines into each other. */
const SECOND_LINE = /\d\/[A-Z][a-z]{2}\/\d{4}:.*\[\d+\/[A-Z][a-z]{2}\/\d{4}:/;
/** Matches a line that has a duration, range or cache status in place of the Combined format's referrer and agent. */
const NO_AGENT = /\d (?:"[^"]*" )?"(?:HIT|MISS|\d+\.\d{3}|bytes=[^"]*)"(?: "[^"]*")?$/;
const MAX_SAMPLES = 200;
const SITE = /^[\w.-]+(?::\d+)?$/;

class CommonLineReader implements LineReader {
  /** Sample lines: the file's first lines, and each later line that showed a new field. */
  readonly #first: string[];
  readonly #hasAgent: boolean;
  readonly #tokens = new Tokens();
  /** The layout of the appended fields, for each number of such fields. */
  readonly #tails = new Map<number, Tail>();

  constructor(first: readonly string[]) {
    this.#first = [...first];
    this.#hasAgent = !first.some((line) => NO_AGENT.test(line));
  }

  take(line: string, request: LoggedRequest): boolean {
    const tokens = this.#tokens;
    const end = this.#parseFixedFields(line, request);
    if (tokens.isQuoted(end + 1)) request.checker = checkerNamed(tokens.text(end + 1));
    // Most logs end with referrer and agent.
    if (end === tokens.count || (this.#hasAgent && end + 2 === tokens.count && tokens.isQuoted(end + 1))) return true;
    const count = tokens.count - end;
    let tail = this.#tails.get(count);
    if (
      tail === undefined ||
      (this.#first.length < MAX_SAMPLES && tail.empty.some((at) => !isEmpty(tokens.text(end + at))))
    ) {
      if (SECOND_LINE.test(line)) throw new BadField('line', line, 'one request a line');
      if (!this.#first.includes(line)) this.#first.push(line);
      tail = tailOf(this.#sampleTailsOfLength(count));
      this.#tails.set(count, tail);
      this.#parseFixedFields(line, request);
    }
    tokens.take(tail.fields, request, end);
    return true;
  }

  notices(): readonly Notice[] {
    return distinctNotices([...this.#tails.values()].flatMap(({ notices }) => notices));
  }

  unread(): readonly string[] {
    return Array.from(this.#tails.values(), ({ unread }) => unread).flat();
  }

  /** Parses the fields that every line has. @returns their number */
  #parseFixedFields(line: string, request: LoggedRequest): number {
    const tokens = this.#tokens;
    tokens.split(line, 0);
    const time = timeAt(tokens);
    const client = clientAt(tokens, time);
    if (client < 0) throw new BadField('client', line, 'client ident user [time] "request" status bytes');
    if (client > 0) request.host = tokens.text(0);
    request.client = tokens.text(client);
    tokens.take(FIELDS, request, time);
    return time + FIELDS.length;
  }

  /** Returns the bytes field and the appended fields of each sample line that has `count` appended fields. */
  #sampleTailsOfLength(count: number): readonly (readonly string[])[] {
    const tokens = new Tokens();
    return this.#first.flatMap((each) => {
      tokens.split(each, 0);
      const bytes = timeAt(tokens) + FIELDS.length - 1;
      if (tokens.count !== bytes + 1 + count) return [];
      return [Array.from({ length: count + 1 }, (_, at) => tokens.text(bytes + at))];
    });
  }
}

function timeAt(tokens: Tokens): number {
  if (tokens.isBracketed(3)) return 3;
  let time = 1;
  while (time < tokens.count && !tokens.isBracketed(time)) time++;
  return time;
}

/**
 * Index of the client, which is followed by ident, user and time; -1 if there is none. A user's name may have blanks,
 * and a site may come first.
 */
function clientAt(tokens: Tokens, time: number): number {
  if (tokens.count < FIELDS.length || tokens.isQuoted(0)) return -1;
  if (time <= 3 || tokens.text(1) === '-') return 0;
  const isBehindSite = SITE.test(tokens.text(0)) && (time === 4 || tokens.text(2) === '-');
  return isBehindSite ? 1 : -1;
}
