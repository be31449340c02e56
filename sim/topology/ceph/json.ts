import { jsonIn } from '../../input/embedded-json.ts';

/** Parses what a command of Ceph prints with `-f json`, where 0/0 is `nan` and 1/0 is `inf`. @throws InputError */
export function parseCephJson(text: string): unknown {
  return jsonIn(text.replace(/":\s*-?(nan|inf)\b/g, '":0'))[0];
}
