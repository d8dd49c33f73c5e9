/**
 * Reads a class's file, which has a header line for each time that the server started, and one event per line. Recovers
 * as much as possible from a damaged file.
 */
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { homedir } from 'node:os';
import { basename, join } from 'node:path';
import { errorResult, isRecord, okResult, parseJson, type Result } from '../engine/utils';
import {
  type ActivePollQuestion,
  isPhoneName,
  isPhoneServerId,
  isSittingChange,
  parsePhoneDisplayState,
  parsePollQuestion,
  pollRoundKey,
} from '../presenting/sync/class-messages';
import { type ClassRoomEvent, ClassRoomModel } from './class-room';
import { CLASS_IDLE_EXPIRY_SECONDS, type ClassSecrets, newClassSecrets } from './event-log';
import { fileErrorMessage } from './file-errors';

export const CLASS_FILE_FORMAT = 'raftarium-class/2';

/** Version 1 has no `sitting` events, so it reads as a class with one sitting. */
const READABLE_FORMATS: readonly unknown[] = ['raftarium-class/1', CLASS_FILE_FORMAT];

export interface ClassFile extends ClassSecrets {
  readonly path: string;
  /** The port in the URL that the phones have, if it's known. */
  readonly port?: number;
  /** The file's contents, which are empty for a new class. */
  readonly bytes: Buffer;
  readonly events: readonly ClassRoomEvent[];
  /** Sentences about what could not be read. */
  readonly damage: readonly string[];
}

const classFolder = (): string => join(homedir(), '.raftarium', 'classes');

export const newClassFile = (secrets: ClassSecrets, path?: string): ClassFile => ({
  ...secrets,
  path: path ?? join(classFolder(), `${new Date().toISOString().slice(0, 10)}-${secrets.code}.jsonl`),
  bytes: Buffer.alloc(0),
  events: [],
  damage: [],
});

/** The files of this user's classes that haven't expired, newest first. */
export function recentClassPaths(folder = classFolder()): string[] {
  const ageOf = (path: string) => Date.now() - (statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0);
  try {
    return readdirSync(folder)
      .filter((name) => name.endsWith('.jsonl'))
      .map((name) => join(folder, name))
      .filter((path) => ageOf(path) < CLASS_IDLE_EXPIRY_SECONDS * 1000)
      .sort((a, b) => ageOf(a) - ageOf(b));
  } catch {
    return [];
  }
}

type Header = ClassSecrets & { readonly port: number };

/** A line of the file. It's damaged if it's neither a header nor an event. */
interface Line {
  readonly number: number;
  readonly text: string;
  readonly header: Header | null;
  readonly event: ClassRoomEvent | null;
}

export function readClassFile(path: string): Result<ClassFile> {
  let bytes: Buffer;
  try {
    bytes = readFileSync(path);
  } catch (error) {
    return errorResult(fileErrorMessage(error, path));
  }
  const lines = parseLines(bytes.toString('utf8'));
  const header = lines.findLast((line) => line.header !== null)?.header;
  // Each start appends a header, so a newer version may have continued an older file.
  const formats = lines.map(({ text }) => /"format":"(raftarium-class\/\d+)"/.exec(text)?.[1] ?? CLASS_FILE_FORMAT);
  const isNewer = formats.some((format) => !READABLE_FORMATS.includes(format));
  if (isNewer || (!header && lines.every(({ event }) => event === null)))
    return errorResult(`${path} is not a class in the format ${CLASS_FILE_FORMAT}`);
  const { events, saved, lost } = recoverEvents(lines);
  const damaged = [...new Set(lines.filter(isDamaged).map(({ number }) => number))];
  const { isNewAddress, ...secrets } = header ? { ...header, isNewAddress: false } : salvageHeader(lines[0].text, path);
  const damage = [
    ...(damaged.length > 0 ? [`${path} is damaged: ${listLines(damaged)} cannot be read.`] : []),
    ...(damaged.length + lost > 0 ? [`Answers recovered: ${saved}. Answers lost: ${countLost(lines, lost)}.`] : []),
    ...(isNewAddress ? [`The header of ${path} is lost, so the class has new addresses.`] : []),
  ];
  return okResult({ ...secrets, path, bytes, events, damage });
}

const isDamaged = ({ header, event }: Line): boolean => header === null && event === null;

/** The usual length of a line with an answer, used if the file has no readable one. */
const USUAL_VOTE_LENGTH = 160;

/**
 * Describes how many answers were lost. For unreadable lines, the number is estimated from their length.
 *
 * @param orphans the number of answers that are readable but whose question isn't
 */
function countLost(lines: readonly Line[], orphans: number): string {
  const vote = lines.find(({ event }) => event?.type === 'vote')?.text.length ?? USUAL_VOTE_LENGTH;
  const unread = lines.filter(isDamaged).map(({ text }) => Math.max(1, Math.round(text.length / (vote + 1))));
  if (unread.length === 0) return String(orphans);
  const room = `what stood in the damage, which has room for about ${unread.reduce((sum, count) => sum + count)}`;
  return orphans === 0 ? room : `${orphans} whose question is gone, and ${room}`;
}

const MAX_LISTED_LINES = 5;

function listLines(numbers: readonly number[]): string {
  const more = numbers.length - MAX_LISTED_LINES;
  const listed = numbers.slice(0, MAX_LISTED_LINES).join(', ');
  return `${numbers.length === 1 ? 'line' : 'lines'} ${listed}${more > 0 ? ` and ${more} more` : ''}`;
}

function parseLines(content: string): Line[] {
  return content.split('\n').flatMap((line, i) =>
    line
      // In a damaged file, a line break may be missing.
      .split(/(?=\{"type":")/)
      // Trimming also removes a byte order mark.
      .map((text) => text.trim())
      .filter((text) => text !== '')
      .map((text) => {
        const value = parseRecord(text);
        return { number: i + 1, text, header: parseHeader(value), event: parseEvent(value) };
      }),
  );
}

function parseRecord(text: string): Record<string, unknown> {
  const value = parseJson(text);
  return isRecord(value) ? value : {};
}

const parseHeader = ({ format, code, key, port }: Record<string, unknown>): Header | null =>
  READABLE_FORMATS.includes(format) && typeof code === 'string' && typeof key === 'string' && isPort(port)
    ? { code, key, port }
    : null;

const isPort = (value: unknown): value is number =>
  typeof value === 'number' && Number.isInteger(value) && value >= 0 && value <= 65_535;

function parseEvent(value: Record<string, unknown>): ClassRoomEvent | null {
  const { type, phone, connection, server, ballot, change } = value;
  if (type === 'restart') return { type };
  if (type === 'sitting') return isSittingChange(change) ? { type, change } : null;
  if (type === 'steer') {
    const steering = parsePhoneDisplayState(value.steering);
    return steering && { type, steering };
  }
  if (!isPhoneName(phone)) return null;
  if (type === 'vote' && Array.isArray(ballot))
    return { type, phone, ballot, question: parsePollQuestion(value.question) ?? undefined };
  if (typeof connection !== 'string') return null;
  if (type === 'join' && isPhoneServerId(server)) return { type, phone, connection, server };
  return type === 'leave' ? { type, phone, connection } : null;
}

/** Reads what is left of a damaged header. The class code may also be in the file's name. */
function salvageHeader(text: string, path: string) {
  const code = /"code":"(\w+)"/.exec(text)?.[1] ?? /^\d{4}-\d\d-\d\d-(\w+)\.jsonl$/.exec(basename(path))?.[1];
  const key = /"key":"([\w-]+)"/.exec(text)?.[1];
  const port = Number(/"port":(\d+)\}/.exec(text)?.[1]);
  const fresh = newClassSecrets('online');
  return {
    code: code ?? fresh.code,
    key: key ?? fresh.key,
    port: isPort(port) ? port : undefined,
    isNewAddress: code === undefined || key === undefined,
  };
}

/**
 * Replays the readable events. Only accepted votes were written, so if one is not accepted now, the line that began its
 * sitting, asked its question, or connected its phone is lost. That event is then reconstructed.
 */
function recoverEvents(lines: readonly Line[]) {
  const room = new ClassRoomModel();
  const events: ClassRoomEvent[] = [];
  const apply = (event: ClassRoomEvent) => room.applyEvent(event) && events.push(event) > 0;
  /** Set after a damaged line that may have asked a question, until the instructor's next command. */
  let gap: { readonly question: ActivePollQuestion | null; readonly answered: ReadonlySet<string> } | null = null;
  let answered = new Set<string>();
  let lost = 0;
  /** The number that the file gives the current sitting. */
  let sitting = 1;
  for (const [i, line] of lines.entries()) {
    const { event } = line;
    if (isDamaged(line) && !line.text.includes('"phone"'))
      gap = { question: questionAtGap(lines, i), answered: new Set(answered) };
    if (event?.type === 'steer') [gap, answered] = [null, new Set()];
    if (event?.type !== 'vote') {
      if (event !== null) apply(event);
      sitting = Math.max(sitting, room.sittingNumber);
      continue;
    }
    const { phone } = event;
    const question = event.question ?? gap?.question ?? null;
    if ((question?.sitting ?? 1) > sitting) apply({ type: 'sitting', change: 'new' });
    sitting = Math.max(sitting, question?.sitting ?? 1);
    const asked = room.steering.question;
    if (question !== null && !(asked?.isOpen && pollRoundKey(asked) === pollRoundKey(question)))
      apply({ type: 'steer', steering: { question: { ...question, isOpen: true }, look: null } });
    // If all of a sitting's answers are lost, the later sittings have lower numbers than their votes say.
    const vote = { ...event, question: event.question && (room.steering.question ?? undefined) };
    if (!room.accepts(vote))
      apply({ type: 'join', phone, connection: '', server: room.steering.question?.server ?? 0 });
    // An answer to an unknown question must not replace the same phone's answer to the previous one.
    const isDoubtful = question === null && gap?.answered.has(phone);
    if (isDoubtful || !apply(vote)) lost += 1;
    answered.add(phone);
  }
  return { events, saved: room.answerCount(), lost };
}

/**
 * Guesses the question for votes that don't name one. It's the question that's still readable in the damaged line, or
 * else the one that the instructor's next command closes. Null if there's neither.
 */
function questionAtGap(lines: readonly Line[], at: number): ActivePollQuestion | null {
  const shown = parsePollQuestion(parseRecord(/\{"id":[^}]*\}/.exec(lines[at].text)?.[0] ?? ''));
  if (shown !== null) return shown;
  const next = lines.find(({ event }, i) => i > at && event?.type === 'steer')?.event;
  const question = next?.type === 'steer' ? parsePhoneDisplayState(next.steering)?.question : null;
  return question?.isOpen === false ? question : null;
}
