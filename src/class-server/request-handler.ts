/**
 * Handles a class's HTTP requests. Phones can subscribe and vote, and only the instructor's key can control the class.
 */
import { randomUUID } from 'node:crypto';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { finished } from 'node:stream';
import { parseJson } from '../engine/utils';
import {
  isPhoneName,
  isPhoneServerId,
  isSittingChange,
  pollRoundKey,
  type ServerToLecturerMessage,
  type StorageTrouble,
} from '../presenting/sync/class-messages';
import { type ClassRoomEvent, ClassRoomModel } from './class-room';
import type { ClassEventLog } from './event-log';
import { createRateLimit } from './rate-limit';
import { createStateFeed } from './state-feed';

/** The size limits for request bodies, for a phone's vote and for the instructor's command. */
const MAX_VOTE_BYTES = 1000;
const MAX_CONTROL_BYTES = 30_000;

/** The minimum time between two votes from a phone, and between two updates of the instructor's counts. */
const THROTTLE_MS = 150;

/** How long a phone counts as connected between two requests. */
export const POLL_GRACE_MS = 10_000;

/** A phone's presence, which lasts for many requests. */
interface Visit {
  readonly connection: string;
  requests: number;
  expiry?: ReturnType<typeof setTimeout>;
}

/**
 * The rate limit for new phones from one network address. A whole lecture hall may share an address and join at once.
 */
export const NEW_NAMES = { burst: 1000, perSecond: 5 };

export interface ClassRoomOptions {
  /** The contents of the file that the instructor's page opens. */
  readonly lecture?: string;
  readonly newNames?: typeof NEW_NAMES;
}

interface ClassRoom {
  readonly handler: HttpRequestHandler;
  /** Sets the URL that phones open. */
  setAddress(address: string): void;
  /** Whether there are answers that the instructor hasn't saved. */
  hasUnsaved(): boolean;
}

export function createClassRequestHandler(
  { code, key, follow, append }: ClassEventLog,
  { lecture, newNames = NEW_NAMES }: ClassRoomOptions = {},
): ClassRoom {
  const admitsNewName = createRateLimit(newNames.burst, newNames.perSecond);
  const room = new ClassRoomModel();
  const visits = new Map<string, Visit>();
  const votedAt = new Map<string, number>();
  let forPhones = '';
  let isCounting = false;
  let isSaved = true;
  let trouble: StorageTrouble | null = null;

  const sittingId = () => `${code}.${room.sittingNumber}`;
  const counted = (): ServerToLecturerMessage => ({
    ...room.count(),
    steering: room.steering,
    sittingId: sittingId(),
    address: forPhones,
    trouble,
  });
  const phones = createStateFeed(() => room.steering);
  const desks = createStateFeed(counted);
  /** Votes arrive in bursts, so the counts are throttled. */
  const count = () => {
    if (isCounting) return;
    isCounting = true;
    setTimeout(() => {
      isCounting = false;
      desks.publish();
    }, THROTTLE_MS);
  };

  const onEvent = (event: ClassRoomEvent) => {
    const shown = room.steering;
    const counts = room.applyEvent(event);
    if (event.type === 'vote' && counts) isSaved = false;
    if (room.steering !== shown) phones.publish();
    count();
    return counts;
  };
  follow(onEvent, (found) => {
    trouble = found;
    // Failing their requests makes the phones show that they are offline. They reconnect by themselves.
    if (trouble === 'redisAway') phones.disconnect();
    count();
  });

  /** Appends an event only if it's valid, because invalid ones could fill a database that several processes share. */
  const tell = async (event: ClassRoomEvent) => room.accepts(event) && append(event);

  // `append` rejects while the log is unavailable. The phone is already gone, so there's nobody to tell.
  const leave = (phone: string, connection: string) =>
    void append({ type: 'leave', phone, connection }).catch(() => undefined);

  /** Keeps a phone in the room until its next request is overdue. One that hangs up has left at once. */
  const extendVisit = (phone: string, connection: string, response: ServerResponse) => {
    const known = visits.get(phone);
    const visit = known?.connection === connection ? known : { connection, requests: 0 };
    visits.set(phone, visit);
    visit.requests += 1;
    clearTimeout(visit.expiry);
    finished(response, (hasHungUp) => {
      visit.requests -= 1;
      if (visit.requests > 0) return;
      visit.expiry = setTimeout(
        () => {
          if (visits.get(phone) === visit) visits.delete(phone);
          leave(phone, connection);
        },
        hasHungUp ? 0 : POLL_GRACE_MS,
      ).unref();
    });
  };

  const listen = async (request: IncomingMessage, response: ServerResponse) => {
    const fields = queryOf(request);
    const phone = fields.get('phone');
    const server = Number(fields.get('server') ?? 0);
    const seen = fields.get('seen');
    if (!isPhoneName(phone) || !isPhoneServerId(server) || trouble === 'redisAway') return refuse(response, 503);
    // A phone's first poll always joins, because it may have chosen another server.
    const visit = seen && room.isConnected(phone) ? visits.get(phone) : undefined;
    const connection = visit?.connection ?? randomUUID();
    if (visit === undefined) {
      const isAdmitted = room.knows(phone) || admitsNewName(clientAddress(request, forPhones));
      if (!isAdmitted || !(await tell({ type: 'join', phone, connection, server }))) return refuse(response, 429);
    }
    extendVisit(phone, connection, response);
    phones.serve(response, seen);
  };

  const vote = async (request: IncomingMessage, response: ServerResponse) => {
    const value = await bodyOf(request, MAX_VOTE_BYTES);
    const { phone, ballot, round } = (value ?? {}) as Record<string, unknown>;
    if (!isPhoneName(phone)) return refuse(response, 400);
    // An answer that is sent again must not count for a later question.
    if (round !== undefined && round !== pollRoundKey(room.steering.question)) return refuse(response, 409);
    const now = Date.now();
    if (now - (votedAt.get(phone) ?? 0) < THROTTLE_MS) return refuse(response, 429);
    const question = room.steering.question ?? undefined;
    if (!(await tell({ type: 'vote', phone, ballot, question }))) return refuse(response, 409);
    votedAt.set(phone, now);
    response.writeHead(204).end();
  };

  const steer = async (request: IncomingMessage, response: ServerResponse) => {
    const steering = await bodyOf(request, MAX_CONTROL_BYTES);
    if (!(await tell({ type: 'steer', steering }))) return refuse(response, 400);
    response.writeHead(204).end();
  };

  /** Answers with the ID of the sitting after the change. */
  const changeSitting = async (request: IncomingMessage, response: ServerResponse) => {
    const change = await bodyOf(request, MAX_CONTROL_BYTES);
    if (!isSittingChange(change) || !(await tell({ type: 'sitting', change }))) return refuse(response, 400);
    response.writeHead(200, { 'Content-Type': 'text/plain' }).end(sittingId());
  };

  const ROUTES: Readonly<Record<string, (request: IncomingMessage, response: ServerResponse) => unknown>> = {
    [`GET /class/${code}/steering`]: listen,
    [`POST /class/${code}/vote`]: vote,
    [`GET /class/${key}/count`]: (request, response) => desks.serve(response, queryOf(request).get('seen')),
    [`POST /class/${key}/steer`]: steer,
    [`POST /class/${key}/sitting`]: changeSitting,
    [`GET /class/${key}/lecture.json`]: (_, response) =>
      lecture === undefined
        ? refuse(response, 404)
        : response.writeHead(200, { 'Content-Type': 'application/json' }).end(lecture),
    [`GET /class/${key}/answers.csv`]: (_, response) => {
      response.writeHead(200, {
        'Content-Type': 'text/csv; charset=utf-8',
        'Content-Disposition': 'attachment; filename="answers.csv"',
      });
      response.end(room.csv());
      isSaved = true;
    },
  };

  return {
    setAddress: (address) => {
      forPhones = address;
      count();
    },
    hasUnsaved: () => !isSaved,
    handler: (path, request, response) => {
      // Students type the code, and their keyboards add capitals. A final slash may have become `/index.html` by now.
      const [, typed, slash] = /^\/([^/]+)(\/(?:index\.html)?)?$/.exec(path) ?? [];
      if (typed?.toLowerCase() === code.toLowerCase()) {
        response.writeHead(302, { Location: `${slash === undefined ? '.' : '..'}/#class=${code}` }).end();
        return true;
      }
      if (!path.startsWith('/class/')) return false;
      response.setHeader('Cache-Control', 'no-store');
      const route = isOwnPage(request, forPhones) ? ROUTES[`${request.method} ${path}`] : undefined;
      if (route === undefined) refuse(response, 404);
      else Promise.resolve(route(request, response)).catch(() => refuse(response, 503));
      return true;
    },
  };
}

const queryOf = ({ url = '' }: IncomingMessage) => new URL(url, 'http://room').searchParams;

function refuse(response: ServerResponse, status: number): void {
  if (!response.headersSent) response.writeHead(status).end();
}

/**
 * Whether a request may be from our own page, which means that its Origin header is missing or matches.
 *
 * @param address the URL that phones open; behind a reverse proxy its host differs from the Host header
 */
function isOwnPage({ headers: { origin, host } }: IncomingMessage, address: string): boolean {
  const own = [`http://${host}`, `https://${host}`, ...(URL.canParse(address) ? [new URL(address).origin] : [])];
  return origin === undefined || own.includes(origin);
}

/**
 * The client's network address. With HTTPS there is a proxy in front, which appends the client to X-Forwarded-For.
 * Without a proxy that header could be forged, so it is ignored.
 */
function clientAddress({ headers, socket }: IncomingMessage, address: string): string {
  const forwarded = address.startsWith('https:') ? String(headers['x-forwarded-for'] ?? '') : '';
  return forwarded.split(',').at(-1)?.trim() || (socket.remoteAddress ?? '');
}

/** The JSON in a request's body, or null if it's longer than `most` bytes or isn't valid JSON. */
async function bodyOf(request: IncomingMessage, most: number): Promise<unknown> {
  const parts: Buffer[] = [];
  let length = 0;
  for await (const part of request) {
    length += part.length;
    if (length > most) return null;
    parts.push(part);
  }
  return parseJson(Buffer.concat(parts).toString('utf8')) ?? null;
}

/** Handles a request and returns true, or returns false so that the static files are served. */
export type HttpRequestHandler = (path: string, request: IncomingMessage, response: ServerResponse) => boolean;
