/** Parses `point at` lines, in either language. */
import type { Party, PointTarget } from '../../trace/step-subject';
import { excerpt, refuse, withinLimit } from '../scenario-errors';
import type { ParsedPoint } from '../scenario-types';
import { QUOTED, quote } from '../syntax/quotes';
import { findServer, unquote } from '../syntax/words';
import type { SourceLine } from '../tables/table-layout';

/** A server may be named `point`, so this matches the whole line. A row has a colon, or nothing but its log. */
export const POINT_LINE = new RegExp(`^(point at |指向 ?)([^":]{1,100}?)(?:[ ,:]*(${QUOTED}))?[.。]?$`, 'i');

const CLIENT = /^(?:(?:the )?client|客户端) ?(\d)?$/i;
const ENTRY = /^(.+?)(?:['’]s|,| ?的)? ?(?:entry|条目) ?(\d{1,9})$/i;
const ENTRY_FIRST = /^entry (\d{1,9}) (?:on|of|at|in) (.+)$/i;
const ARROW = /^(.+?)(?: to | ?(?:-+>|→|到|发给) ?)(.+?)(?: ?的(?:箭头|消息))?$/i;
const HELD = /^(?:held |扣住的 ?)(.+)$/i;

function partyOf(text: string, names: readonly string[]): Party | null {
  const [server, client] = [findServer(names, text), CLIENT.exec(text)];
  return server ? { type: 'server', id: server } : client && { type: 'client', id: Number(client[1] ?? 1) };
}

function targetOf(text: string, names: readonly string[]): PointTarget | null {
  const [holder, index] = ENTRY.exec(text)?.slice(1) ?? ENTRY_FIRST.exec(text)?.slice(1).reverse() ?? [];
  const server = holder && findServer(names, holder);
  if (server) return { type: 'entry', server, index: Number(index) };
  const [from, to] = (ARROW.exec(text)?.slice(1) ?? []).map((one) => partyOf(one, names));
  const named = partyOf(text, names) ?? (from && to ? ({ type: 'arrow', from, to } as const) : null);
  const rest = named ? undefined : HELD.exec(text)?.[1];
  const held = rest === undefined ? null : targetOf(rest, names);
  return held?.type === 'arrow' ? { ...held, isLate: true } : named;
}

/** Catches a label without its quotes, which would otherwise be taken for a target that doesn't exist. */
function refuseBareWords(keyword: string, text: string, names: readonly string[]): void {
  const words = text.split(' ');
  const count = words.findLastIndex((_, i) => targetOf(words.slice(0, i + 1).join(' '), names)) + 1;
  const rest = words.slice(count).join(' ');
  if (count === 0 || /^(?:to|到|->|→) /i.test(rest)) return;
  const hint = `${keyword}${words.slice(0, count).join(' ')} ${quote(rest)}`;
  refuse({ type: 'unknownLine', text: excerpt(keyword + text), hint });
}

/** @param place how many such lines come before this one in its step */
export function parsePoint({ line, text: typed }: SourceLine, place: number, names: readonly string[]): ParsedPoint {
  const [, keyword, text, quoted = ''] = POINT_LINE.exec(typed) ?? [];
  const words = unquote(quoted).replace(/\s+/g, ' ').trim();
  withinLimit('points', place + 1);
  withinLimit('label', [...words].length);
  const target = targetOf(text, names);
  if (target === null && quoted === '') refuseBareWords(keyword, text, names);
  return { line, name: text, target, words };
}
