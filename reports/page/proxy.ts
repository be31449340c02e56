import { definitionOf, type RunRecord } from '../../sim/record/schema.ts';
import type { Scorecard } from '../compare/statistics/scorecard.ts';

/** The figures that also make sense for a proxy and its backends. */
const PROXY_FIGURES = [
  'worstP99Ms',
  'availability',
  'goodputPerS',
  'failed',
  'peakToMean',
  'busyPeakToMean',
  'attemptsPerRequest',
];

/**
 * Removes the store's internals, such as moves and replicas, from a record in which data nodes only stand in for a
 * proxy's backends.
 */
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
    faults: record.faults.map((fault) => ({ ...fault, kind: fault.kind === 'slow-disk' ? 'slowdown' : fault.kind })),
    // A replay maps rare URLs to shared keys, so its per-key counts would not match the log.
    heat: undefined,
    resources: undefined,
    hotspots: record.hotspots.filter(({ subject }) => subject === 'node'),
    uneven: record.uneven?.map((spot) => ({ ...spot, busy: spot.busy && { ...spot.busy, resource: undefined } })),
    durability: { ...durability, underReplicated: [], unavailable: [], lost: [], spans: [] },
    ledger: { ...ledger, entries: [], omitted: 0, movedBytes: {}, flows: [] },
    moveSteps: [],
    holdings: undefined,
    requests: undefined,
    epochs: [],
    decisions: { entries: [], omitted: 0 },
  };
}

/** Reduces a scorecard to the figures of a proxy. Violated checks are kept, because they cast doubt on the replay. */
export function asProxyScorecard(scorecard: Scorecard): Scorecard {
  return {
    ...scorecard,
    rows: scorecard.rows.filter(
      ({ figure, headline }) =>
        headline !== null || definitionOf(figure).op === 'get' || PROXY_FIGURES.includes(figure),
    ),
    checks: scorecard.checks.filter(({ violatedSeeds }) => violatedSeeds.length > 0),
  };
}
