/** Short labels for log entries. */
import type { Command, Configuration, ServerId } from '../../engine/cluster-model';

/** The wording for membership changes. */
export interface MembershipChangeTexts {
  add(ids: readonly ServerId[]): string;
  remove(ids: readonly ServerId[]): string;
  members(ids: readonly ServerId[]): string;
  joint(voters: readonly ServerId[], next: readonly ServerId[]): string;
  /** The entry that ends a joint configuration. */
  newOnly(ids: readonly ServerId[]): string;
}

/** Symbols for places that have no room for words. */
const SIGNS: MembershipChangeTexts = {
  add: (ids) => `+S${ids.join(',')}`,
  remove: (ids) => `−S${ids.join(',')}`,
  members: (ids) => `S${ids.join(',')}`,
  joint: (voters, next) => `${voters.join('')}/${next.join('')}`,
  newOnly: (ids) => `S${ids.join(',')}`,
};

/**
 * Describes what a configuration entry changes. If it both adds and removes servers, the label lists the new voters.
 */
export function configurationEntryLabel(
  { voters, next }: Configuration,
  before: Configuration | null,
  words = SIGNS,
): string {
  if (next !== null) return words.joint(voters, next);
  if (before?.next) return words.newOnly(voters);
  const come = before === null ? [] : voters.filter((id) => !before.voters.includes(id));
  const gone = before === null ? [] : before.voters.filter((id) => !voters.includes(id));
  if (come.length > 0 === gone.length > 0) return words.members(voters);
  return come.length > 0 ? words.add(come) : words.remove(gone);
}

/** Shortens a label such as x←1 to its value, because x is the default key. Any other key has to stay in the label. */
export const withoutDefaultKey = (label: string): string => label.replace(/^x[←=]/, '');

/**
 * A command in short form: x←1, x+=1 for append, x? for get, x++, x:1→2 for cas. `noop` is the word for an empty
 * command.
 */
export function logCommandLabel(command: Command, noop: string): string {
  if (command.type === 'noop') return noop;
  if (command.type === 'configuration') return configurationEntryLabel(command.configuration, null);
  if (command.type === 'opaque') return command.text;
  const { operation } = command;
  switch (operation.type) {
    case 'get':
    case 'read':
      return `${operation.key}?`;
    case 'text':
      return operation.text;
    case 'put':
      return `${operation.key}←${operation.value}`;
    case 'append':
      return `${operation.key}+=${operation.value}`;
    case 'inc':
      return `${operation.key}++`;
    case 'cas':
      return `${operation.key}:${operation.expected ?? '∅'}→${operation.value}`;
  }
}

/** A term in a tight space. A bare number beside a command would be read as an index. */
export const shortTerm = (term: number | string): string => `T${term}`;
