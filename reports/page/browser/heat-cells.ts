import { describeHeatCell } from '../../charts/data/heat-cell.ts';
import type { PageData } from '../../charts/data/model.ts';

/** Lets the reader select a cell of the heatmaps that stand side by side. */
export function listenToHeatGrids({ heatGrids }: PageData): void {
  const output = document.querySelector('#heat-grids output');
  for (const panel of document.querySelectorAll<HTMLElement>('.heat-grid')) {
    const grid = heatGrids[Number(panel.dataset['grid'])];
    if (grid === undefined || output === null) continue;
    const cells = [...panel.querySelectorAll('i')];
    const columns = grid.windows.length;
    const select = (index: number) => {
      if (cells[index] === undefined) return;
      document.querySelector('.heat-grid .selected')?.classList.remove('selected');
      cells[index].classList.add('selected');
      output.textContent = describeHeatCell(grid, Math.floor(index / columns), index % columns);
    };
    panel.addEventListener('click', ({ target }) => target instanceof HTMLElement && select(cells.indexOf(target)));
    panel.addEventListener('keydown', (event) => {
      const step = { ArrowLeft: -1, ArrowRight: 1, ArrowUp: -columns, ArrowDown: columns }[event.key];
      if (step === undefined) return;
      event.preventDefault();
      const selected = cells.findIndex(({ classList }) => classList.contains('selected'));
      select(selected < 0 ? 0 : selected + step);
    });
  }
}
