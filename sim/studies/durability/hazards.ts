import type { FailureLevel, Hazard } from './model.ts';

/** Backblaze's drive statistics up to 2024, summed over the 81 models in github.com/zachmayer/backblaze_analysis. */
const BACKBLAZE = { failures: 21_512, driveDays: 464_594_613 };

export const DEFAULT_AFR = (365.25 * BACKBLAZE.failures) / BACKBLAZE.driveDays;
export const DRIVE_SOURCE = 'Backblaze’s drive statistics to 2024: 21,512 failures in 465 million drive-days';

/** An outage of a whole domain, which destroys a share of its hosts. */
export interface DomainOutage {
  readonly scope: FailureLevel;
  readonly perYear: number;
  readonly share: number;
}

/** The default outages. The rack rate is 20 rack failures a year among 1,800 servers at 40 a rack, or 0.44 per rack. */
export const PUBLISHED_OUTAGES: readonly DomainOutage[] = [
  { scope: 'rack', perYear: 0.44, share: 0.01 },
  { scope: 'zone', perYear: 1, share: 0.01 },
];
export const OUTAGE_SOURCE =
  'The rates are those of rack and power distribution failures in a new Google cluster (J. Dean, 2008), the ' +
  'share is that of a power outage (A. Cidon et al., Copysets, 2013); combining them is an assumption';

/** The hazard that each node, or each host, fails independently of the others. */
export function independentFailures(name: string, unit: Hazard['unit'], perYear: number): Hazard {
  return { name, scope: unit, unit, severities: [{ perYear, share: 1 }] };
}

/** Turns each kind of outage into a hazard. Several outages of the same scope get numbered names. */
export function outageHazards(outages: readonly DomainOutage[]): readonly Hazard[] {
  return outages.map((outage) => {
    const { scope, perYear, share } = outage;
    const alike = outages.filter((other) => other.scope === scope);
    const number = alike.length > 1 ? ` ${alike.indexOf(outage) + 1}` : '';
    return {
      name: `${scope} outage${number}`,
      scope,
      unit: 'host',
      severities: [{ perYear, share }],
      assumedShare: share,
    };
  });
}
