/** Distinguishes requests from the banners, notices and errors that servers and containers print into the same log. */

/** Error lines may quote a request, so they are recognised by their log level. */
const LEVEL =
  /^[^"]*\[(?:\w+:)?(?:trace\d?|debug|info|notice|warn(?:ing)?|error|crit(?:ical)?|alert|emerg)\]|^[IWEF]\d{4} /i;
/** HAProxy's line for a connection that failed before its first request. */
const NO_REQUEST = /^\S+ \[[^\]]+\] \S+\/\S+: /;
const METHOD = /\b(?:GET|HEAD|PUT|POST|DELETE)\b|(?:Get|Head|Put|Delete)Object/;
/** What is left of a damaged request: a client's address, its time, its last fields, or half of a JSON object. */
const REQUEST_FRAGMENTS = [
  /^\d+\.\d+\.\d/,
  /\[\d\d\/\w{3}\/|^\[\d{4}-\d\d-\d\dT|^\d{4}-\d\d-\d\d\t/,
  /HTTP\/\d|^\s*"/,
  /^\{.*[^}]$|^[^{]*"\w+":[^{]*\}$/,
];

/** True if a line that does not fit its log's format is a message, and not a damaged request. */
export function isMessage(line: string): boolean {
  return (
    LEVEL.test(line) ||
    NO_REQUEST.test(line) ||
    !(METHOD.test(line) || REQUEST_FRAGMENTS.some((part) => part.test(line)))
  );
}
