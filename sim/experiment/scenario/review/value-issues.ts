import { propertiesOf } from '../../../collections.ts';
import { isObject } from '../../../input/fields.ts';
import { firstToken } from '../../../names.ts';
import { isAtOrBelow } from '../file/override.ts';
import { pathAfterVariantApplied, type ScenarioWorkingCopy } from './draft.ts';
import type { ValueIssue } from './issue.ts';
import { isWithin, type Path, splitPath, USER_KEYED_PATHS } from './schema-nodes.ts';

/**
 * Parses an error message of the loader: the option that set the value, if any, then the path, then any unknown key.
 */
const PLACE = /^(?:(?:set \S+|--[\w-]+): )?([^\s:]*): (?:(?:unknown field |found ['"])([^'";,]+))?/;

/**
 * Settings whose validity depends on other settings. If the basis was set aside, an error in the dependent setting may
 * be spurious.
 */
const DEPENDENCIES: readonly (readonly [dependent: RegExp, basis: RegExp])[] = [
  [
    /^faults\.\d+\.(target|other)|^cluster\.(data$|data\.(count|overrides)|\w+\.racks|stored)/,
    /^cluster(\.(import|zones|racksPerZone|(data|gateways|metadata|clients)(\.(count|standby|overrides.*))?))?$/,
  ],
  [/^faults\.\d+\.(target|other)/, /^faults\.\d+\.count$/],
  [/^cluster\.(replication|writeQuorum|balancer\.options)/, /^cluster(\.(replication|code))?$/],
  [/^(slo|gate|answeredBy|predictions)\b|\.expect\./, /^(figures|checks(\.custom)?|traffic\.loads)$/],
  [/^(baseline|predictions)/, /^variants$/],
];

/** The messages in the loader's error, without the file's name. A message may go on over several lines. */
export function splitLoaderError(error: Error, file: string): string[] {
  return `\n${error.message}`.split(`\n${file}: `).flatMap((message) => message.trim() || []);
}

/** Finds the place in the draft that a line of the loader's error is about. */
export function valueIssueOf(message: string, draft: ScenarioWorkingCopy): ValueIssue {
  const names = Object.keys(propertiesOf(draft.at(['variants'])));
  const variant = names.find((name) => message.startsWith(`variants.${name}: `));
  const inner = variant === undefined ? undefined : readPlace(message.slice(`variants.${variant}: `.length), draft);
  const { setting = '', key } = inner ?? readPlace(message, draft) ?? {};
  const group =
    variant !== undefined && inner ? placeInVariant(draft, variant, setting) : splitPath(draft.value, setting);
  const holder = draft.at(group);
  const path = key !== undefined && isObject(holder) && Object.hasOwn(holder, key) ? [...group, key] : group;
  return { kind: 'refused', path, setting, message };
}

/**
 * Extracts the path and any unknown key from an error message. The name of a variant or a load is matched first, since
 * it may contain spaces and colons.
 */
function readPlace(
  message: string,
  draft: ScenarioWorkingCopy,
): { setting: string; key: string | undefined } | undefined {
  const entries = USER_KEYED_PATHS.filter((group) => message.startsWith(group)).flatMap((group) =>
    Object.keys(propertiesOf(draft.at(group.split('.')))).map((name) => `${group}.${name}`),
  );
  const entry = entries.length > 0 ? firstToken(message, '.: ', entries) : '';
  const [, rest, key] = PLACE.exec(message.slice(entry.length)) ?? [];
  return rest === undefined ? undefined : { setting: entry + rest, key };
}

/** Whether an error may be only a consequence of a value that was set aside. */
export function isFollowOnError({ path, setting }: ValueIssue, { gaps }: ScenarioWorkingCopy): boolean {
  return gaps.some((gap) => {
    // The placeholder for a fault keeps the user's time and target.
    const isKept = path.length > gap.length && /^faults\.\d+\.(at|target)$/.test(setting);
    if (isWithin(gap, path) || (isWithin(path, gap) && !isKept)) return true;
    if (gap[0] === 'variants' && gap.length > 1 && !isWithin(path, gap.slice(0, 2))) return false;
    return DEPENDENCIES.some(
      ([dependent, basis]) => dependent.test(setting) && basis.test(pathAfterVariantApplied(gap)),
    );
  });
}

/** The field of a variant that gives a setting its value, or else the variant as a whole. */
function placeInVariant(draft: ScenarioWorkingCopy, name: string, setting: string): Path {
  const variant = ['variants', name];
  const keysAt = (path: Path) => Object.keys(propertiesOf(draft.at(path))).map((key) => [...path, key]);
  const fields = [...keysAt(variant), ...keysAt([...variant, 'set'])];
  const field = fields.findLast((each) => isAtOrBelow({ path: setting }, pathAfterVariantApplied(each)));
  if (field === undefined)
    return fields.findLast((each) => isAtOrBelow({ path: pathAfterVariantApplied(each) }, setting)) ?? variant;
  return [...field, ...splitPath(draft.at(field), setting.slice(pathAfterVariantApplied(field).length + 1))];
}
