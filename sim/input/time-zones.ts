import { type Notice, notice } from '../notices/notice.ts';
import { InputError } from './input-error.ts';

/** Matches a UTC offset in a column title, such as `UTC`, `GMT+2` or `(-05:30)`. */
const OFFSET = /(?:\b(?:UTC|GMT) ?|[([])([+−-]) ?(\d\d?)(?::?(\d\d))?|\b(?:UTC|GMT)\b/i;
/** Matches a zone name such as `CET`, `Europe/Berlin` or `local time`. Its offset may vary by season or by country. */
const NAME =
  /(?<=[([].*)\b(?:[A-Z]{1,3}T|MES?Z|MSK|[A-Z][a-z]{3,}\/[\w/]+|[Ll]ocal|Eastern|Central|Mountain|Pacific)\b/;
const WITH_OFFSET = /:\d\d(?:[.,]\d+)?(?: ?[ap]\.?m\.?)?\s*(?:Z|UTC|GMT|[+-]\d\d(?::?\d\d)?)$/i;
const WITHOUT_OFFSET = /\d:\d\d(?:[.,]\d+)?(?: ?[ap]\.?m\.?)?$/i;
const NOT_UTC = /[+-](?!00(?::?00)?$)[\d:]+$/;

/** The time zone that a column's title names: an offset as ISO 8601 writes it, or else its name. */
export function zoneIn(title = ''): string | undefined {
  const [found, sign = '+', hours = '0', minutes = '00'] = OFFSET.exec(title) ?? [];
  if (found === undefined) return NAME.exec(title)?.[0];
  return `${sign === '+' ? '+' : '-'}${hours.padStart(2, '0')}:${minutes}`;
}

/** Appends the column's UTC offset to a time that has no offset of its own. */
export function inZone(time: string, zone: string | undefined): string {
  return zone !== undefined && isOffset(zone) && lacksOffset(time) ? `${time} ${zone}` : time;
}

/**
 * Warns if these times, which have passed through {@link inZone}, may be in different time zones.
 *
 * @throws InputError if times of a named zone are mixed with others, since the name does not give the offset.
 */
export function zoneNotices(times: readonly string[], zones: readonly (string | undefined)[]): Notice[] {
  const bare = times.find(lacksOffset);
  if (bare === undefined) return [];
  const explicit = times.filter((time) => WITH_OFFSET.test(time));
  const [name, other] = new Set(zones.filter((zone) => zone !== undefined && !isOffset(zone)));
  if (name === undefined) {
    const shifted = explicit.find((time) => NOT_UTC.test(time));
    return shifted ? [notice('times-as-utc', 'decisive', { bare, shifted })] : [];
  }
  if (other !== undefined || explicit.length > 0)
    throw new InputError(
      `has times in the zone '${name}' beside others; accepted: one zone, or an offset in each title: Start (UTC+2)`,
    );
  return [notice('summer-time', 'detail', { zone: name })];
}

function isOffset(zone: string): boolean {
  return /^[+-]/.test(zone);
}

function lacksOffset(time: string): boolean {
  return WITHOUT_OFFSET.test(time) && !WITH_OFFSET.test(time);
}
