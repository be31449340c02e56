import { z } from 'zod';
import { crushTypes } from './cluster-tree.ts';
import { type CrushBucket, type CrushRule, type CrushStep, type CrushType, crushKnobs } from './crush-map.ts';

interface CrushNames {
  bucket(name: string): CrushBucket | undefined;
  type(name: string): CrushType | undefined;
}

const choice = /^(choose|chooseleaf) (firstn|indep) (-?\d+) type (\S+)$/;
const setting = /^(set_\w+) (\d+)$/;
const retriedChoice = /^choosemsr (\d+) type (\S+)$/;
const take = /^take (\S+)$/;

/**
 * One step of a rule as `crushtool -d` writes it, without the word `step`; undefined if it can't be read or names what
 * is not there.
 */
export function parseStep(text: string, names: CrushNames): CrushStep | undefined {
  const [, op, mode, number, typeName = ''] = choice.exec(text) ?? [];
  const type = names.type(typeName);
  if ((op === 'choose' || op === 'chooseleaf') && (mode === 'firstn' || mode === 'indep') && type !== undefined) {
    return { op, mode, count: Number(number), type };
  }
  const [, retried, retriedType = ''] = retriedChoice.exec(text) ?? [];
  const typeOfRetried = names.type(retriedType);
  if (typeOfRetried !== undefined) return { op: 'choosemsr', count: Number(retried), type: typeOfRetried };
  const [, word, value] = setting.exec(text) ?? [];
  const knob = crushKnobs.find((known) => known === word);
  if (knob !== undefined) return { op: knob, value: Number(value) };
  const bucket = names.bucket(take.exec(text)?.[1] ?? '');
  if (bucket !== undefined) return { op: 'take', bucket };
  return text === 'emit' ? { op: 'emit' } : undefined;
}

const steps =
  '"take default", "emit", a knob as in "set_choose_tries 100", or choose, chooseleaf or choosemsr as in "choose firstn 2 type rack" or "choosemsr 2 type rack", firstn or indep, by zone, rack, host or device';

const order =
  'parts that begin with take, go down from zones to racks, hosts and devices, choose devices or leaves at last, and end with emit; all by choosemsr or none';

/** A custom rule over zones, racks and hosts, in the syntax of `crushtool -d`. */
export const customRule = z
  .array(z.string().refine((text) => stepOver(undefined, text) !== undefined, { message: steps }))
  .refine((rule) => isWhole(ruleOver(undefined, rule)), { message: order })
  .default([])
  .describe(
    'Steps of a custom rule, as crushtool -d writes them; only this rule then separates replicas. Default: distinct zones, racks, hosts.',
  );

/** The rule for the cluster below `root`. */
export function ruleOver(root: CrushBucket | undefined, rule: readonly string[]): CrushRule {
  return rule.flatMap((text) => stepOver(root, text) ?? []);
}

const levels = new Map(Object.entries(crushTypes).filter(([name]) => name !== 'root'));

/** Stands for any root when only the syntax is checked. */
const anyRoot: CrushBucket = {
  id: -1,
  type: crushTypes.root,
  items: new Int32Array(0),
  weights: new Float64Array(0),
  children: [],
};

function stepOver(root: CrushBucket = anyRoot, text: string): CrushStep | undefined {
  const names: CrushNames = {
    // Ceph's name for the root of a new map.
    bucket: (name) => (name === 'default' ? root : undefined),
    type: (name) => levels.get(name),
  };
  return parseStep(text, names);
}

/** Whether every part comes from the root down to devices. */
function isWhole(rule: CrushRule): boolean {
  const isRetried = rule.some(({ op }) => op === 'choosemsr');
  if (isRetried && rule.some(({ op }) => op === 'choose' || op === 'chooseleaf')) return false;
  /** Type of the working set; undefined between two parts. */
  let level: number | undefined;
  for (const step of rule) {
    if (step.op === 'take') level = crushTypes.root;
    else if (step.op === 'emit') {
      if (level !== crushTypes.device) return false;
      level = undefined;
    } else if (step.op === 'choose' || step.op === 'chooseleaf' || step.op === 'choosemsr') {
      if (level === undefined || step.type >= level) return false;
      level = step.op === 'chooseleaf' ? crushTypes.device : step.type;
    }
  }
  return level === undefined;
}
