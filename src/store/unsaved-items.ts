import { saveInPart } from './failed-saves';

/**
 * The changes to a stored list that the browser couldn't save. They're kept item by item, so that one that doesn't fit,
 * such as a large backup, doesn't hold up the later ones.
 */
export function unsavedItems<Item extends { readonly id: string | number }>() {
  /** Null stands for a removed item. */
  let unsaved = new Map<Item['id'], Item | null>();
  const appliedTo = (stored: readonly Item[]): readonly Item[] => [
    ...[...unsaved.values()].filter((item) => item !== null),
    ...stored.filter(({ id }) => !unsaved.has(id)),
  ];
  return {
    appliedTo,
    /** Whether this item, or any item, has a change that exists only in memory. */
    has: (id?: Item['id']): boolean => (id === undefined ? unsaved.size > 0 : unsaved.has(id)),
    forget: (): void => unsaved.clear(),
    /** Changes the list and saves as much as it can. Returns the new list, and whether this change was saved. */
    change(
      stored: readonly Item[],
      change: (all: readonly Item[]) => readonly Item[],
      save: (all: readonly Item[]) => boolean,
    ) {
      const before = byId(appliedTo(stored));
      const all = change([...before.values()]);
      if (save(all)) {
        unsaved.clear();
        return { all, isSaved: true };
      }
      const [after, inStorage] = [byId(all), byId(stored)];
      const changed = all.filter((item) => before.get(item.id) !== item);
      const waiting = byId(all.filter((item) => unsaved.has(item.id) && before.get(item.id) === item));
      const withoutWaiting = all.flatMap((item) => (waiting.has(item.id) ? (inStorage.get(item.id) ?? []) : item));
      const isSaved = waiting.size > 0 && saveInPart(() => save(withoutWaiting));
      const removed = stored.filter(({ id }) => !after.has(id)).map(({ id }) => [id, null] as const);
      unsaved = isSaved ? waiting : new Map<Item['id'], Item | null>([...byId(changed), ...waiting, ...removed]);
      return { all, isSaved };
    },
  };
}

const byId = <Item extends { readonly id: unknown }>(items: readonly Item[]) =>
  new Map<Item['id'], Item>(items.map((item) => [item.id, item]));
