/** The parts of the page that a chart's SVG depends on. */
export interface SvgStyling {
  /** The page's style sheet, which defines the colours. */
  readonly style: string;
  /** The SVG definitions of the hatch patterns. */
  readonly patterns: string;
  /** A fixed theme. Without it, the SVG follows the colour scheme of the viewer's system. */
  readonly theme?: 'light' | 'dark';
}

/** Makes a chart's SVG self-contained, with the colours, the font and the hatchings that it uses. */
export function standaloneSvg(svg: string, { style, patterns, theme }: SvgStyling): string {
  const colours = (block: RegExp): string =>
    [...(block.exec(style)?.[1] ?? '').matchAll(/(--[a-z0-9]+): ?([^;]+);/g)]
      .filter(([, name]) => name === '--page' || `${svg}${patterns}`.includes(`var(${name})`))
      .map(([, name, value]) => `${name}:${value}`)
      .join(';');
  const light = colours(/:root \{([^}]*)\}/);
  const dark = colours(/:root\[data-theme="dark"\] \{([^}]*)\}/);
  const rules = [
    `svg{${theme === 'dark' ? dark : light};background:var(--page);font-family:system-ui,sans-serif}`,
    ...(theme === undefined ? [`@media(prefers-color-scheme:dark){svg{${dark}}}`] : []),
  ];
  const used = svg.includes('url(#state-') ? patterns : '';
  return svg.replace(/^<svg[^>]*>/, (opening) => `${opening}<style>${rules.join('')}</style>${used}`);
}
