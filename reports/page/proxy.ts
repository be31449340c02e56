import type { RunRecord } from '../../sim/record/schema.ts';
import type { Scorecard } from '../compare/statistics/scorecard.ts';

/** The figures that a proxy has, too. */
const PROXY_FIGURES = /^(getP\d+Ms|worstP99Ms|availability|goodputPerS|failed|(busyP|p)eakToMean|attemptsPerRequest)$/;
/** The faults that play what a log shows. */
const PROXY_FAULT_NAMES: Readonly<Record<string, string>> = {
  'slow-disk': 'slow',
  'fast-errors': 'failing',
  disable: 'left out',
};

/** A record without the inner life of the store, which only stands in for a proxy's backends. */
export function asProxyRecord(record: RunRecord): RunRecord {
  const { variant, durability, ledger } = record;
  return {
    ...record,
    variant: {
      ...variant,
      timeouts: variant.timeouts.filter(({ op }) => op === 'get').map((each) => ({ ...each, what: 'one backend' })),
    },
    nodes: record.nodes
      .filter(({ role }) => role === 'data')
      .map((node) => ({ ...node, series: { ...node.series, storedBytes: [] } })),
    faults: record.faults.map((fault) => ({ ...fault, kind: PROXY_FAULT_NAMES[fault.kind] ?? fault.kind })),
    // Rare URLs share keys in a replay, so the counts of keys are not the log's.
    heat: undefined,
    hotspots: record.hotspots.filter(({ subject }) => subject === 'node'),
    durability: { ...durability, underReplicated: [], unavailable: [], spans: [] },
    ledger: { ...ledger, entries: [], omitted: 0, movedBytes: {}, flows: [] },
    requests: undefined,
    epochs: [],
    decisions: { entries: [], omitted: 0 },
    notices: record.notices?.filter(({ kind }) => kind !== 'bulk-fill'),
  };
}

/** A violated check stays: it would put the replay in doubt. */
export function asProxyCard(card: Scorecard): Scorecard {
  return {
    ...card,
    rows: card.rows.filter(({ figure, headline }) => headline !== null || PROXY_FIGURES.test(figure)),
    checks: card.checks.filter(({ violatedSeeds }) => violatedSeeds.length > 0),
  };
}
