/** A settled Swift ring without overload: six hosts of one equal disk, in zones of three, two and one. */
export const UNEQUAL_RING = [
  '1024 partitions, 3.000000 replicas, 1 regions, 3 zones, 6 devices, 0.00 balance, 16.67 dispersion',
  'Devices: id region zone ip address:port name weight partitions balance',
  ...[1, 1, 1, 2, 2, 3].map((zone, id) => `${id} 1 ${zone} 192.0.2.${id + 1}:6200 d0 100.00 512 0.00`),
].join('\n');

/** A Garage layout with a node of 4 TB for each letter, which is its zone. The nodes are tagged n1, n2, … */
export function garageLayout(zones: string, redundancy: number | 'maximum' = 'maximum'): string {
  const id = (node: number) => String(node).padStart(16, '0');
  const rows = [...zones].map((zone, i) => `${id(i + 1)} [n${i + 1}] ${zone} 4.0 TB 4.0 TB (100.0%)`);
  return ['ID Tags Zone Capacity Usable capacity', ...rows, `Zone redundancy: ${redundancy}`].join('\n');
}

/** An HDFS report with racks r1, r2, … of so many nodes of 10 TB. The nodes are named r1n1, r1n2, … */
export function hdfsReport(racks: readonly number[], percent = 50): string {
  const node = (rack: string, name: string) =>
    `Name: ${name}:9866\nRack: /${rack}\nConfigured Capacity: ${1e13}\nDFS Used: ${percent * 1e11}\n`;
  const nodes = racks.flatMap((length, r) => Array.from({ length }, (_, n) => node(`r${r + 1}`, `r${r + 1}n${n + 1}`)));
  return nodes.join('\n');
}

/** A Cassandra datacenter with an equal node of 600 GiB for each letter, which is its rack. */
export function cassandraRing(racks: string, { name = 'n', tokens = 0, copies = 3 } = {}): string {
  const owns = `${((100 * copies) / racks.length).toFixed(1)}%`;
  const onlyToken = (i: number) => (BigInt(i) << 64n) / BigInt(racks.length) - (1n << 63n);
  const middle = (i: number) => (tokens ? `${tokens} ${owns} id` : `${owns} id ${onlyToken(i)}`);
  const rows = [...racks].map((rack, i) => `UN ${name}${i + 1} 600 GiB ${middle(i)} ${rack}\n`);
  return `Datacenter: ${name}\n-- Address Load Owns (effective)\n${rows.join('')}`;
}
