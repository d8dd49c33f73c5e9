/** Short labels for log entries. */
import type { Command, Configuration, ServerId } from '../../engine/cluster-model';

/**
 * The label of a configuration entry: the voters, with the change if there is one (123+4 or 123−4), or both halves of a
 * joint configuration (123/345).
 */
export function configurationEntryLabel({ voters, next }: Configuration, before: readonly ServerId[] | null): string {
  if (next !== null) return `${voters.join('')}/${next.join('')}`;
  const come = before === null ? [] : voters.filter((id) => !before.includes(id));
  const gone = before === null ? [] : before.filter((id) => !voters.includes(id));
  if (come.length + gone.length !== 1) return voters.join('');
  const stay = voters.filter((id) => !come.includes(id)).join('');
  return come.length > 0 ? `${stay}+${come[0]}` : `${stay}−${gone[0]}`;
}

/** A value without a key is written to x. So x may be left out, and no other key. */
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
