import { formatList, shorten } from '../../../../reports/answer/format.ts';
import { UserError } from '../../../base/errors.ts';
import type { FaultTarget, PlaygroundConfig } from './config.ts';
import { actionsFor, type FaultAction } from './fault-actions.ts';
import { isMachineLoss } from './repair.ts';

/**
 * The playground's address holds the form as the reader has filled it, in the form's own names and units:
 * `side=random&side=mine&seed=7&slow=data-8&factor=10&at=6.5`. A fault's numbers follow its verb.
 */

export const RUN_FIELDS = ['load', 'duration', 'replace', 'seed'] as const;
const FAULT_FIELDS = ['factor', 'at', 'for'] as const;

export interface FilledFault {
  readonly action: FaultAction;
  readonly target: FaultTarget;
  readonly numbers: { [field in (typeof FAULT_FIELDS)[number]]?: number };
}

/** What the reader has changed in the form. Whatever is absent is as the page opens. */
export interface FilledForm {
  readonly sides: readonly string[];
  readonly numbers: { [field in (typeof RUN_FIELDS)[number]]?: number };
  readonly faults: readonly FilledFault[];
}

export const UNCHANGED_FORM: FilledForm = { sides: [], numbers: {}, faults: [] };

export function addressOf({ sides, numbers, faults }: FilledForm): string {
  const parts = [
    ...sides.map((side) => ['side', side]),
    ...Object.entries(numbers),
    ...faults.flatMap((fault) => [[wordOf(fault.action), fault.target.id], ...Object.entries(fault.numbers)]),
  ];
  return new URLSearchParams(parts.map(([name, value]): [string, string] => [String(name), String(value)])).toString();
}

/**
 * Reads what {@link addressOf} wrote. The form itself checks the range of each number.
 *
 * @throws UserError if the address is damaged, or names something that this page does not have
 */
export function formInAddress(fragment: string, config: Pick<PlaygroundConfig, 'choices' | 'targets'>): FilledForm {
  const sides: string[] = [];
  const numbers: FilledForm['numbers'] = {};
  const faults: FilledFault[] = [];
  for (const [name, value] of new URLSearchParams(fragment.replace(/^#/, ''))) {
    const ofRun = RUN_FIELDS.find((field) => field === name);
    const last = faults.at(-1);
    const ofFault = last && fieldsOf(last.action).find((field) => field === name);
    if (name === 'side' && sides.length < 2) sides.push(checkedSide(value, config));
    else if (ofRun) numbers[ofRun] = numberIn(name, value);
    else if (ofFault) last.numbers[ofFault] = numberIn(name, value);
    // The script that all pages share reads the theme.
    else if (name !== 'theme') faults.push(faultOf(name, value, config));
  }
  for (const { action, target, numbers: given } of faults) {
    const missing = fieldsOf(action).filter((field) => field !== 'for' && given[field] === undefined);
    if (missing.length > 0) throw new UserError(`its fault on ${target.name} lacks ${formatList(missing.map(quoted))}`);
  }
  return { sides, numbers, faults };
}

/** The numbers that a fault has. Only `for` may be left empty. */
export function fieldsOf(action: FaultAction) {
  return FAULT_FIELDS.filter((field) => ({ factor: action.hasFactor, at: true, for: !isMachineLoss(action) })[field]);
}

function wordOf({ verb }: FaultAction): string {
  return verb.toLowerCase();
}

function checkedSide(side: string, { choices }: Pick<PlaygroundConfig, 'choices'>): string {
  if (choices.some(({ name }) => name === side)) return side;
  throw new UserError(`this page has no variant or algorithm ${quoted(side)}`);
}

function faultOf(word: string, id: string, { targets }: Pick<PlaygroundConfig, 'targets'>): FilledFault {
  const target = targets.find((each) => each.id === id);
  const action = actionsFor(target ?? { role: 'data' }).find((each) => wordOf(each) === word);
  if (action === undefined) throw new UserError(`${quoted(id === '' ? word : `${word}=${id}`)} is no edit`);
  if (target === undefined) throw new UserError(`this cluster has no node, host, rack or zone ${quoted(id)}`);
  return { action, target, numbers: {} };
}

function numberIn(name: string, text: string): number {
  if (text.trim() !== '' && Number.isFinite(Number(text))) return Number(text);
  throw new UserError(`${quoted(name)} is ${quoted(text)}, which is no number`);
}

function quoted(text: string): string {
  return `“${shorten(text)}”`;
}
