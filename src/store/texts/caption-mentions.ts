/** Finds the names of servers, entries and commands in a caption. */
import type { StepSubject } from '../../engine/trace/step-subject';

export type CaptionPart =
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

/**
 * Infers what a caption is about, for captions that don't come with a subject, such as those that an instructor wrote.
 */
export function mentionsInCaption(caption: string): StepSubject {
  return {
    servers: [...new Set(splitCaption(caption).flatMap((part) => (part.type === 'server' ? part.id : [])))],
    // Sentences about Raft in general are ignored: the picture may show a protocol without disks.
    disk: /\bdisks?\b|磁盘|写盘|落盘/.test(caption.replace(/Raft[^.。]*/g, '')),
    client: /\bclients?\b|客户端/i.test(caption),
  };
}
