import { resolve } from 'node:path';
import { sumSimple } from 'simple-statistics';
import { withoutControlCharacters } from '../../base/control-characters.ts';
import { UserError } from '../../base/errors.ts';
import { exp, ln } from '../../base/math.ts';
import { didYouMean } from '../../base/names.ts';
import { atLine, InputError, inField } from '../../input/input-error.ts';
import { numbersLike } from '../../input/numbers.ts';
import { readText } from '../../input/read-text.ts';
import { tableOf } from '../../input/table.ts';

/** A Weibull survival curve of drives. */
export interface Survival {
  readonly source: string;
  /** The Weibull shape. Above 1, old drives fail more often than new ones. */
  readonly shape: number;
  /** The cumulative hazard (−ln survival) at five years, and at the ends of its 95 % interval. */
  readonly hazard: { readonly middle: number; readonly low: number; readonly high: number };
}

/** The curve that `readSurvival` fits to `results/survival.csv` of github.com/zachmayer/backblaze_analysis. */
export const BACKBLAZE_SURVIVAL: Survival = {
  source: 'Backblaze’s drives to 2024',
  shape: 1.248,
  hazard: { middle: 0.0891, low: 0.0829, high: 0.0964 },
};

const TABLE_YEARS = 5;
/**
 * For a drive model with fewer failures, the age at 97 % survival reflects sampling error more than the curve's shape.
 */
const MIN_FAILURES_FOR_SHAPE = 100;

const COLUMNS = ['model', 'drive_days', 'failed', 'years_97pct', 'surv_5yr_lower', 'surv_5yr', 'surv_5yr_upper'];

/** The mean failure rate of a drive in the year that begins at this age. */
export function afrAtAge({ shape, hazard }: Survival, years: number, bound?: 'low' | 'high'): number {
  const share = (age: number) => exp(shape * ln(age / TABLE_YEARS));
  return hazard[bound ?? 'middle'] * (share(years + 1) - share(years));
}

/**
 * Reads a table of drive models, and fits a survival curve to it.
 *
 * @throws UserError if the file is not a survival table, or lacks the model.
 */
export async function readSurvival(root: string, file: string, model?: string): Promise<Survival> {
  try {
    return fitSurvival(await readText(resolve(root, file)), model);
  } catch (error) {
    throw error instanceof InputError ? new UserError(`--survival: ${error.about(file)}`) : error;
  }
}

/** Fits the survival curve of one drive model, or of all models weighted by their drive-days. */
export function fitSurvival(text: string, model?: string): Survival {
  const all = parseDriveModels(text);
  const shape = fitWeibullShape(all);
  const chosen = model === undefined ? all.filter(hasSurvivalCurve) : [findDriveModel(all, model)];
  const days = sumSimple(chosen.map((drive) => drive.days));
  const hazardAt = (end: 'lower' | 'survival' | 'upper') =>
    sumSimple(chosen.map((drive) => -ln(drive[end]) * drive.days)) / days;
  return {
    source: chosen.length > 1 ? `${chosen.length} drive models` : `${chosen[0]?.name}`,
    shape,
    hazard: { middle: hazardAt('survival'), low: hazardAt('upper'), high: hazardAt('lower') },
  };
}

type Drive = ReturnType<typeof parseDriveModels>[number];

function parseDriveModels(text: string) {
  const table = tableOf(text, Object.fromEntries(COLUMNS.map((name) => [name, [name]])));
  const missing = COLUMNS.find((name) => table?.columns[name] === undefined);
  if (table === undefined || missing !== undefined)
    throw new InputError(`has no column ${missing}; accepted: ${COLUMNS.join(', ')}`);
  const parse = numbersLike(
    COLUMNS.slice(1).flatMap((name) => table.samples(name)),
    table.separator,
  );
  return table.rows.map(({ line, cell }) =>
    atLine(line, () => {
      const number = (name: string) => {
        // R writes an unknown value as NA, or as nothing.
        const value = /^(NA)?$/.test(cell(name)) ? 0 : inField(name, () => parse(cell(name)));
        if (Number.isFinite(value) && value >= 0) return value;
        throw new InputError(`${name}: found '${cell(name)}'; accepted: a number from 0`);
      };
      const lower = number('surv_5yr_lower');
      const survival = number('surv_5yr');
      const upper = number('surv_5yr_upper');
      if (lower > 0 && (lower > survival || survival > upper || upper > 1))
        throw new InputError(
          `found a survival of ${survival} (${lower} to ${upper}); accepted: shares from 0 to 1, the lower first`,
        );
      const name = withoutControlCharacters(cell('model')).toLowerCase().replace(/\s+/g, ' ');
      return {
        name,
        days: number('drive_days'),
        failed: number('failed'),
        years97: number('years_97pct'),
        lower,
        survival,
        upper,
      };
    }),
  );
}

function hasSurvivalCurve({ days, failed, lower, upper }: Drive): boolean {
  return days > 0 && failed > 0 && lower > 0 && upper < 1;
}

function findDriveModel(all: readonly Drive[], model: string): Drive {
  const wanted = model.trim().toLowerCase();
  const drive = all.find(({ name }) => ` ${name}`.endsWith(` ${wanted}`));
  if (drive !== undefined && hasSurvivalCurve(drive)) return drive;
  const names = all.filter(hasSurvivalCurve).map(({ name }) => name);
  const hint = drive ? ', which has too few failures or survivors for a curve' : didYouMean(wanted, names);
  throw new UserError(`--model: found '${model}'${hint}; accepted: a model of the table, such as '${names[0]}'`);
}

/**
 * The table comes from a Cox model, so all its curves have one shape: the slope of log hazard over log age.
 * `years_97pct` is where the lower end of a model's interval falls to 97 %, so it is paired with the lower end at five
 * years. Ages below a year are left out: only whole years are asked for, and on a log scale the first weeks would
 * outweigh them.
 */
function fitWeibullShape(all: readonly Drive[]): number {
  const points = all
    .filter((drive) => hasSurvivalCurve(drive) && drive.failed >= MIN_FAILURES_FOR_SHAPE && drive.years97 >= 1)
    .map(({ years97, lower }) => ({
      x: ln(years97 / TABLE_YEARS),
      y: ln(ln(0.97) / ln(lower)),
    }));
  const shape = sumSimple(points.map(({ x, y }) => x * y)) / sumSimple(points.map(({ x }) => x * x));
  if (shape > 0) return shape;
  throw new InputError(
    `gives no falling curve; accepted: at least one model with ${MIN_FAILURES_FOR_SHAPE} ` +
      'failures and a years_97pct of 1 or more',
  );
}
