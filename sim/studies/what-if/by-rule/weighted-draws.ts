import { itemAt, sumOf } from '../../../base/collections.ts';

/** Returns a function that draws an item by its weight. */
export function weightedChoice<Item>(items: readonly Item[], weigh: (item: Item) => number, random: () => number) {
  const weights = items.map(weigh);
  const highest = Math.max(...weights);
  return (): Item => {
    for (;;) {
      const i = Math.floor(random() * items.length);
      if (random() * highest <= itemAt(weights, i)) return itemAt(items, i);
    }
  };
}

/**
 * Each item's chance to be among `count` different ones that are drawn by weight. A light item gets more than its
 * weight asks, because the heavy ones leave the draw early. The chance is exact if the other items weigh the same.
 */
export function chancesToBeDrawn(weights: readonly number[], count: number): readonly number[] {
  const { length } = weights.filter((weight) => weight > 0);
  if (length <= count) return weights.map((weight) => Number(weight > 0));
  let items = weights.map((weight) => ({ weight, undrawn: Number(weight > 0) }));
  for (let drawn = 0; drawn < count; drawn++) {
    const itemsLeft = sumOf(items, ({ undrawn }) => undrawn);
    const weightLeft = sumOf(items, ({ weight, undrawn }) => weight * undrawn);
    items = items.map(({ weight, undrawn }) => {
      const rivalWeight = ((length - 1 - drawn) * (weightLeft - weight * undrawn)) / (itemsLeft - undrawn);
      return { weight, undrawn: (undrawn * rivalWeight) / (rivalWeight + weight) };
    });
  }
  return items.map(({ weight, undrawn }) => (weight > 0 ? 1 - undrawn : 0));
}
