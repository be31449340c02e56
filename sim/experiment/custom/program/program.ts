import { basename, extname } from 'node:path';
import type { Disruption } from '../../../algorithms/placements/placement.ts';
import { isObject } from '../../../input/fields.ts';
import { readableIssues } from '../../../input/readable-issues.ts';
import type { Family } from '../../scenario.ts';
import type { ProgramHandle } from '../fresh-programs.ts';
import { CALL_LIMIT_MS } from '../hang-watch.ts';
import { isDebugged } from '../inspector.ts';
import { PartFailure } from '../part-failure.ts';
import { AnswerLog } from './answer-log.ts';
import { describeFault, type Fault } from './fault.ts';
import { Pipe } from './pipe.ts';
import {
  ANSWERS,
  type Answer,
  type CallFields,
  type Description,
  type Notice,
  PROTOCOL,
  type Question,
} from './protocol.ts';

/** The first answer may wait for a compiler. */
const LIMITS = { startMs: 30_000, callMs: CALL_LIMIT_MS };
/** Time to exit after the input has closed. */
const GRACE_MS = 500;
const KEPT_ERROR_CHARS = 4_000;

/** What has passed between evenkeel and one process. */
interface Session {
  readonly pipe: Pipe;
  description?: Description;
  /** Lines that travel with the next question. */
  notices: string;
  questions: number;
  instances: number;
  /** The last call, with its notices. */
  sent: string;
  errors: string;
  /** The `create` that a placement or rebalancer got last. */
  created?: CallFields<'create'>;
}

/** An executable file that speaks the protocol. The first call after {@link stop} starts a new process. */
export class Program implements ProgramHandle {
  readonly name: string;
  readonly family: Family;
  readonly #file: string;
  readonly #limits: typeof LIMITS;
  readonly #log = new AnswerLog();
  #session: Session | undefined;
  #peeked: { description?: Description } | undefined;
  /** Some callers catch a failure and try other input. They must neither wait again, nor hide an unsteady answer. */
  #lasting: PartFailure | undefined;

  constructor(family: Family, file: string, limits = LIMITS) {
    // A binary may be called like a shipped algorithm.
    this.name = extname(file) === '' ? `./${basename(file)}` : basename(file);
    this.family = family;
    this.#file = file;
    this.#limits = limits;
  }

  describe(): Description {
    const session = this.#open();
    session.description ??= this.ask('describe', { protocol: PROTOCOL });
    return session.description;
  }

  peek(): Description | undefined {
    if (this.#peeked !== undefined) return this.#peeked.description;
    this.#peeked = {};
    try {
      this.#peeked.description = this.describe();
    } catch (error) {
      if (!(error instanceof PartFailure)) throw error;
    }
    this.stop();
    return this.#peeked.description;
  }

  disruption(): Disruption {
    const { disruption, weightDisruption } = this.describe();
    return { ...(disruption && { disruption }), ...(weightDisruption && { weightDisruption }) };
  }

  /** Numbers the balancers of a process. */
  nextInstance(): number {
    return this.#open().instances++;
  }

  /** Placements and rebalancers are pure, so a program holds one at a time, and gets an earlier `create` again. */
  holding(created: CallFields<'create'>): this {
    this.describe();
    const session = this.#open();
    if (session.created !== created) this.tell('create', created);
    session.created = created;
    return this;
  }

  tell<Name extends Notice>(call: Name, fields: CallFields<Name>): void {
    this.#open().notices += lineOf(`"call":"${call}"`, fields);
  }

  /** @throws PartFailure, after the process has been ended */
  ask<Name extends Question>(call: Name, fields: CallFields<Name>): Answer<Name> {
    const session = this.#open();
    const id = session.questions++;
    session.sent = session.notices + lineOf(`"call":"${call}","id":${id}`, fields);
    session.notices = '';
    const limitMs = id === 0 ? this.#limits.startMs : this.#limits.callMs;
    const reply = session.pipe.exchange(session.sent, isDebugged() ? Infinity : limitMs);
    if (reply.kind !== 'line') throw this.failure({ ...reply, limitMs });
    const answer = this.#parse(call, id, reply.text);
    // The order of the defaults may vary. Their values show in `create`.
    if (!this.#log.agrees(id, session.sent, id === 0 ? null : answer))
      throw this.failure({ kind: 'unsteady', line: reply.text });
    const errors = session.pipe.takeErrors();
    if (errors !== '') {
      session.errors = (session.errors + errors).slice(-KEPT_ERROR_CHARS);
      // biome-ignore lint/suspicious/noConsole: it goes where the output of a module goes
      console.error(errors.trimEnd());
    }
    return answer;
  }

  /** Ends the process for a fault in its last call. */
  failure(fault: Fault): PartFailure {
    const { pipe, sent, errors: earlier } = this.#open();
    this.#session = undefined;
    const errors = pipe.takeErrors() || earlier;
    const failure = new PartFailure(
      this.family,
      this.name,
      describeFault(fault, { sent, errors, ending: pipe.close(0) }),
    );
    if (fault.kind === 'late' || fault.kind === 'unsteady') this.#lasting = failure;
    return failure;
  }

  stop(): void {
    this.#session?.pipe.close(GRACE_MS);
    this.#session = undefined;
    this.#lasting = undefined;
  }

  #open(): Session {
    if (this.#lasting !== undefined) throw this.#lasting;
    this.#session ??= { pipe: new Pipe(this.#file), notices: '', questions: 0, instances: 0, sent: '', errors: '' };
    return this.#session;
  }

  #parse<Name extends Question>(call: Name, id: number, line: string): Answer<Name> {
    const json = jsonOf(line);
    if (!isObject(json)) throw this.failure({ kind: 'rubbish', line });
    if (json['id'] !== id) throw this.failure({ kind: 'stray', line, id });
    const { data, error } = ANSWERS[call].safeParse(json);
    if (error === undefined) return data as Answer<Name>;
    // reportInput would slow down every answer.
    const problems = readableIssues(ANSWERS[call].safeParse(json, { reportInput: true }).error ?? error).slice(0, 2);
    throw this.failure({ kind: 'invalid', problem: problems.map(({ line }) => line).join('; ') });
  }
}

/** Joins text, because Node 20 takes longer to spread an object than to serialize it. */
function lineOf(head: string, fields: object): string {
  const rest = JSON.stringify(fields).slice(1);
  return `{${head}${rest === '}' ? '' : ','}${rest}\n`;
}

function jsonOf(line: string): unknown {
  try {
    return JSON.parse(line);
  } catch {
    return undefined;
  }
}
