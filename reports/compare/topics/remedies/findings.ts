import {
  type FigureChange,
  type Remedy,
  type RemedyRejection,
  type RunRecord,
  SLOW_REQUEST_COUNT_FIGURES,
  type TriedChange,
} from '../../../../sim/record/schema.ts';
import { defineFindings, type TrialLabel } from '../../../answer/findings.ts';
import {
  allWithNoun,
  countWithNoun,
  formatList,
  formatNumber,
  formatPercent,
  formatValue,
  labelInSentence,
  shorten,
} from '../../../answer/format.ts';
import { markCommand, markVariant, replaceCommands } from '../../../answer/lines.ts';
import { ROLE_NOUNS } from '../../../answer/messages/resources.ts';
import type { UnevenStart } from './room.ts';

/** The labels and units of figures, by name. */
type Terms = RunRecord['figures'];

/** The labels and units of the cost figures that the search for remedies counts itself, since records lack them. */
const COUNTED: Terms = Object.fromEntries(
  [
    { figure: 'slowRequests', label: 'Slow requests' },
    ...SLOW_REQUEST_COUNT_FIGURES.map(({ figure, overMs }) => ({
      figure,
      label: `Requests over ${formatValue(overMs, 'ms')}`,
    })),
  ].map(({ figure, label }) => [figure, { label, unit: 'count', better: 'lower', value: null }]),
);
/** The answer's line lists at most this many of a remedy's costs; the page lists all. */
const MAX_PRICED_FIGURES = 2;

export const finding = defineFindings({
  'uneven-start': {
    label: 'remedy',
    format: ({ disk, fill, meanFill, trial }: UnevenStart & { trial: TrialLabel }) =>
      `${trial.seed === null ? '' : `on seed ${trial.seed}, `}the disk ${shorten(disk)} starts ` +
      `${formatPercent(fill)} full, against a mean of ${formatPercent(meanFill)}`,
  },
  unsearched: {
    label: 'remedy',
    format: ({ objectives }: { objectives: number }) =>
      `add ${markCommand('--remedies')} to search for a change that meets your objective${objectives > 1 ? 's' : ''}`,
  },
  found: {
    label: 'remedy',
    section: 'remedies',
    format: ({ changes, figures, options, trial, terms }: Remedy & { trial: TrialLabel; terms: Terms }) => {
      const subject = trial.variant === null ? '' : `for ${markVariant(trial.variant)} `;
      const effects = formatList(figures.map((change) => describeFigure(change, terms)));
      return `${subject}with ${formatList(changes)}, ${effects}: ${markCommand(options)}`;
    },
  },
  price: {
    label: 'price',
    section: 'remedies',
    format: ({ terms, ...remedy }: Remedy & { terms: Terms }) => describeRemedyCost(remedy, terms, MAX_PRICED_FIGURES),
  },
  narrow: {
    label: 'doubt',
    section: 'remedies',
    format: ({ seeds }: Remedy) =>
      `the remedy held on ${allWithNoun(seeds.length, 'seed')}, ` +
      'but so narrowly that another seed may miss the objective',
  },
  unplayed: {
    label: 'remedy',
    section: 'remedies',
    format: ({ failure }: { failure: string }) => `unknown, since no change could be played: ${failure.split('\n')[0]}`,
  },
  none: {
    label: 'remedy',
    section: 'remedies',
    format: (facts: {
      tried: number;
      unplayed: number;
      closest: TriedChange | null;
      trial: TrialLabel;
      terms: Terms;
      objectives: number;
    }) => {
      const { tried, unplayed, closest, trial, terms, objectives } = facts;
      if (tried + unplayed === 0)
        return [
          'no change fits this miss, since the search neither varies a swept setting nor grows an imported cluster',
          trial,
        ];
      const others = unplayed > 0 ? `; ${unplayed} more could not be played` : '';
      const none = `none of ${countWithNoun(tried, 'change')} met ${objectives > 1 ? 'them all' : 'it'}`;
      if (!closest?.rejection) return [`${none}, or came close${others}`, trial];
      const why = describeRejection(closest.rejection, terms);
      const fairly = ['misses', 'not-judged'].includes(closest.rejection.kind) ? '' : ' without other harm';
      // The advice on an objective that is not judged applies on top of the change.
      const options = closest.rejection.kind === 'not-judged' ? ` (${markCommand(closest.options)})` : '';
      const nearest = `the closest is ${formatList(closest.changes)}${options}, with which ${why}`;
      return [`${none}${fairly}${others}; ${nearest}`, trial];
    },
  },
});

export function describeRemedyCost({ price, overload }: Remedy, terms: Terms, maxFigures = Infinity): string {
  const traffic = `at ${overload?.factor} × the traffic`;
  const machines = (['data', 'gateway', 'metadata'] as const).filter((role) => price.machines[role] > 0);
  const parts = [
    ...(overload?.isWorse ? [`${traffic}, ${describeFigure({ figure: 'availability', ...overload }, terms)}`] : []),
    ...machines.map((role) =>
      role === 'data' && price.hosts
        ? `${countWithNoun(price.hosts, 'more host')} (${countWithNoun(price.machines.data, 'disk')})`
        : countWithNoun(price.machines[role], `more ${ROLE_NOUNS[role]}`),
    ),
    ...(price.upgrades ?? []).map(({ resource, factor }) =>
      resource === 'cpu'
        ? `${formatNumber(factor)} times as many cores`
        : `new ${resource}s, ${formatNumber(factor)} times as fast`,
    ),
    ...(price.cacheShare > 0 ? [`memory for ${formatPercent(price.cacheShare)} of the working set`] : []),
    ...price.figures.slice(0, maxFigures).map((change) => describeFigure(change, terms)),
  ];
  return parts.join('; ') || `nothing else gets worse${overload ? `, even ${traffic}` : ''}`;
}

export function describeRejection(rejection: RemedyRejection, terms: Terms): string {
  if (rejection.kind === 'fails') return `the trial cannot be played: ${rejection.failure}`;
  const onSeed = `on seed ${rejection.seed}`;
  switch (rejection.kind) {
    case 'misses':
      return `${labelOf(rejection, terms)} is ${formatChangeValue(rejection, 'after', terms)} ${onSeed}`;
    case 'loses-requests':
      return `${labelOf(rejection, terms)} is only ${formatChangeValue(rejection, 'after', terms)} ${onSeed}`;
    case 'not-judged':
      return (
        `${labelOf(rejection, terms)} is ${formatChangeValue(rejection, 'after', terms)} ${onSeed}, ` +
        `but not judged. ${replaceCommands(rejection.why, rejection.commands ?? [], markCommand)}`
      );
    case 'postpones':
      return `copying is put off until the traffic has ended ${onSeed}`;
    case 'unfit':
      return `the run ${rejection.why} ${onSeed}`;
    case 'violates':
      return `check ${rejection.check} is violated ${onSeed}`;
  }
}

export function formatChangeValue(change: FigureChange, side: 'before' | 'after', terms: Terms): string {
  return formatValue(change[side], terms[change.figure]?.unit ?? 'count', change.lowerBounds?.includes(side));
}

function describeFigure(change: FigureChange, terms: Terms): string {
  const label = labelOf(change, terms);
  const after = formatChangeValue(change, 'after', terms);
  if (change.before === null || change.after === null) return `${label} is ${after}`;
  if (change.after <= change.before && change.lowerBounds?.includes('after'))
    return `${label} is unfinished at ${after}, against ${formatChangeValue(change, 'before', terms)}`;
  const verb = change.after > change.before ? 'rises' : 'falls';
  return `${label} ${verb} from ${formatChangeValue(change, 'before', terms)} to ${after}`;
}

function labelOf({ figure }: FigureChange, terms: Terms): string {
  const { label = figure, unit } = terms[figure] ?? COUNTED[figure] ?? {};
  return unit === 'count' || figure === 'attemptsPerRequest'
    ? `the number of ${labelInSentence(label)}`
    : labelInSentence(label);
}
