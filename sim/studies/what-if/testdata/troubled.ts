/** Prints one cluster as each store lists it, with some of its nodes just gone down. */

export interface ListedNode {
  readonly name: string;
  readonly rack: string;
  readonly isDown: boolean;
}

const TB = 1e12;
const COPIES = 3;
const BLOCKS = 60_000;

type Printer = (nodes: readonly ListedNode[], fill: number) => string;

const lines = (...rows: (string | readonly string[])[]) => `${rows.flat().join('\n')}\n`;

/** How many of the blocks lack one, two and three copies, if the three holders of each are drawn at random. */
function blocksLacking(nodes: number, down: number): number[] {
  const choose = (n: number, k: number): number => (k === 0 ? 1 : (choose(n - 1, k - 1) * n) / k);
  const all = (BLOCKS * nodes) / COPIES;
  return [1, 2, 3].map((k) =>
    Math.round((all * choose(down, k) * choose(nodes - down, COPIES - k)) / choose(nodes, COPIES)),
  );
}

/** @param isTerse - Older releases print neither the blocks of a node nor those that are down to their last copy. */
const hdfs =
  (isTerse: boolean): Printer =>
  (nodes, fill) => {
    const dead = nodes.filter(({ isDown }) => isDown);
    const [one = 0, two = 0, three = 0] = blocksLacking(nodes.length, dead.length);
    const entry = ({ name, isDown }: ListedNode) =>
      lines(
        `Name: ${name}:9866`,
        `Configured Capacity: ${10 * TB}`,
        `DFS Used: ${Math.round(fill * 10 * TB)}`,
        isTerse ? [] : `Num of Blocks: ${isDown ? 0 : BLOCKS}`,
      );
    return lines(
      `Configured Capacity: ${10 * TB * (nodes.length - dead.length)}`,
      `Under replicated blocks: ${one + two}`,
      `Missing blocks: ${three}`,
      isTerse ? [] : `Low redundancy blocks with highest priority to recover: ${two}`,
      `Live datanodes (${nodes.length - dead.length}):`,
      nodes.filter(({ isDown }) => !isDown).map(entry),
      `Dead datanodes (${dead.length}):`,
      dead.map(entry),
    );
  };

/** @param hasSizes - Whether a disk that is down still reports its size. */
const ceph =
  (hasSizes: boolean): Printer =>
  (nodes, fill) =>
    lines(
      'ID CLASS WEIGHT REWEIGHT SIZE RAW USE %USE PGS STATUS TYPE NAME',
      `-1 ${4 * nodes.length} - - - - - root default`,
      nodes.flatMap(({ name, isDown }, i) => {
        const usage = isDown && !hasSizes ? '0 B 0 B 0' : `4.000 TiB ${4 * fill} TiB ${100 * fill}`;
        return [`${-2 - i} 4 - - - - - host ${name}`, `${i} hdd 4 1 ${usage} ${isDown ? '0 down' : '96 up'} osd.${i}`];
      }),
    );

export const TROUBLED_LISTINGS: Readonly<Record<string, Printer>> = {
  HDFS: hdfs(false),
  'an older HDFS': hdfs(true),
  Ceph: ceph(true),
  'Ceph, without the sizes of down disks': ceph(false),
  Cassandra: (nodes, fill) =>
    lines(
      'Datacenter: dc1',
      '-- Address Load Owns (effective)',
      nodes.map(({ name, rack, isDown }, i) => {
        const token = (BigInt(i) << 64n) / BigInt(nodes.length) - (1n << 63n);
        const owns = ((100 * COPIES) / nodes.length).toFixed(1);
        return `${isDown ? 'DN' : 'UN'} ${name} ${isDown ? '?' : `${fill * 1024} GiB`} ${owns}% id ${token} ${rack}`;
      }),
    ),
  Elasticsearch: (nodes, fill) => {
    const used = Math.round(fill * 1000);
    const down = nodes.filter(({ isDown }) => isDown).length;
    return lines(
      'shards disk.indices disk.used disk.avail disk.total disk.percent host ip node',
      nodes.flatMap(({ name, isDown }) =>
        isDown ? [] : `300 ${used}gb ${used}gb ${1000 - used}gb 1000gb 0 ${name} ip ${name}`,
      ),
      down > 0 ? `${300 * down} UNASSIGNED` : [],
    );
  },
  Swift: (nodes) =>
    lines(
      `${128 * nodes.length} partitions, 3.000000 replicas`,
      'Devices: id region zone ip address:port name weight partitions balance',
      nodes.map(
        ({ name, rack, isDown }, i) =>
          `${i} 1 ${rack.slice(1)} ${name}:6200 d0 ${isDown ? '0.00 384 999.99 DEL' : '100.00 384 0.00'}`,
      ),
    ),
  'a table': (nodes, fill) =>
    lines(
      'host,rack,capacity,used,state',
      nodes.map(
        ({ name, rack, isDown }) => `${name},${rack},1TB,${Math.round(fill * 1000)}GB,${isDown ? 'down' : 'up'}`,
      ),
    ),
  evenkeel: (nodes, fill) =>
    JSON.stringify({
      format: 'evenkeel-status',
      version: 1,
      replication: COPIES,
      writeQuorum: 2,
      partitions: 128,
      nodes: nodes.map(({ name, rack, isDown }) => ({
        name,
        role: 'data',
        zone: 'a',
        rack,
        host: name,
        weight: 1,
        state: isDown ? 'down' : 'up',
        capacityBytes: TB,
        usedBytes: isDown ? null : Math.round(fill * TB),
      })),
    }),
};
