import { InputError } from '../../input/input-error.ts';
import { type Device, deviceOn, type ListingFormat, leftOut } from '../device.ts';
import { eachLine } from './lines.ts';

/** Other data on a disk is worth a warning from this share of it on. */
const MIN_FOREIGN_SHARE = 0.05;

/** HDFS. In a location such as `/dc1/rack2`, the last part is the rack and the rest the zone. */
export const hdfs: ListingFormat = {
  name: 'dfsadmin -report',
  signature: /^\s*Configured Capacity:/m,
  read(text) {
    const devices: Device[] = [];
    const gone: string[] = [];
    let crowded = 0;
    for (const [address, { fields, isDead }] of datanodesIn(text)) {
      const host = fields.get('Hostname') ?? address.replace(/:\d+(?: .*)?$/, '');
      const bytes = (field: string) => Number.parseInt(fields.get(field) ?? '', 10);
      if (isDead || fields.get('Decommission Status') === 'Decommissioned') {
        gone.push(host);
        continue;
      }
      const [capacityBytes, usedBytes] = [bytes('Configured Capacity'), bytes('DFS Used')];
      if (Number.isNaN(capacityBytes + usedBytes))
        throw new InputError(`lacks Configured Capacity or DFS Used for ${host}; accepted: a whole report`);
      if (bytes('Non DFS Used') > MIN_FOREIGN_SHARE * capacityBytes) crowded++;
      const path = (fields.get('Rack') ?? '').split('/').filter((part) => part !== '');
      const place = { zone: path.slice(0, -1).join('-'), rack: path.at(-1) ?? '' };
      devices.push(deviceOn(host, { ...place, capacityBytes, usedBytes }));
    }
    const warnings = leftOut(gone, 'they are dead or decommissioned');
    if (crowded > 0) warnings.push(`Non DFS Used is not counted, so ${crowded} of the nodes have less room than shown`);
    return { devices, warnings };
  },
};

/** By address. A node that is being decommissioned is listed twice. */
function datanodesIn(text: string) {
  const nodes = new Map<string, { readonly fields: ReadonlyMap<string, string>; readonly isDead: boolean }>();
  let fields = new Map<string, string>();
  let isDead = false;
  eachLine(text, (line) => {
    const [, field = '', value = ''] = /^(.+?)\s*:\s*(.*)/.exec(line) ?? [];
    if (field.includes(' datanodes')) isDead = field.startsWith('Dead');
    if (field === 'Name') {
      fields = new Map();
      if (!nodes.has(value)) nodes.set(value, { fields, isDead });
    }
    fields.set(field, value);
  });
  return nodes;
}
