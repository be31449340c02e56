import type { Overlays } from '../../overlays.ts';
import type { ActiveFault } from '../fault.ts';

/** A fault that is an overlay on each of several devices. Its effect is the sum of what the overlays have touched. */
export function applyOverlays<Place, Overlay>(
  places: readonly Place[],
  overlaysOf: (place: Place) => Overlays<Overlay>,
  make: (place: Place) => Overlay & { readonly touched: number },
): ActiveFault {
  const laid = places.map((place) => {
    const overlays = overlaysOf(place);
    const overlay = make(place);
    overlays.add(overlay);
    return { overlays, overlay };
  });
  return {
    stop: () => {
      for (const { overlays, overlay } of laid) overlays.remove(overlay);
    },
    effects: () => laid.reduce((sum, { overlay }) => sum + overlay.touched, 0),
  };
}
