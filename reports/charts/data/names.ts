import { byName } from '../../../sim/base/names.ts';

/** Compares names by the value of their numbers, so that `data-2` sorts before `data-10`. */
export function naturalOrder(a: string, b: string): number {
  return byName(padNumbers(a), padNumbers(b));
}

function padNumbers(name: string): string {
  return name.replace(/\d+/g, (digits) => digits.padStart(8, '0'));
}

/** The display name of a zone: `a` becomes `zone a`. */
export function zoneName(zone: string): string {
  return /^zone/i.test(zone) || zone.length > 3 ? zone : `zone ${zone}`;
}

/** The label that says whether a chart bins requests by send time or, as older records do, by response time. */
export function sendOrResponseTimeLabel(isBySending: boolean): string {
  return isBySending ? 'by the time of sending' : 'by the time of the answer';
}
