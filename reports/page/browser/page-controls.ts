import type { PageData, ViewSelection } from '../../charts/data/model.ts';
import type { ViewState } from './link.ts';

/** The application's state and actions, as the page's widgets use them. Times are in the unit of the time axis. */
export interface PageController {
  readonly page: PageData;
  readonly view: ViewState;
  readonly choice: ViewSelection;
  zoomTo(from: number, to: number): void;
  moveTo(at: number): void;
  showCluster(at: number): void;
  hover(time: number): void;
  change(change: Partial<ViewState>): void;
}
