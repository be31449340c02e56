import { basename, extname } from 'node:path';
import type { Disruption } from '../../../algorithms/placements/placement.ts';
import { isObject } from '../../../input/fields.ts';
import { readableIssues } from '../../../input/readable-issues.ts';
import type { Family } from '../../schema/scenario-schema.ts';
import { timeLimit } from '../../watchdog/time-budget.ts';
import type { ProgramHandle } from '../fresh-programs.ts';
import { CALL_CPU_LIMIT_MS } from '../hang-watch.ts';
import { isDebugged } from '../inspector.ts';
import { PluginError } from '../plugin-error.ts';
import { ProgramDeterminismCheck } from './determinism-check.ts';
import { Pipe } from './pipe.ts';
import {
  ANSWER_SCHEMAS,
  type CallFields,
  type NotificationName,
  PROTOCOL_VERSION,
  type ProgramAnswer,
  type ProgramDescription,
  type RequestName,
} from './protocol.ts';
import { describeProtocolViolation, type ProtocolViolation } from './protocol-violation.ts';

/** Time limits for a program's answers. The first may compute for longer, since the program may have to be compiled. */
const LIMITS = { start: { ...timeLimit(CALL_CPU_LIMIT_MS), processorMs: 30_000 }, call: timeLimit(CALL_CPU_LIMIT_MS) };
/** How long a program may take to exit after its input has closed. */
const GRACE_MS = 500;
const KEPT_ERROR_CHARS = 4_000;

/** The state of the conversation with one process of a program. */
interface Connection {
  readonly pipe: Pipe;
  description?: ProgramDescription;
  /** Buffered calls that need no answer. They are sent with the next call that needs an answer. */
  notices: string;
  questions: number;
  instances: number;
  /** The text that was sent last: a call, and the buffered notifications before it. */
  sent: string;
  errors: string;
  /** The most recent `create` call that a placement or rebalancer program received. */
  created?: CallFields<'create'>;
}

/** An executable file that speaks the protocol. The first call after {@link stop} starts a new process. */
export class Program implements ProgramHandle {
  readonly name: string;
  readonly family: Family;
  readonly #file: string;
  readonly #limits: typeof LIMITS;
  readonly #log = new ProgramDeterminismCheck();
  #connection: Connection | undefined;
  #peeked: { description?: ProgramDescription } | undefined;
  /**
   * A timeout or nondeterministic answer, which is thrown again on every later call. Some callers catch failures and
   * try other input; they must neither wait again nor hide the nondeterminism.
   */
  #permanentFailure: PluginError | undefined;

  constructor(family: Family, file: string, limits = LIMITS) {
    // The prefix `./` keeps a binary's name apart from the names of shipped algorithms.
    this.name = extname(file) === '' ? `./${basename(file)}` : basename(file);
    this.family = family;
    this.#file = file;
    this.#limits = limits;
  }

  describe(): ProgramDescription {
    const connection = this.#open();
    connection.description ??= this.ask('describe', { protocol: PROTOCOL_VERSION });
    return connection.description;
  }

  peek(): ProgramDescription | undefined {
    if (this.#peeked !== undefined) return this.#peeked.description;
    this.#peeked = {};
    try {
      this.#peeked.description = this.describe();
    } catch (error) {
      if (!(error instanceof PluginError)) throw error;
    }
    this.stop();
    return this.#peeked.description;
  }

  disruption(): Disruption {
    const { disruption, weightDisruption } = this.describe();
    return { ...(disruption && { disruption }), ...(weightDisruption && { weightDisruption }) };
  }

  /** Returns the number of the next balancer instance within the program's process. */
  nextInstance(): number {
    return this.#open().instances++;
  }

  /**
   * Makes sure that the program's current instance is the one that `created` describes. A program holds one placement
   * or rebalancer at a time; both are pure, so an earlier `create` can be sent again.
   */
  withInstance(created: CallFields<'create'>): this {
    this.describe();
    const connection = this.#open();
    if (connection.created !== created) this.tell('create', created);
    connection.created = created;
    return this;
  }

  tell<Name extends NotificationName>(call: Name, fields: CallFields<Name>): void {
    this.#open().notices += formatCall({ call, ...fields });
  }

  /** Sends a call and waits for the answer. @throws PluginError, after ending the process */
  ask<Name extends RequestName>(call: Name, fields: CallFields<Name>): ProgramAnswer<Name> {
    const connection = this.#open();
    const id = connection.questions++;
    connection.sent = connection.notices + formatCall({ call, id, ...fields });
    connection.notices = '';
    const limit = id === 0 ? this.#limits.start : this.#limits.call;
    const reply = connection.pipe.exchange(connection.sent, isDebugged() ? timeLimit(Infinity) : limit);
    if (reply.kind !== 'line') throw this.failure(reply);
    const answer = this.#parse(call, id, reply.text);
    // The answer to `describe` is not compared, since the order of its defaults may vary. Their values show in
    // `create`.
    if (!this.#log.agrees(id, connection.sent, id === 0 ? null : answer))
      throw this.failure({ kind: 'unsteady', line: reply.text });
    const errors = connection.pipe.takeErrors();
    if (errors !== '') {
      connection.errors = (connection.errors + errors).slice(-KEPT_ERROR_CHARS);
      // biome-ignore lint/suspicious/noConsole: it goes where the output of a module goes
      console.error(errors.trimEnd());
    }
    return answer;
  }

  /** Ends the process after a protocol violation in its last call, and returns the error to throw. */
  failure(fault: ProtocolViolation): PluginError {
    const { pipe, sent, errors: earlier } = this.#open();
    this.#connection = undefined;
    const errors = pipe.takeErrors() || earlier;
    const failure = new PluginError(
      this.family,
      this.name,
      describeProtocolViolation(fault, { sent, errors, ending: pipe.close(0) }),
    );
    if (fault.kind === 'late' || fault.kind === 'unsteady') this.#permanentFailure = failure;
    return failure;
  }

  stop(): void {
    this.#connection?.pipe.close(GRACE_MS);
    this.#connection = undefined;
    this.#permanentFailure = undefined;
  }

  #open(): Connection {
    if (this.#permanentFailure !== undefined) throw this.#permanentFailure;
    this.#connection ??= { pipe: new Pipe(this.#file), notices: '', questions: 0, instances: 0, sent: '', errors: '' };
    return this.#connection;
  }

  #parse<Name extends RequestName>(call: Name, id: number, line: string): ProgramAnswer<Name> {
    const json = tryParseJson(line);
    if (!isObject(json)) throw this.failure({ kind: 'rubbish', line });
    if (json['id'] !== id) throw this.failure({ kind: 'stray', line, id });
    const { data, error } = ANSWER_SCHEMAS[call].safeParse(json);
    if (error === undefined) return data as ProgramAnswer<Name>;
    // The answer is parsed again with `reportInput` only after a failure, since that option slows parsing down.
    const problems = readableIssues(ANSWER_SCHEMAS[call].safeParse(json, { reportInput: true }).error ?? error).slice(
      0,
      2,
    );
    throw this.failure({ kind: 'invalid', problem: problems.map(({ line }) => line).join('; ') });
  }
}

/** Serializes a call as one line of JSON. */
function formatCall(call: object): string {
  return `${JSON.stringify(call)}\n`;
}

function tryParseJson(line: string): unknown {
  try {
    return JSON.parse(line);
  } catch {
    return undefined;
  }
}
