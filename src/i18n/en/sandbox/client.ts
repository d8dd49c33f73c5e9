/** Client operations and their outcomes. */
import { formatDuration, formatNumber } from '../../format-numbers';
import { commonPhrases } from '../core/common-phrases';

const { server } = commonPhrases;

/** The state of one client operation. Server and index are 0 if there is none. */
export interface OperationTextParams {
  readonly outcome:
    | 'ok'
    | 'fail'
    | 'read'
    | 'unknown'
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
  /** The value that was read; null if the key is empty. */
  readonly value: string | null;
  /** Virtual microseconds since the start. */
  readonly age: number;
  readonly attempts: number;
}

const outcome = ({ outcome: type, target, index, value, age, attempts }: OperationTextParams): string => {
  switch (type) {
    case 'ok':
      // Not every protocol numbers what is done.
      return `ok${index === 0 ? '' : `, committed at ${formatNumber(index)}`} after ${formatDuration(age)}`;
    case 'read':
      return `${value === null || value === '' ? 'is empty' : `is ${value}`}, read at ${formatNumber(index)} after ${formatDuration(age)}`;
    case 'fail':
      if (index === 0) return value === null ? 'refused' : `refused: the value ${value} came first`;
      return `nothing changed: ${value === null || value === '' ? 'it is empty' : `it is ${value}`}, found at ${formatNumber(index)}`;
    case 'unknown':
      return `gave up after ${formatDuration(age)}, outcome unknown`;
    case 'unread':
      return `gave up after ${formatDuration(age)}, no answer`;
    case 'waiting':
      return `entry ${formatNumber(index)} waits for a majority`;
    case 'older':
      return `entry ${formatNumber(index)} waits for an entry of this term`;
    case 'answering':
      return `committed at ${formatNumber(index)}, the reply is on its way`;
    case 'unheard':
      return `committed at ${formatNumber(index)}, but the client has not heard of it`;
    case 'deleted':
      return 'deleted, never committed';
    case 'reading':
      return `waits until a majority confirms ${server(target)}`;
    case 'stuck':
      return `no reply; index ${formatNumber(index)} cannot commit`;
    case 'down':
      return `${server(target)} is down; the client will ask again`;
    case 'awaits':
      return `waits for ${server(target)}, which is down`;
    case 'asked':
      return `no reply yet, asked ${attempts} times`;
    case 'sent':
      return 'no reply yet';
  }
};

export const clientTexts = {
  to: (id: number) => `to ${server(id)}`,
  outcome,
  none: 'Nobody has asked for anything.',
  noClients: 'This run has no clients.',
  target: 'Server to ask',
  /**
   * Whom a client asks by default: any server, the one that answered last or, if that has crashed, the leader once
   * there is one.
   */
  toAnybody: 'To any server',
  toLast: (id: number) => `To ${server(id)} again`,
  toCrashed: (id: number) => `To ${server(id)}, which is down`,
  toLeader: (id: number) => `To ${server(id)}, who leads`,
  toServer: (id: number) => `To ${server(id)}`,
  operation: 'Operation',
  /** An operation as one types it: "x? stale". */
  written: (operation: string): string => operation,
  placeholder: 'x ← 8',
  read: 'Read',
  send: 'Send',
  held: (operations: readonly string[]): string => `Next in line: ${operations.join(', ')}`,
  badOperation: (onlyWrites: boolean): string =>
    onlyWrites
      ? 'Write x ← 8 to set. Here, this protocol takes only writes.'
      : 'Write x ← 8 to set, x += 8 to append, x++ to add one, x:1→2 to compare and set, x? to read.',
  more: 'More operations and ways to read',
};
