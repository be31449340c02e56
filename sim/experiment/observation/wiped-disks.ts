import type { NodeId } from '../../host.ts';
import type { MetadataView } from '../../store/metadata/view.ts';

/** Tells whether metadata still believes in a disk that is gone. It does until the node registers with another. */
export class WipedDisks {
  readonly #views: ReadonlyMap<NodeId, MetadataView>;
  /** By node: the ids under which the members knew its disk when it was wiped. */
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
