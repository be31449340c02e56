import { itemAt } from '../../../base/collections.ts';
import { type FlowRate, fairRates } from '../../../simulator/flows/fair-rates.ts';
import type { SharedResource, TransferDemand } from './shared-resource.ts';

interface Transfer {
  readonly loads: readonly TransferDemand[];
  readonly maxBytesPerS: number;
}

/** More rounds change the rates by about one percent. */
const ROUNDS = 8;

/**
 * The rates of transfers beside the clients. Copying pushes reads to other disks, which may be copying too. In that
 * case the rates are found again, each time with the mean of the copying so far (the method of successive averages).
 */
export function transferRates(transfers: readonly Transfer[]): FlowRate<SharedResource>[] {
  const queued = transfers.flatMap(({ loads }) => loads).filter(({ claim, factor }) => claim && factor > 0);
  const devices = Map.groupBy(queued, ({ resource }) => resource);
  for (const [device, demands] of devices) device.divide(demands);
  let rates = fairRates(transfers);
  const diverting = [...copyingOn(transfers, rates)].flatMap(([device, share]) =>
    device.divertsReadsAt(share) ? device : [],
  );
  if (diverting.length === 0) return rates;
  for (let round = 1; round <= ROUNDS; round++) {
    for (const [device, share] of copyingOn(transfers, rates)) device.copying += (share - device.copying) / round;
    for (const device of diverting) device.divide(devices.get(device) ?? []);
    rates = fairRates(transfers);
  }
  for (const device of devices.keys()) device.copying = 0;
  return rates;
}

/** The share of each device that the transfers take at these rates. */
function copyingOn(transfers: readonly Transfer[], rates: readonly FlowRate<SharedResource>[]) {
  const shares = new Map<SharedResource, number>();
  for (const [i, { loads }] of transfers.entries())
    for (const { resource, factor } of loads)
      if (resource.hasQueue) shares.set(resource, (shares.get(resource) ?? 0) + factor * itemAt(rates, i).bytesPerS);
  return shares;
}
