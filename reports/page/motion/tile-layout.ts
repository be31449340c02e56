import type { TileGroup } from './tiles.ts';

const LABEL_PX = 22;
const GAP_PX = 7;
const BLOCK_GAP_PX = 18;
const TILE_PX = { minHeight: 24, maxHeight: 96, aspect: 1.6 };

export interface Box {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

/**
 * Lays out the tile groups (`blocks`) and their tiles. It tries every grid, and picks the grid with the largest
 * well-proportioned tiles.
 */
export function layOutTiles(blocks: readonly TileGroup[], widthPx: number, heightPx: number) {
  const largest = Math.max(1, ...blocks.map(({ tiles }) => tiles.length));
  const grids = rangeFromOne(blocks.length).flatMap((across) =>
    rangeFromOne(largest).map((columns) => candidateGrid(blocks, widthPx, heightPx, across, columns)),
  );
  const [grid = candidateGrid(blocks, widthPx, heightPx, 1, 1)] = grids.sort((a, b) => b.score - a.score);
  const { across, columns, blockPx, width, height, rows } = grid;
  const topOf = (shelf: number) =>
    rows.slice(0, shelf).reduce((y, count) => y + LABEL_PX + count * (height + GAP_PX), 0);
  const placed = blocks.map(({ name, tiles }, b) => {
    const left = (b % across) * (blockPx + BLOCK_GAP_PX);
    const top = topOf(Math.floor(b / across));
    const boxOf = (i: number): Box => ({
      x: left + (i % columns) * (width + GAP_PX),
      y: top + LABEL_PX + Math.floor(i / columns) * (height + GAP_PX),
      width,
      height,
    });
    return { name, x: left, y: top, width: blockPx, tiles: tiles.map((tile, i) => ({ ...tile, box: boxOf(i) })) };
  });
  return { blocks: placed, heightPx: topOf(rows.length) };
}

/** Sizes and scores one layout, with `across` tile groups side by side and `columns` tiles in each row of a group. */
function candidateGrid(
  blocks: readonly TileGroup[],
  widthPx: number,
  heightPx: number,
  across: number,
  columns: number,
) {
  const blockPx = Math.floor((widthPx + BLOCK_GAP_PX) / across - BLOCK_GAP_PX);
  const width = Math.floor((blockPx + GAP_PX) / columns - GAP_PX);
  const rows = rangeFromOne(Math.ceil(blocks.length / across)).map((shelf) =>
    Math.max(
      ...blocks.slice((shelf - 1) * across, shelf * across).map(({ tiles }) => Math.ceil(tiles.length / columns)),
    ),
  );
  const allRows = rows.reduce((sum, count) => sum + count, 0);
  const room = Math.min(TILE_PX.maxHeight, Math.floor((heightPx - rows.length * LABEL_PX) / allRows - GAP_PX));
  const filledShare = blocks.flatMap(({ tiles }) => tiles).length / (allRows * across * columns);
  // The score favours a single column of tile groups, which is easiest to read, and rows without gaps.
  const score = Math.min(width / TILE_PX.aspect, room) * (across === 1 ? 1.1 : 1) * filledShare;
  return { across, columns, blockPx, width, height: Math.max(TILE_PX.minHeight, room), rows, score };
}

function rangeFromOne(count: number): number[] {
  return Array.from({ length: count }, (_, i) => i + 1);
}
