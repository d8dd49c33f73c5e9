/** `raftarium class`: serves the page to a room, where phones answer what the lecture asks. */
import { existsSync } from 'node:fs';
import { renderUnicodeCompact } from 'uqr';
import { type ClassEventLog, createMemoryClassLog, newClassSecrets } from '../class-server/event-log';
import {
  type ClassLogFile,
  createFileClassLog,
  newClassLogPath,
  readClassLogFile,
  recentClassLogFiles,
} from '../class-server/file-event-log';
import { isPrivateAddress, lanAddresses, watchLanAddresses } from '../class-server/network-addresses';
import { createRedisClassLog } from '../class-server/redis-event-log';
import { createClassRequestHandler } from '../class-server/request-handler';
import { simulatePhones } from '../class-server/simulated-phones';
import { lectureFromJson } from '../engine/share/lecture-file';
import { errorResult, okResult, type Result } from '../engine/utils';
import { MAX_PHONES } from '../player/sync/class-room';
import {
  type CliFlags,
  parseCommandLine,
  printHelpIfAsked,
  printUsageError,
  readIntegerFlag,
  readTextFile,
} from './arguments';
import { DEFAULT_PORT } from './package-info';
import { browserHostName, type ServeSiteHooks, serveSite } from './serve';

const HELP = `
Serves the page to all in your network. Their phones answer what your lecture asks. Ctrl+C ends it.
Started again within twelve hours, it resumes the class: the same address, with all answers.

  raftarium class [my.lecture.json] [--port ${DEFAULT_PORT}] [--host 0.0.0.0] [--no-open] [--new] [--room FILE]
                  [--rehearse 300] [--redis redis://HOST:6379] [--address https://class.example.org/]

  FILE          a saved lecture to present
  --port N      where to serve it; if that is in use, the next free port
  --host H      the address of this computer to use, if it has several
  --no-open     opens no browser
  --new         begins a new class
  --room FILE   keeps the class in this file, not in ~/.raftarium/classes; resumes it whatever its age
  --rehearse N  adds N phones of its own, which answer at random, and says how long that takes; keeps nothing
  --redis URL   shares the class with all processes that name the same Redis database
  --address A   where phones find it, if that is not this computer
`;

const warn = (text: string) => void process.stderr.write(`${text}\n`);

export async function main(argv: string[]): Promise<number> {
  if (printHelpIfAsked(argv, HELP)) return 0;
  const read = parseCommandLine(argv, {
    port: { type: 'string' },
    host: { type: 'string' },
    'no-open': { type: 'boolean' },
    new: { type: 'boolean' },
    room: { type: 'string' },
    rehearse: { type: 'string' },
    redis: { type: 'string' },
    address: { type: 'string' },
  });
  if (!read.ok) return printUsageError('class', read.error);
  const { flags, positionals } = read.value;
  const phones = readIntegerFlag(flags, 'rehearse', 0, MAX_PHONES, 0);
  if (!phones.ok) return printUsageError('class', phones.error);
  const host = typeof flags.host === 'string' ? flags.host : '0.0.0.0';
  const address = typeof flags.address === 'string' ? flags.address : undefined;
  if (address !== undefined && !URL.canParse(address))
    return printUsageError('class', `--address ${address} is no address.`);
  const lecture = readLecture(positionals);
  if (!lecture.ok) return printUsageError('class', lecture.error);
  const port = readIntegerFlag(flags, 'port', 0, 65_535, DEFAULT_PORT);
  if (!port.ok) return printUsageError('class', port.error);
  const storage = await chooseStorage(flags, phones.value > 0);
  if (!storage.ok) return printUsageError('class', storage.error);

  const endings: (() => void)[] = [];
  const siteAt = (found: number): ServeSiteHooks => {
    const { log, note } = storage.value.open(found);
    const { code, key } = log;
    const room = createClassRequestHandler(log, lecture.value);
    const own = `http://${browserHostName(host)}:${found}/`;
    const invite = (addresses: readonly string[]): string => {
      const forPhones = new URL(code, address ?? `http://${browserHostName(addresses[0] ?? host)}:${found}/`).href;
      room.setAddress(forPhones);
      const warnings = addresses.filter((one) => !isPrivateAddress(one)).map(publicWarning);
      return [renderUnicodeCompact(forPhones, { border: 2 }), ...warnings, `For the phones: ${forPhones}`].join('\n');
    };
    endings.push(log.close);
    if (host === '0.0.0.0' && address === undefined)
      endings.push(watchLanAddresses((all) => process.stdout.write(`The network has changed.\n${invite(all)}\n`)));
    if (phones.value > 0) simulatePhones(own.replace('localhost', '127.0.0.1').slice(0, -1), code, key, phones.value);
    const desk = `#class=${code}&key=${key}`;
    const hash = lecture.value === undefined ? desk : `${desk}&present`;
    return {
      hash,
      handler: room.handler,
      exitWarning: () => (room.hasUnsaved() && !log.isDurable() && phones.value === 0 ? UNSAVED : null),
      announcement: [
        invite(host === '0.0.0.0' ? lanAddresses() : [host]),
        `For you alone: ${new URL(desk, address ?? own).href}`,
        ...(hash === desk ? [] : [`Your lecture: ${new URL(hash, address ?? own).href}`]),
        ...(note === undefined ? [] : [note]),
      ].join('\n'),
    };
  };
  const firstPort = flags.port === undefined ? (storage.value.port ?? DEFAULT_PORT) : port.value;
  const exitCode = await serveSite({ port: firstPort, host, opensBrowser: flags['no-open'] !== true }, siteAt);
  for (const end of endings) end();
  return exitCode;
}

/** The text of the lecture that the command line names, if any. */
function readLecture([path, ...others]: readonly string[]): Result<string | undefined> {
  if (path === undefined) return okResult(undefined);
  if (others.length > 0) return errorResult(`name one lecture, not ${others.length + 1}`);
  const text = readTextFile(path);
  if (!text.ok) return text;
  const lecture = lectureFromJson(text.value);
  if (lecture.ok) return lecture.value.steps.length > 0 ? text : errorResult(`${path} has no steps`);
  const { code, detail } = lecture.fault;
  if (code === 'newer') return errorResult(`${path} was made by a newer version of Raftarium`);
  if (code === 'invalid') return errorResult(`${path} cannot be read: ${detail}`);
  return errorResult(`${path} is not a lecture; on the page Teach, "Save as a file" writes one`);
}

/** Where the class log is stored: in a file or in Redis. */
interface Storage {
  /** The port of the class that would be resumed. */
  readonly port?: number;
  open(port: number): { readonly log: ClassEventLog; readonly note?: string };
}

async function chooseStorage(
  { redis, room, address, new: isNew }: CliFlags,
  isRehearsal: boolean,
): Promise<Result<Storage>> {
  if (room !== undefined && (redis !== undefined || isRehearsal))
    return errorResult(`--room cannot be used with ${isRehearsal ? '--rehearse' : '--redis'}`);
  if (typeof redis === 'string') {
    try {
      const log = await createRedisClassLog(redis, { isNew: isNew === true, warn });
      return okResult({ open: () => ({ log }) });
    } catch (error) {
      const isMissing = (error as NodeJS.ErrnoException).code === 'ERR_MODULE_NOT_FOUND';
      return errorResult(isMissing ? NO_CLIENT : `There is no Redis at ${redis}: ${(error as Error).message}`);
    }
  }
  const secrets = newClassSecrets(address === undefined ? 'hall' : 'online');
  if (isRehearsal) return okResult({ open: () => ({ log: createMemoryClassLog(secrets) }) });
  if (typeof room === 'string' && existsSync(room)) {
    if (isNew) return errorResult(`${room} exists; name another file for a new class`);
    const file = readClassLogFile(room);
    return file.ok ? okResult({ port: file.value.port, open: () => openFile(file.value) }) : file;
  }
  const path = typeof room === 'string' ? room : newClassLogPath(secrets.code);
  const recent = isNew || room !== undefined ? [] : recentClassLogFiles();
  return okResult({
    port: recent[0]?.port,
    // Only one process can bind a port, so no two resume the same class.
    open: (port) => {
      const same = recent.find((file) => file.port === port);
      const { log, note } = openFile(same ?? { ...secrets, path, port, events: null });
      if (same !== undefined || recent.length === 0) return { log, note };
      return {
        log,
        note: `${note}\nYour last class had port ${recent[0].port}. It is in ${recent[0].path}, for --room.`,
      };
    },
  });
}

function openFile(file: ClassLogFile): ReturnType<Storage['open']> {
  const log = createFileClassLog(file, warn);
  if (file.events !== null) return { log, note: `The class in ${file.path} goes on. --new begins another.` };
  return { log, note: log.isDurable() ? `The class is kept in ${file.path}.` : 'The class is not kept.' };
}

const UNSAVED = 'The answers are not saved yet: your own page does that. Ctrl+C once more ends the class without them.';

const NO_CLIENT =
  'Redis needs one more package: npx -p raftarium -p @redis/client raftarium class --redis URL, or install @redis/client.';

const publicWarning = (address: string): string =>
  `Take care: ${address} may be reached from outside the local network. Name another address with --host.`;
