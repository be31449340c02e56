import { mapValues } from '../../../base/collections.ts';
import { type Notice, notice } from '../../../notices/notice.ts';
import { type Figure, judgeObjective, judgeValue, type LongRunRecord, type RunRecord } from '../../../record/schema.ts';
import { loadsByPath } from '../../../traffic/schema.ts';
import { type SettingAssignment, settingText } from '../../scenario/file/set-path.ts';
import type { Trial } from '../../trial-input.ts';
import { haveQueuesSettled } from '../windows/growing-queues.ts';
import type { FoundOmission } from './omissions.ts';
import { holdsForMoment } from './ordinary-run.ts';
import { limitsOf } from './played-run.ts';

/** An omission that shows at more moments than these stays open, unless one of the first misses. */
const MAX_MOMENTS = 4;

interface Moment {
  readonly atMs: number;
  readonly settings: readonly SettingAssignment[];
  readonly record: RunRecord;
}

/**
 * Judges the objectives that a long run leaves open by ordinary runs of the moments that it left out. A miss there is
 * a miss. An objective is met only if every such moment meets it, and its queues have stopped growing.
 *
 * @param play - Plays the trial's variant with these settings.
 */
export async function withOpenMomentsPlayed(
  record: RunRecord,
  trial: Trial,
  omissions: readonly FoundOmission[],
  play: (settings: readonly SettingAssignment[]) => Promise<RunRecord>,
): Promise<RunRecord> {
  // A log or a profile cannot start at a moment.
  if (!loadsByPath(trial.variant.scenario.traffic).every(([, load]) => 'phases' in load)) return record;
  const known = new Map<string, RunRecord>();
  const momentOf = async (omission: FoundOmission, atMs: number): Promise<Moment> => {
    const settings = omission.settingsAt(atMs);
    const key = JSON.stringify(settings);
    const played = known.get(key) ?? (await play(settings));
    known.set(key, played);
    return { atMs, settings, record: played };
  };
  let judged = record;
  const sources = new Map<FoundOmission, Moment>();
  for (const [name, limits] of Object.entries(limitsOf(trial))) {
    const figure = record.figures[name];
    if (!figure?.notPlayed || !holdsForMoment(name) || judgeObjective(figure, limits) !== 'not-judged') continue;
    const verdictIn = ({ record: { figures } }: Moment) => judgeValue(figures[name], limits);
    const doubts = omissions.filter(({ turns }) => turns(name));
    const played: (Moment & { readonly omission: FoundOmission })[] = [];
    const isMissed = () => played.some((moment) => verdictIn(moment) === 'missed');
    for (const omission of doubts)
      for (const atMs of omission.timesMs?.slice(0, MAX_MOMENTS) ?? [])
        if (!isMissed()) played.push({ ...(await momentOf(omission, atMs)), omission });
    const isMet =
      doubts.every(
        ({ timesMs = [], staysOpen }) => !staysOpen && timesMs.length > 0 && timesMs.length <= MAX_MOMENTS,
      ) && played.every((moment) => verdictIn(moment) === 'met' && haveQueuesSettled(moment.record));
    if (!isMet && !isMissed()) continue;
    const badness = (value: number | null | undefined) => (limits.max === undefined ? -1 : 1) * (value ?? Number.NaN);
    const [worst] = played
      .filter((moment) => isMet || verdictIn(moment) === 'missed')
      .sort((a, b) => badness(b.record.figures[name]?.value) - badness(a.record.figures[name]?.value));
    if (worst === undefined) continue;
    const { value = null } = worst.record.figures[name] ?? {};
    const { notPlayed: _, ...decided } = figure;
    const isWorse = value !== null && (!isMet || badness(value) > badness(figure.value));
    judged = isWorse
      ? withValueAt(worst.atMs, name, { ...withoutBound(decided), value }, judged)
      : { ...judged, figures: { ...judged.figures, [name]: decided } };
    for (const moment of isMet ? played : [worst])
      sources.set(moment.omission, moment.omission === worst.omission ? worst : moment);
  }
  return sources.size === 0 ? record : { ...judged, notices: noticesAfter(judged, sources) };
}

function withoutBound({ atLeast: _, why: _why, ...figure }: Figure): Figure {
  return figure;
}

/** Puts a moment's value in place of the windows', wherever the record has that figure. */
function withValueAt(atMs: number, name: string, figure: Figure & { value: number }, record: RunRecord): RunRecord {
  const figures = { ...record.figures, [name]: figure };
  if (record.longRun === undefined) return { ...record, figures };
  const { windows = [], incidents = [] } = record.longRun;
  const raised = (latencies: Record<string, number>) =>
    mapValues(latencies, (ms, each) => (each === name ? figure.value : ms));
  // A record rounds its times.
  const window = windows.findLast((each) => each.latencies && each.atMs <= atMs + 1);
  const incident = incidents.findLast((each) => each.atMs <= atMs + 1 && atMs <= each.endMs);
  const longRun: LongRunRecord = {
    ...record.longRun,
    // No window gave that value, so none may be replayed to explain it.
    windows: windows.map((each) => ({
      ...each,
      ...(each === window && each.latencies && { latencies: raised(each.latencies) }),
      worstIn: each.worstIn.filter((other) => other !== name),
    })),
    incidents: incidents.map((each) => (each === incident ? { ...each, latencies: raised(each.latencies) } : each)),
  };
  return { ...record, figures, longRun };
}

/** The advice to play a moment becomes a detail, unless the omission still leaves another objective open. */
function noticesAfter({ notices = [], figures }: RunRecord, sources: ReadonlyMap<FoundOmission, Moment>): Notice[] {
  const open = Object.keys(figures).filter((name) => figures[name]?.notPlayed !== undefined);
  return notices.map((each) => {
    const [omission, moment] = [...sources].find(([{ facts }]) => facts === each.facts) ?? [];
    if (omission === undefined || moment === undefined) return each;
    const facts = { ...omission.facts, set: moment.settings.map(settingText), isPlayed: true as const };
    return notice('not-played', open.some((name) => omission.turns(name)) ? 'decisive' : 'detail', facts);
  });
}
