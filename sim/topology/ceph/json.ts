import { jsonIn } from '../../input/embedded-json.ts';

/** Parses the output of a Ceph command with `-f json`, which may contain `nan` and `inf`. @throws InputError */
export function parseCephJson(text: string): unknown {
  return jsonIn(text.replace(/":\s*-?(nan|inf)\b/g, '":0'))[0];
}
