import { naming } from '../../input/notices.ts';
import type { NoticeHandler } from './failure.ts';
import { isUpEvent, toLowerCaseWords } from './state-changes.ts';

/** The fields in which a row of an outage table describes the problem. */
export interface AlertFields {
  readonly cause: string;
  readonly severity: string;
  readonly state: string;
}

const anyOf = (...lists: readonly string[]) => new RegExp(`\\b(?:${lists.join('|')})`);

/** Words that mean that a machine, its disk or its daemon has stopped serving. */
const OUTAGE = anyOf(
  'down\\b|offline|unreachable|unavailable|unresponsive|dead\\b|outage|crash|panic|reboot|power(?:ed)? (?:off|loss)',
  'not (?:reachable|available|responding|ready|running)|no (?:response|heartbeat)|loss\\W+100 ?%|100 ?% packet loss',
  '(?:disk|drive|ssd|hdd|nvme|osd|node|host|server) (?:\\S+ )?(?:has )?(?:fail(?:ed|ure)\\b(?! predict)|lost|missing)',
  '^ping$|shut ?(?:off|down)|maintenance|(?<!be )replaced|upgraded?\\b(?! available)',
);
/** Words that mean that a threshold was crossed or a redundant part failed, while the machine keeps serving. */
const CONDITION = anyOf(
  '(?:high|low|slow|full|nearfull|fan|psu|smart|ntp|swap|cpu|load|memory|space|inodes?|lag|skew|drift)\\b',
  'warn|usage|utili[sz]|temperature|latency|pressure|filling|threshold|predict|certificate|expir|clock|saturat',
  'power supply|battery|backup|out of sync|has changed|too many|response time',
);
const MILD = /^(?:warn(?:ing)?|info(?:rmation(?:al)?)?|notice|not classified|debug)$/i;
/**
 * Alert states and severities that mark a file as a monitor's export. The difference matters: in a list of tickets,
 * `fan` is the cause of an outage, not a warning.
 */
const ALERT_STATE = /^(?:problem|firing|alerting|warning|critical)$/i;
/** Words that indicate a threshold alert in any kind of file. */
const THRESHOLD =
  /\b(?:warning|usage|utili[sz]ation|threshold|high|low|pressure|filling|almost|expires|too)\b|[<>]=? ?\d/;

/**
 * Drops a monitor's alerts that are not outages, such as a fan warning. Ambiguous alerts are kept as outages and listed
 * in a notice.
 *
 * @param namesAlerts - True if a column has a title such as `alertname`.
 */
export function withoutNonOutageAlerts<Line>(
  lines: readonly Line[],
  reportOf: (line: Line) => AlertFields,
  namesAlerts: boolean,
  warn: NoticeHandler,
): readonly Line[] {
  const reports = lines.map(reportOf);
  const hasAlertStates = reports.some(
    (report) =>
      ALERT_STATE.test(report.state) ||
      (namesAlerts && ALERT_STATE.test(report.severity)) ||
      (MILD.test(report.severity) && !isOutage(report)),
  );
  const isOfMonitor = hasAlertStates || namesAlerts;
  const kinds = reports.map((report) => {
    if (isOutage(report)) return 'outage';
    const { cause, severity, state } = report;
    const words = toLowerCaseWords(cause);
    const isMild = MILD.test(severity) || MILD.test(state);
    if (!isOfMonitor && THRESHOLD.test(words)) return severity === '' ? 'unsure' : 'alert';
    if (!isOfMonitor) return 'outage';
    if (THRESHOLD.test(words) || (hasAlertStates && CONDITION.test(words))) return 'alert';
    // A cause of several words may be a warning, while a single word such as `fan` names the part that failed.
    if (CONDITION.test(words) && words.includes(' ')) return 'unsure';
    // A mild severity marks an alert, unless the row ends an outage: such rows often have the severity `info`.
    if (isMild && (!isUpEvent(state) || cause !== '') && !isUpEvent(cause)) return 'alert';
    return cause === '' || isUpEvent(cause) || !hasAlertStates ? 'outage' : 'unsure';
  });
  const causes = (kind: string) =>
    reports.flatMap(({ cause, severity, state }, at) => (kinds[at] === kind ? cause || severity || state : []));
  warn([...naming('alerts-left-out', causes('alert'), {}), ...naming('alerts-as-outages', causes('unsure'), {})]);
  return lines.filter((_, at) => kinds[at] !== 'alert');
}

/**
 * Whether a row describes an outage. A link or port that is down does not count, since the machine may have a second.
 */
function isOutage({ cause, state }: AlertFields): boolean {
  return (
    OUTAGE.test(toLowerCaseWords(cause).replace(/\b(?:link|port|interface)\b.*\bdown/, '')) || /^down$/i.test(state)
  );
}
