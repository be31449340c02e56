import type { NodeId } from '../../host.ts';
import type { MetadataView } from '../../store/metadata/view.ts';

/** Tracks wiped disks whose loss metadata has not noticed. It notices when the node registers with a new disk. */
export class UndetectedDiskWipes {
  readonly #views: ReadonlyMap<NodeId, MetadataView>;
  /** For each node, the disk ids that the metadata members knew when its disk was wiped. */
  readonly #ids = new Map<NodeId, readonly string[]>();

  constructor(views: ReadonlyMap<NodeId, MetadataView>) {
    this.#views = views;
  }

  add(node: NodeId): void {
    const known = [...this.#views.values()].flatMap((view) => view.diskOf(node) ?? []);
    this.#ids.set(node, known);
  }

  isUnnoticed(node: NodeId): boolean {
    const gone = this.#ids.get(node);
    if (gone === undefined) return false;
    return [...this.#views.values()].flatMap((view) => view.diskOf(node) ?? []).every((id) => gone.includes(id));
  }
}
