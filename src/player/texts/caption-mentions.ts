/** Finds what a caption names: servers, entries, commands, disks and clients. The picture highlights them. */
import type { CaptionMentions } from '../../picture/scene/logs/log-highlights';

type CaptionPart =
  | { readonly type: 'text'; readonly text: string }
  | { readonly type: 'server'; readonly text: string; readonly id: number }
  | { readonly type: 'entry'; readonly text: string };

const SERVER = String.raw`S\d`;
const ENTRY = String.raw`\b[Ee]ntr(?:y|ies)\s\d+(?:\s(?:to|and)\s\d+)?|条目\s?\d+(?:\s?(?:到|至|和)\s?\d+)?`;
const COMMAND = String.raw`\b[a-z]\w*(?:←|\+=)[\p{L}\p{N}]+`;
const NAMES = new RegExp(`(${SERVER}|${ENTRY}|${COMMAND})`, 'u');

export function splitCaption(caption: string): readonly CaptionPart[] {
  return caption.split(NAMES).map((text, i): CaptionPart => {
    if (i % 2 === 0) return { type: 'text', text };
    return /^S\d$/.test(text) ? { type: 'server', text, id: Number(text.slice(1)) } : { type: 'entry', text };
  });
}

export function mentionsInCaption(caption: string): CaptionMentions {
  const parts = splitCaption(caption);
  const entries = parts.filter(({ type }) => type === 'entry').map(({ text }) => text);
  return {
    servers: [...new Set(parts.flatMap((part) => (part.type === 'server' ? part.id : [])))],
    entries: [...new Set(entries.filter((text) => !/←|\+=/.test(text)).flatMap(indexesIn))],
    commands: [...new Set(entries.filter((text) => /←|\+=/.test(text)))],
    // Sentences about Raft in general are ignored: the picture may show a protocol without disks.
    disk: /\bdisks?\b|磁盘|写盘|落盘/.test(caption.replace(/Raft[^.。]*/g, '')),
    allLogs: /\bevery log\b|\ball (?:\w+ )?logs\b|(?:所有|每份)日志|份日志都/i.test(caption),
    client: /\bclients?\b|客户端/i.test(caption),
  };
}

function indexesIn(text: string): number[] {
  const [from, to = from] = (text.match(/\d+/g) ?? []).map(Number);
  if (!/\sto\s|到|至/.test(text)) return [...new Set([from, to])];
  return Array.from({ length: Math.max(0, to - from + 1) }, (_, i) => from + i);
}
