import type { RunRecord } from '../../../sim/record/schema.ts';
import { defineFindings, nameTrial, type Trial } from '../../answer/findings.ts';
import { formatBytes, formatMs, formatNames } from '../../answer/format.ts';
import { cellOf, meanOfFigure } from '../statistics/scorecard.ts';
import { type Compared, type Topic, trialOf } from './topic.ts';

/** A spell of reduced redundancy belongs to a crash if it begins this close to it. */
const MAX_LAG_MS = 1_000;

/** The repair after a loss of data nodes, under one variant. Time and bytes are means over the seeds. */
interface Repair {
  readonly variant: string;
  /** The lost nodes; empty if they differ by seed. */
  readonly nodes: readonly string[];
  readonly ms: number;
  readonly bytes: number;
}

const finding = defineFindings({
  repair: {
    label: 'moves',
    word: ({ nodes, ms, bytes, trial }: Repair & { trial: Trial }) => {
      const loss = `the loss of ${nodes.length === 0 ? 'nodes' : formatNames(nodes, 4)}`;
      return [`repair copies ${formatBytes(bytes)}, and is done ${formatMs(ms)} after ${loss}`, nameTrial(trial)];
    },
  },
});

/** One line on the repair of nodes that were lost for good, unless the comparison is about that repair anyway. */
export function summariseRepair(compared: Compared): Topic | undefined {
  const facts = findRepair(compared);
  if (facts === undefined) return undefined;
  const trial = trialOf(compared.card, facts.variant);
  return { kind: 'repair', findings: [finding('repair', { ...facts, trial })], facts };
}

function findRepair({ records, card, decision }: Compared): Repair | undefined {
  const { best, figure } = decision;
  const [variant = card.baseline] = best;
  const row = card.rows.find((each) => each.figure === 'timeToFullRedundancyMs');
  const time = row && cellOf(row, variant);
  const runs = records.filter((record) => record.variant.name === variant);
  if (figure === row?.figure || !time?.mean || time.atLeast) return undefined;
  const lost = runs.map(lostNodes);
  // With other moves, or several losses, the figures would not be those of one repair.
  const isOneRepair = runs.every(
    ({ longRun, ledger }) => longRun === undefined && ledger.flows.every(({ cause }) => cause === 'repair'),
  );
  const bytes = meanOfFigure(card, 'bytesMoved', variant);
  if (!isOneRepair || !bytes || lost.some(({ length }) => length === 0)) return undefined;
  return { variant, nodes: new Set(lost.map(String)).size === 1 ? (lost[0] ?? []) : [], ms: time.mean, bytes };
}

/** The data nodes of a run's only lasting crash, if the time to repair is that of this crash. */
function lostNodes({ faults, nodes, durability }: RunRecord): string[] {
  const [crash, ...others] = faults.filter(({ kind, endMs }) => kind === 'crash' && endMs === null);
  if (crash === undefined || others.length > 0) return [];
  const lengthOf = ({ startMs, endMs }: (typeof durability.spans)[number]) => (endMs ?? Number.MAX_VALUE) - startMs;
  const [longest] = durability.spans.toSorted((a, b) => lengthOf(b) - lengthOf(a));
  if (longest === undefined || Math.abs(longest.startMs - crash.startMs) > MAX_LAG_MS) return [];
  return nodes.flatMap(({ id, name = id, role }) => (role === 'data' && crash.targets.includes(id) ? name : []));
}
