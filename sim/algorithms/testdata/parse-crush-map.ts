import type { CrushBucket, CrushRule } from '../placements/crush/crush-map.ts';
import { parseStep } from '../placements/crush/custom-rule.ts';

/** Buckets and rules of a decompiled CRUSH map. All maps here use the `jewel` tunables. */
export interface ParsedCrushMap {
  readonly root: CrushBucket;
  readonly rules: readonly CrushRule[];
}

/** Reads the text form of `crushtool -d`, as far as the maps here use it. */
export function parseCrushMap(text: string): ParsedCrushMap {
  const types = new Map<string, number>();
  const devices = new Map<string, number>();
  const buckets = new Map<string, CrushBucket>();
  const rules: CrushRule[] = [];
  const lines = text.split('\n').map((line) => (line.split('#')[0] ?? '').trim().split(/\s+/));
  for (let at = 0; at < lines.length; at++) {
    const [word = '', second = '', third = ''] = lines[at] ?? [];
    if (word === 'type') types.set(third, Number(second));
    if (word === 'device') devices.set(third, Number(second));
    if (third !== '{' && second !== '{') continue;
    const body: string[][] = [];
    for (at++; lines[at]?.[0] !== '}'; at++) body.push(lines[at] ?? []);
    if (word === 'rule') rules.push(ruleOf(body, buckets, types));
    else buckets.set(second, bucketOf(body, types.get(word) ?? 0, devices, buckets));
  }
  const root = buckets.get('default');
  if (root === undefined) throw new Error('no root named default');
  return { root, rules };
}

function bucketOf(
  body: readonly string[][],
  type: number,
  devices: ReadonlyMap<string, number>,
  buckets: ReadonlyMap<string, CrushBucket>,
): CrushBucket {
  const id = Number(body.find(([word]) => word === 'id')?.[1]);
  const members = body.filter(([word]) => word === 'item');
  return {
    id,
    type,
    items: Int32Array.from(members, ([, name = '']) => devices.get(name) ?? buckets.get(name)?.id ?? 0),
    weights: Float64Array.from(members, ([, , , weight]) => Math.round(Number(weight) * 0x10000)),
    children: members.map(([, name = '']) => buckets.get(name)),
  };
}

function ruleOf(
  body: readonly string[][],
  buckets: ReadonlyMap<string, CrushBucket>,
  types: ReadonlyMap<string, number>,
): CrushRule {
  const names = { bucket: (name: string) => buckets.get(name), type: (name: string) => types.get(name) };
  const steps = body.filter(([word]) => word === 'step').map(([, ...words]) => words.join(' '));
  return steps.map((text) => {
    const step = parseStep(text, names);
    if (step === undefined) throw new Error(`unknown step: ${text}`);
    return step;
  });
}
