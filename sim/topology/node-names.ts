/** A data node with the names that its operators use. */
export interface NamedNode {
  readonly id: string;
  readonly name?: string | undefined;
  readonly host?: string | undefined;
}

/** Finds disks and hosts as tickets and monitoring write them: in any case, with or without domain and port. */
export class NodeNames {
  readonly #targets = new Map<string, string>();
  /** Names with a domain, by their first label. */
  readonly #byLabel: ReadonlyMap<string, readonly string[]>;

  constructor(nodes: readonly NamedNode[]) {
    for (const { id, name, host } of nodes)
      if (name !== undefined) for (const each of [name, `${host}/${name}`]) this.#targets.set(each.toLowerCase(), id);
    for (const [host, [first, second]] of Map.groupBy(nodes, (node) => node.host))
      if (host !== undefined && first !== undefined)
        this.#targets.set(host.toLowerCase(), second === undefined ? first.id : `host:${host}`);
    for (const { id } of nodes) if (!this.#targets.has(id)) this.#targets.set(id, id);
    this.#byLabel = Map.groupBy(
      [...this.#targets.keys()].filter((name) => !name.includes('/')),
      withoutDomain,
    );
  }

  /** The target of a fault that hits this disk or host: `data-6` or `host:n2`. */
  targetOf(written: string): string | undefined {
    const name = written.toLowerCase();
    const bare = name.replace(/^\w+:\/\/([^/]*).*/, '$1').replace(/^([^:]*|\[.*\]):\d+$/, '$1');
    const longer = this.#byLabel.get(bare) ?? [];
    const osd = name.replace(/^(?:ceph-)?osd[-_@ ]?(?=\d+$)/, 'osd.');
    const spellings = [
      name,
      name.replace(/[/: ]+(?:dev\/)?/, '/'),
      bare,
      withoutDomain(bare),
      ...(longer.length === 1 ? longer : []),
      osd,
    ];
    return spellings.map((spelling) => this.#targets.get(spelling)).find((target) => target !== undefined);
  }
}

/**
 * Removes the domain from a host name. A domain's last label begins with a letter, so `osd.5` and `192.0.2.1` stay
 * intact.
 */
function withoutDomain(name: string): string {
  return name.replace(/\.(?:[\w-]+\.)*[a-z][\w-]*\.?$/, '');
}

/** Whether a name is that of a disk, by its form alone: `osd.5`, `store1:/dev/sdb`, `nvme0n1`. */
export function isDiskName(name: string): boolean {
  return /(?:^|[/: ])(?:(?:(?:ceph-)?osd|disk|drive)[-_@. ]?\d+|[sv]d[a-z]{1,2}|nvme\d+n\d+)$/i.test(name);
}
