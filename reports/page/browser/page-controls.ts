import type { PageData, ViewSelection } from '../../charts/data/model.ts';
import type { ViewState } from './link.ts';

/** The application's state and actions, as the page's widgets use them. Times are in the unit of the time axis. */
export interface PageController {
  readonly page: PageData;
  readonly view: ViewState;
  readonly choice: ViewSelection;
  change(change: Partial<ViewState>): void;
  choose(change: Partial<ViewSelection>): void;
  zoomTo(from: number, to: number): void;
  /** Marks the time under the pointer in all charts. With null, they mark the selected moment again. */
  hover(time: number | null): void;
}
