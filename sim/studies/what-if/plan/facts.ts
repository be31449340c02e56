import { NUMBERED_STEPS } from '../../../topology/ceph/osd-map/dumps.ts';
import { type Crush, fixedWeight, type OsdMap } from '../../../topology/ceph/osd-map/osd-map.ts';

/**
 * The generated scripts compare a live cluster with the plan by facts: lines of the form `subject: value`. This file
 * produces them twice: from an OSD map, and in awk from the output of `ceph`. Facts hold only ids and numbers, so that
 * no name from a cluster can inject a command.
 */

/**
 * Formats a fact as `subject: value`. With several values, any one of them may hold. `none` stands for an absent fact.
 */
export function fact(subject: string, ...values: readonly (string | number)[]): string {
  return `${subject}: ${[...new Set(values.map((value) => String(value) || 'none'))].join(' | ')}`;
}

export function weightFacts({ osds }: OsdMap): readonly string[] {
  return Array.from(osds, ([id, { reweight }]) => fact(`reweight of osd.${id}`, reweight));
}

export function poolFacts({ pools }: OsdMap): readonly string[] {
  return pools.map(({ id, size, rule, target }) =>
    fact(`pool ${id}`, `size ${size} rule ${rule} pg_num ${target.pgs} pgp_num ${target.placedPgs}`),
  );
}

export function crushFacts({ crush, pools }: OsdMap): readonly string[] {
  // straw_calc_version is left out, because changing it does not by itself change any mapping.
  const { straw_calc_version: _, ...tunables } = crush.tunables;
  const rules = crush.rules.filter(({ rule_id }) => pools.some(({ rule }) => rule === rule_id));
  return [
    ...Object.entries(tunables).map(([name, value]) => fact(`tunable ${name}`, value)),
    ...rules.map(({ rule_id, steps }) =>
      fact(`rule ${rule_id}`, steps.map((step) => formatRuleStep(step, crush)).join(' ')),
    ),
    ...crush.buckets.map(({ id, type_id, alg, items }) =>
      fact(
        `bucket ${id}`,
        ['type', type_id, alg.replace(/\W/g, ''), ...items.map((item) => `${item.id}=${item.weight}`)].join(' '),
      ),
    ),
    fact('weight sets', Object.keys(crush.choose_args).length),
    ...Object.entries(crush.choose_args).flatMap(([key, args]) =>
      args.map(({ bucket_id, weight_set, ids }) =>
        fact(`weight set ${key} of bucket ${bucket_id}`, [...weight_set.flat().map(fixedWeight), ...ids].join(' ')),
      ),
    ),
  ];
}

function formatRuleStep({ op, item, num, type }: Crush['rules'][number]['steps'][number], { types }: Crush): string {
  return `${op}(${item ?? num},${types.find(({ name }) => name === type)?.type_id ?? 0})`;
}

/**
 * A JSON parser in awk. It splits its input at each quote, and stores values in `v` by path, and list lengths in `n`.
 */
const READ_JSON = String.raw`
function path() {
  if (list[depth]) key[depth] = ++n[above[depth]]
  return depth ? above[depth] "/" key[depth] : ""
}
BEGIN { RS = "\""; depth = 0 }
quoted {
  word = word $0; pending = 1
  if (!match($0, /\\+$/) || RLENGTH % 2 == 0) quoted = 0
  next
}
{
  gsub(/[ \t\r\n]/, ""); quoted = 1
  for (i = 1; i <= length($0); i++) {
    c = substr($0, i, 1)
    if (!index("{}[]:,", c)) { word = word c; pending = 1; continue }
    if (c == ":") { key[depth] = word; if (above[depth] == "/choose_args") set[++sets] = word }
    else if (c == "{" || c == "[") { p = path(); above[++depth] = p; list[depth] = (c == "[") }
    else { if (pending) { p = path(); v[p] = word }; if (c != ",") depth-- }
    word = ""; pending = 0
  }
}`;

/** An awk program that prints the facts of `osd dump`, `osd crush dump` and `balancer status`. */
export const PRINT_FACTS = `${READ_JSON}
function each(of) { at = of "/" (++turn[of]) "/"; return turn[of] <= n[of] + 0 }
function either(a, b) { return v[at a] != "" ? v[at a] : v[at b] }
function fixed(weight) { return sprintf("%.0f", weight * 65536) }
function all(of, scale,  i, s) {
  for (i = 1; i <= n[of]; i++) s = s " " (scale ? fixed(v[of "/" i]) : v[of "/" i])
  return s
}
END {
${Array.from(NUMBERED_STEPS, ([code, name]) => `  op[${code}] = "${name}"`).join('\n')}
  print "fsid: " v["/fsid"]
  print "OSD map: " (n["/osds"] && depth == 0 ? "whole" : "damaged")
  print "balancer active: " v["/active"]
  s = v["/require_min_compat_client"]
  print "oldest client allowed: " (s >= "luminous" && s != "unknown" ? "luminous or later" : s)
  for (p in v) if (p ~ "^/tunables/") print "tunable " substr(p, 11) ": " v[p]
  while (each("/types")) type[v[at "name"]] = v[at "type_id"]
  while (each("/rules")) {
    p = at "steps"; s = "rule " v[at "rule_id"] ":"
    while (each(p)) {
      s = s " " v[at "op"] op[v[at "opcode"]]
      s = s "(" (either("item", "num") + v[at "arg1"]) "," (type[v[at "type"]] + 0) ")"
    }
    print s
  }
  while (each("/buckets")) {
    p = at "items"; s = "bucket " v[at "id"] ": type " v[at "type_id"] " " v[at "alg"]
    while (each(p)) { s = s " " v[at "id"] "=" v[at "weight"]; weighs[v[at "id"]] += v[at "weight"] }
    print s
  }
  print "weight sets: " (sets + 0)
  for (i = 1; i <= sets; i++) while (each("/choose_args/" set[i])) {
    s = "weight set " set[i] " of bucket " v[at "bucket_id"] ":"
    for (j = 1; j <= n[at "weight_set"]; j++) s = s all(at "weight_set/" j, 1)
    print s all(at "ids", 0)
  }
  while (each("/osds")) {
    s = v[at "osd"]
    print "reweight of osd." s ": " fixed(v[at "weight"])
    print "daemon of osd." s ": " (v[at "up"] + 0 ? "up" : "down")
    print "osd." s ": " (v[at "weight"] + 0 == 0 ? "out" : weighs[s] ? "in" : "without CRUSH weight")
  }
  while (each("/pools")) {
    s = "pool " v[at "pool"] ": size " v[at "size"] " rule " v[at "crush_rule"]
    s = s " pg_num " either("pg_num_target", "pg_num")
    print s " pgp_num " either("pg_placement_num_target", "pg_placement_num")
  }
  while (each("/pg_upmap")) print "pg_upmap of " v[at "pgid"] ":" all(at "osds", 0)
  while (each("/pg_upmap_items")) {
    p = at "mappings"; s = "entry of " v[at "pgid"] ":"
    while (each(p)) { s = s " " v[at "from"] " " v[at "to"]; pairs++ }
    print s
  }
  print "upmap pairs: " (pairs + 0)
}
`;

/** An awk program that reads the cluster's facts, a line `--` and the expected facts. It fails if any differ. */
export const COMPARE_FACTS = `
# Ceph prints weight sets with 24 bits.
function near(one, other,  a, b, i, count) {
  if ((count = split(one, a, " ")) != split(other, b, " ")) return 0
  for (i = 1; i <= count; i++) if ((a[i] - b[i]) ^ 2 > (a[i] / 4e6) ^ 2) return 0
  return 1
}
BEGIN { FS = ": " }
$0 == "--" { comparing = 1; next }
!comparing { found[$1] = $2; next }
{ is = found[$1] == "" ? "none" : found[$1] }
index("| " $2 " |", "| " is " |") || ($1 ~ /^weight set / && near(is, $2)) { next }
++wrong <= 20 { print $1 ": found " is "; expected " $2 }
END { if (wrong > 20) print "and " (wrong - 20) " more"; exit (wrong > 0) }
`;
