/** Client operations and their outcomes. */
import { formatDuration, formatNumber } from '../../format-numbers';
import { commonPhrases } from '../core/common-phrases';

const { server } = commonPhrases;

/** The state of one client operation. `target` and `index` are 0 if there's no server or index. */
export interface OperationTextParams {
  readonly outcome:
    | 'ok'
    | 'fail'
    | 'read'
    | 'unknown'
    /** The client gave up on a read. */
    | 'unread'
    | 'waiting'
    | 'older'
    | 'reading'
    | 'stuck'
    | 'answering'
    | 'unheard'
    | 'deleted'
    | 'down'
    | 'awaits'
    | 'asked'
    | 'sent';
  readonly target: number;
  readonly index: number;
  /** The value in the reply, such as the one that was read. Null if there's no such value or no reply. */
  readonly value: string | null;
  /** How long the operation took, in virtual microseconds, or 0 if it's still pending. */
  readonly age: number;
  readonly attempts: number;
}

const outcome = ({ outcome: type, target, index, value, age, attempts }: OperationTextParams): string => {
  switch (type) {
    case 'ok':
      // Not every protocol gives its operations an index.
      return `ok${index === 0 ? '' : `, committed at index ${formatNumber(index)}`} after ${formatDuration(age)}`;
    case 'read':
      return `${value === null || value === '' ? 'is empty' : `is ${value}`}, read at index ${formatNumber(index)} after ${formatDuration(age)}`;
    case 'fail':
      if (index === 0) return value === null ? 'rejected' : `rejected because ${value} came first`;
      return `not changed because ${value === null || value === '' ? 'the key is empty' : `the value is ${value}`} (checked at index ${formatNumber(index)})`;
    case 'unknown':
      return `gave up after ${formatDuration(age)}, outcome unknown`;
    case 'unread':
      return `gave up after ${formatDuration(age)} with no reply`;
    case 'waiting':
      return `entry ${formatNumber(index)} is waiting for a majority`;
    case 'older':
      return `entry ${formatNumber(index)} is waiting for an entry from the current term`;
    case 'answering':
      return `committed at index ${formatNumber(index)}; the reply is in flight`;
    case 'unheard':
      return `committed at index ${formatNumber(index)}, but the client hasn’t been told`;
    case 'deleted':
      return 'deleted before it committed';
    case 'reading':
      return `waiting for a majority to confirm that ${server(target)} is the leader`;
    case 'stuck':
      return `no reply; index ${formatNumber(index)} can’t commit`;
    case 'down':
      return `${server(target)} is down; the client will retry`;
    case 'awaits':
      return `waiting for ${server(target)}, which is down`;
    case 'asked':
      return `no reply after ${attempts} attempts`;
    case 'sent':
      return 'no reply yet';
  }
};

export const clientTexts = {
  to: (id: number) => `to ${server(id)}`,
  outcome,
  none: 'No requests yet.',
  noClients: 'This run has no clients.',
  target: 'Target server',
  /**
   * Labels for the client's default target. The client stays with the server that it knows as the leader. If it knows
   * none, or that server has crashed or stepped down, the request goes to the current leader, if there is one.
   */
  toAnybody: 'To any server',
  toLast: (id: number) => `To ${server(id)} again`,
  toCrashed: (id: number) => `To ${server(id)}, which is down`,
  toLeader: (id: number) => `To ${server(id)}, the leader`,
  toOldLeader: (id: number) => `To ${server(id)} (old leader)`,
  toNewLeader: (id: number) => `To ${server(id)} (new leader)`,
  toServer: (id: number) => `To ${server(id)}`,
  operation: 'Operation',
  /** Shows an operation the way the reader would type it, such as "x? stale". */
  written: (operation: string): string => operation,
  example: (value: string) => `x ← ${value}`,
  read: 'Read',
  send: 'Send',
  badOperation: (onlyWrites: boolean): string =>
    onlyWrites
      ? 'This protocol supports only writes here. Type x ← 8 to set a value.'
      : 'Type x ← 8 to set, x += 8 to append, x++ to increment, x:1→2 to compare and set, or x? to read.',
  more: 'More operations',
  stale: (value: string | null, newer: string) =>
    `stale: returned ${value || 'nothing'}, but ${newer} was already committed`,
};
