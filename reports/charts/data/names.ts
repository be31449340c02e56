import { byName } from '../../../sim/names.ts';

/** Orders names as people count: `data-2` before `data-10`. */
export function naturalOrder(a: string, b: string): number {
  return byName(padNumbers(a), padNumbers(b));
}

function padNumbers(name: string): string {
  return name.replace(/\d+/g, (digits) => digits.padStart(8, '0'));
}

/** A zone as a reader would call it: `a` becomes `zone a`. */
export function zoneName(zone: string): string {
  return /^zone/i.test(zone) || zone.length > 3 ? zone : `zone ${zone}`;
}
