import type { Runtime, Session } from 'node:inspector';
import type { FieldEntry } from './private-fields.ts';

/** A copy of the variables around a function, as V8 hands it out. */
interface Scope {
  readonly description: string;
  readonly object: object;
}

/** The inspector knows values only by ids, so they pass through this global variable in both directions. */
const TRAY = 'evenkeelTray';

/** The scopes of a function, from the inside out. A built-in or bound function has none. */
export function scopesOf(session: Session, code: object): Scope[] {
  try {
    Reflect.set(globalThis, TRAY, code);
    const { objectId } = ask<Runtime.EvaluateReturnType>(session, 'evaluate', {
      expression: TRAY,
      objectGroup: TRAY,
    }).result;
    const found = ask<Runtime.GetPropertiesReturnType>(session, 'getProperties', { objectId, ownProperties: true });
    const scopes = found.internalProperties?.find(({ name }) => name === '[[Scopes]]')?.value;
    if (scopes === undefined) return [];
    const functionDeclaration = `function () { ${TRAY} = this; }`;
    ask(session, 'callFunctionOn', { objectId: scopes.objectId, functionDeclaration });
    return Array.from(Reflect.get(globalThis, TRAY));
  } finally {
    Reflect.deleteProperty(globalThis, TRAY);
    ask(session, 'releaseObjectGroup', { objectGroup: TRAY });
  }
}

export function variablesOf({ object }: Scope): FieldEntry[] {
  return Object.keys(object).map((name) => {
    try {
      return [name, Reflect.get(object, name)];
    } catch (error) {
      // Later versions of V8 throw for a variable whose declaration has not been reached.
      if (error instanceof ReferenceError) return [name, undefined];
      throw error;
    }
  });
}

function ask<Reply>(session: Session, method: string, parameters: object): Reply {
  let answer: unknown;
  // A session with its own thread answers at once.
  session.post(`Runtime.${method}`, parameters, (error, reply) => {
    answer = error ?? reply;
  });
  if (answer instanceof Error) throw answer;
  return answer as Reply;
}
