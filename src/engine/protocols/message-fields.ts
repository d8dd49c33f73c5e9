/** Helpers for the message fields that the inspector shows. */
import type { MessageField } from '../trace/protocol-kit';
import type { WriteRequest } from './protocol-definition';

/** Converts an object to a list of fields in the same order, skipping undefined values. */
export const messageFields = (values: Readonly<Record<string, MessageField['value'] | undefined>>): MessageField[] =>
  Object.entries(values).flatMap(([name, value]) => (value === undefined ? [] : [{ name, value }]));

export const formatWrite = ({ key, value }: WriteRequest): string => `${key}=${value}`;

const MAX_LISTED = 4;

/** Formats a list, showing only the last items of a long one. */
export function formatList<Item>(items: readonly Item[], format: (item: Item, index: number) => string): string {
  const first = Math.max(0, items.length - MAX_LISTED);
  const listed = items.slice(first).map((item, i) => format(item, first + i));
  return `[${[...(first > 0 ? ['…'] : []), ...listed].join(', ')}]`;
}
