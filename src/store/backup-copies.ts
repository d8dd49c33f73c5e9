/** The label on a scenario or lecture that a backup added next to one that it could be mistaken for. */

interface Work {
  readonly isFromBackup?: true | undefined;
}

/** What two pieces of work can be mistaken by, such as their name. One shared trait is enough. */
type TraitsOf<Item> = (item: Item) => readonly string[];

/** Returns a function that tells whether an item could be mistaken for one of these. */
export function resemblesAny<Item>(all: readonly Item[], traitsOf: TraitsOf<Item>): (item: Item) => boolean {
  const taken = new Set(all.flatMap(traitsOf));
  return (item) => traitsOf(item).some((trait) => taken.has(trait));
}

/** Returns a function that tells whether an item shows the label, which it does while the other one is still there. */
export function labelsAmong<Item extends Work>(all: readonly Item[], traitsOf: TraitsOf<Item>) {
  const resemblesLocal = resemblesAny(
    all.filter(({ isFromBackup }) => !isFromBackup),
    traitsOf,
  );
  return (item: Item): boolean => item.isFromBackup === true && resemblesLocal(item);
}

/** Whether it's a number of milliseconds since 1970 that can be shown as a date. */
export const isTime = (value: unknown): value is number =>
  typeof value === 'number' && !Number.isNaN(new Date(value).getTime());
