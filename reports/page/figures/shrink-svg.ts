import { sum } from 'simple-statistics';

/** Shrinks a Vega SVG to about half its size, by rounding to tenths of a pixel and dropping unused attributes. */
export function shrinkSvg(svg: string, title: string): string {
  const escaped = title.replace(/[&<>"]/g, (c) => `&#${c.charCodeAt(0)};`);
  return svg
    .replace(/ (?:d|transform|[xy][12]?|width|height)="[^"]*"/g, (attribute) =>
      attribute.replace(/(\d+\.\d)\d+/g, '$1'),
    )
    .replace(/ (?:class|role|aria-[a-z]+|pointer-events|stroke-miterlimit|xmlns:xlink|version)="[^"]*"/g, '')
    .replace(/ d="(M[^"]*)"/g, (_, path: string) => ` d="${relativePath(path)}"`)
    .replace(/ (?:opacity="1"|transform="translate\(0,0\)"|text-anchor="start"|stroke-width="1")/g, '')
    .replace(/<path [^>]*display="none"[^>]*\/>|<text [^>]* opacity="0">[^<]*<\/text>|<g\/>/g, '')
    .replace(/(<text[^>]*) transform="translate\(([-\d.]+),([-\d.]+)\)"([^>]*>[^<]*<\/text>)/g, '$1 x="$2" y="$3"$4')
    .replace(/ font-family="[^"]*"/g, '')
    .replace(/<path d="M0,0h[\d.]+v[\d.]+h-?[\d.]+Z"\/>/g, '')
    .replace(/(?:<path d="M[^"]*" fill="var\(--h\d\)"\/>){2,}/g, mergeByFill)
    .replace(/(?:<text [^>]*>[^<]*<\/text>){2,}|(?:<line [^>]*\/>){2,}/g, withSharedStyle)
    .replace(/^<svg /, `<svg role="img" aria-label="${escaped}" `);
}

/** Heatmap cells don't overlap, so all cells of one colour can be one path. */
function mergeByFill(cells: string): string {
  const paths = new Map<string, string>();
  for (const [, path, fill = ''] of cells.matchAll(/d="([^"]*)" fill="([^"]*)"/g))
    paths.set(fill, `${paths.get(fill) ?? ''}${path}`);
  return [...paths].map(([fill, path]) => `<path d="${path}" fill="${fill}"/>`).join('');
}

/** Rewrites a path of straight lines in relative coordinates, and merges consecutive horizontal steps. */
function relativePath(path: string): string {
  if (!/^(?:[ML]-?[\d.]+,-?[\d.]+|Z)+$/.test(path)) return path;
  let x = 0;
  let y = 0;
  let startX = 0;
  let startY = 0;
  let out = '';
  for (const [, command, first, second] of path.matchAll(/([MLZ])(?:(-?[\d.]+),(-?[\d.]+))?/g)) {
    if (command === 'Z' || first === undefined || second === undefined) {
      out += 'z';
      x = startX;
      y = startY;
      continue;
    }
    const toX = parseTenths(first);
    const toY = parseTenths(second);
    if (command === 'M') {
      out += `M${toX / 10},${toY / 10}`;
      startX = toX;
      startY = toY;
    } else out += lineCommand(toX - x, toY - y);
    x = toX;
    y = toY;
  }
  return out.replace(
    /(?:h[\d.]+){2,}|(?:h-[\d.]+){2,}/g,
    (run) => `h${formatTenths(sum(run.split('h').map(parseTenths)))}`,
  );
}

function lineCommand(dx: number, dy: number): string {
  if (dy === 0) return `h${formatTenths(dx)}`;
  return dx === 0 ? `v${formatTenths(dy)}` : `l${formatTenths(dx)}${dy < 0 ? '' : ','}${formatTenths(dy)}`;
}

function parseTenths(text: string): number {
  return Math.round(Number(text) * 10);
}

function formatTenths(difference: number): string {
  return String(difference / 10).replace(/^(-?)0\./, '$1.');
}

/** Moves the style attributes that all these sibling elements share to a group around them. */
function withSharedStyle(elements: string): string {
  const tags = elements.match(/<\w[^>]*>/g) ?? [];
  const styles = tags[0]?.match(/ (?:fill|stroke|font-size|font-weight|text-anchor)="[^"]*"/g) ?? [];
  const shared = styles.filter((style) => tags.every((tag) => tag.includes(style)));
  if (shared.length === 0) return elements;
  const bare = elements.replace(/<\w[^>]*>/g, (tag) => shared.reduce((rest, style) => rest.replace(style, ''), tag));
  return `<g${shared.join('')}>${bare}</g>`;
}
