/** Formats the values of a user protocol as short text. */
import { isRecord } from '../../utils';
import type { JsonLikeFields, JsonLikeValue } from './behavior-types';

/** How many of a list's last elements are shown. */
const LAST = 3;

/** Formats a write as x=5, a list as its last elements, and an object as its fields. */
export function formatJsonLikeValue(value: JsonLikeValue): string {
  if (Array.isArray(value)) {
    const last = value.slice(-LAST).map(formatJsonLikeValue).join(' ');
    return value.length === 0 ? '[]' : `${value.length > LAST ? '… ' : ''}${last}`;
  }
  if (!isRecord(value)) return String(value);
  if ('key' in value && 'value' in value) return `${value.key}=${value.value}`;
  return `{${formatJsonLikeFields(value as JsonLikeFields)}}`;
}

export const formatJsonLikeFields = (fields: JsonLikeFields): string =>
  Object.entries(fields)
    .map(([name, value]) => `${name}: ${formatJsonLikeValue(value)}`)
    .join(', ');

/** Formats the new and changed fields as assignments, such as `me.term = 2`. */
export const formatChangedFields = (before: JsonLikeFields, after: JsonLikeFields): string =>
  Object.entries(after)
    .flatMap(([name, value]) => (before[name] === value ? [] : [`me.${name} = ${formatJsonLikeValue(value)}`]))
    .join(', ');
