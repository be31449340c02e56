import type { Bucket } from './bucket-tree.ts';

const DEVICE = /^device \d+ (\S+)(?: class (\S+))?/;
const BUCKET = /^(\w[\w-]*) (\S+) \{$/;
const ITEM = /^item (\S+)(?: weight ([\d.]+))?/;

/** Parses the output of `crushtool -d`. Ignores rules, tunables and choose_args. */
export function parseCrushMap(text: string): Map<string, Bucket> {
  const buckets = new Map<string, Bucket>();
  let open: { readonly name: string; readonly type: string; readonly children: string[] } | undefined;
  for (const line of text.split('\n').map((each) => each.replace(/#.*/, '').trim())) {
    const [, device, deviceClass] = DEVICE.exec(line) ?? [];
    if (device !== undefined) buckets.set(device, { name: device, type: 'osd', children: [], deviceClass });
    const [, type, name] = BUCKET.exec(line) ?? [];
    if (type !== undefined && name !== undefined && type !== 'rule' && type !== 'choose_args') {
      open = { name, type, children: [] };
      buckets.set(name, open);
    }
    const [, item, weight = '0'] = ITEM.exec(line) ?? [];
    if (item !== undefined && open !== undefined) {
      open.children.push(item);
      const held = buckets.get(item);
      if (held !== undefined) buckets.set(item, { ...held, weight: Number(weight) });
    }
    if (line === '}') open = undefined;
  }
  return buckets;
}
