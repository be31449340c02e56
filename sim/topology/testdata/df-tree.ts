/** Two rooms; a host with two disks, one with one, a disk that is out, and Ceph's shadow tree of a device class. */
export const DF_TREE = JSON.stringify({
  nodes: [
    { id: -1, name: 'default', type: 'root', children: [-2, -3] },
    { id: -9, name: 'default~hdd', type: 'root', children: [0] },
    { id: -2, name: 'north', type: 'room', children: [-4] },
    { id: -3, name: 'south', type: 'room', children: [-5] },
    { id: -4, name: 'r1', type: 'rack', children: [-6] },
    { id: -5, name: 'r2', type: 'rack', children: [-7] },
    { id: -6, name: 'h1', type: 'host', children: [0, 1] },
    { id: -7, name: 'h2', type: 'host', children: [2, 3] },
    { id: 0, name: 'osd.0', type: 'osd', crush_weight: 2, kb: 2_048, kb_used: 1_024, utilization: 50 },
    { id: 1, name: 'osd.1', type: 'osd', crush_weight: 2, kb: 2_048, kb_used: 512, utilization: 25 },
    { id: 2, name: 'osd.2', type: 'osd', crush_weight: 5, kb: 5_120, kb_used: 0, utilization: 0 },
    { id: 3, name: 'osd.3', type: 'osd', crush_weight: 0, kb: 0, kb_used: 0, utilization: 0 },
  ],
}).replace('"utilization":0}]', '"utilization":-nan}]');
