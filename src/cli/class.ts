/** `raftarium class` serves the site to a classroom, where students answer the lecture's questions on their phones. */
import { renderUnicodeCompact } from 'uqr';
import { MAX_PHONES } from '../class-server/class-room';
import { isPrivateAddress, lanAddresses, watchLanAddresses } from '../class-server/network-addresses';
import { createClassRequestHandler, NEW_NAMES } from '../class-server/request-handler';
import { simulatePhones } from '../class-server/simulated-phones';
import { beginsAsScenario, compileLesson, describeEach } from '../engine/scenario-text';
import { createLecture, LECTURE_LIMITS, lectureFromJson, lectureToJson } from '../engine/share/lecture-file';
import { runLinkErrorMessage } from '../engine/share/link-errors';
import { scenarioErrorTexts } from '../i18n/en/scenario-text/scenario-errors';
import {
  defineCommand,
  parseCommandLine,
  readIntegerFlag,
  readTextFile,
  UsageError,
  valueOrUsageError,
} from './arguments';
import { chooseClassStorage } from './class-storage';
import { DEFAULT_PORT } from './package-info';
import { type ServeSiteHooks, serveSite, siteUrl } from './serve';

const HELP = `
Serves the page on your local network so that students can answer questions on their phones. Press Ctrl+C to stop.
If you restart within 12 hours, the class resumes with the same URL and all its answers.

  raftarium class [my.lecture.json] [--port ${DEFAULT_PORT}] [--host 0.0.0.0] [--no-open] [--new] [--room FILE]
                  [--rehearse 300] [--redis redis://HOST:6379] [--address https://class.example.org/]

  FILE          a saved lecture or a .raft file to present
  --port N      the port to listen on (a class that resumes keeps its port)
  --host H      the network address to listen on, if this computer has several
  --no-open     do not open a browser
  --new         start over with a new URL and a new file, instead of resuming
  --room FILE   save the class in this file instead of ~/.raftarium/classes, and resume it regardless of age
  --rehearse N  simulate N phones that answer at random through the students' URL (nothing is saved)
  --redis URL   share the class with every process that uses the same Redis database
  --address A   the public URL for students, such as a proxy
`;

/** An error may quote a URL that has a password. */
const withoutPasswords = (error: string): string => error.replace(/(?<=:\/\/)\S*@/g, '');

export const main = defineCommand('class', HELP, serveClass, withoutPasswords);

async function serveClass(argv: string[]): Promise<number> {
  const { flags, positionals } = parseCommandLine(argv, {
    port: { type: 'string' },
    host: { type: 'string' },
    'no-open': { type: 'boolean' },
    new: { type: 'boolean' },
    room: { type: 'string' },
    rehearse: { type: 'string' },
    redis: { type: 'string' },
    address: { type: 'string' },
  });
  const phones = readIntegerFlag(flags, 'rehearse', 0, MAX_PHONES, 0);
  const host = typeof flags.host === 'string' ? flags.host : '0.0.0.0';
  const address = readAddress(flags.address);
  const lecture = readLecture(positionals);
  const port = readIntegerFlag(flags, 'port', 0, 65_535, DEFAULT_PORT);
  const storage = valueOrUsageError(await chooseClassStorage(flags, phones > 0));

  const endings: (() => void)[] = [storage.close];
  const siteAt = (found: number): ServeSiteHooks => {
    const own = siteUrl(host, found);
    const { log, notes } = storage.open(found, address ?? own);
    const { code, key } = log;
    const newNames = { ...NEW_NAMES, burst: NEW_NAMES.burst + phones };
    const room = createClassRequestHandler(log, { lecture, newNames });
    const invite = (addresses: readonly string[]): string => {
      const forPhones = new URL(code, address ?? siteUrl(addresses[0] ?? host, found)).href;
      room.setAddress(forPhones);
      const warnings = addresses.filter((one) => !isPrivateAddress(one)).map(publicWarning);
      return [renderUnicodeCompact(forPhones, { border: 2 }), ...warnings, `For students: ${forPhones}`].join('\n');
    };
    if (host === '0.0.0.0' && address === undefined)
      endings.push(watchLanAddresses((all) => process.stdout.write(`The network has changed.\n${invite(all)}\n`)));
    if (phones > 0) {
      const site = address ?? own;
      const report = (text: string) => void process.stdout.write(`${text}\n`);
      endings.push(simulatePhones({ site, code, key, phones, report }));
    }
    const desk = `#class=${code}&key=${key}`;
    const hash = lecture === undefined ? desk : `${desk}&present`;
    return {
      hash,
      handler: room.handler,
      exitWarning: () => (room.hasUnsaved() && !log.isDurable() && phones === 0 ? UNSAVED : null),
      announcement: [
        invite(host === '0.0.0.0' ? lanAddresses() : [host]),
        `For the instructor: ${new URL(desk, address ?? own).href}`,
        ...(hash === desk ? [] : [`Your lecture: ${new URL(hash, address ?? own).href}`]),
        `Listening on port ${found} of ${host === '0.0.0.0' ? 'every network interface' : host}.`,
        ...notes,
      ].join('\n'),
    };
  };
  const exitCode = await serveSite(
    {
      command: 'raftarium class',
      port: flags.port === undefined ? (storage.port ?? DEFAULT_PORT) : port,
      host,
      opensBrowser: flags['no-open'] !== true,
    },
    siteAt,
  );
  for (const end of endings) end();
  return exitCode;
}

/** The text of the lecture that the command line names, if any. */
function readLecture([path, ...others]: readonly string[]): string | undefined {
  if (path === undefined) return undefined;
  if (others.length > 0) throw new UsageError(`specify one lecture, not ${others.length + 1}`);
  const text = valueOrUsageError(readTextFile(path));
  if (beginsAsScenario(text)) {
    const scenario = compileLesson(text);
    if (!scenario.ok) throw new UsageError(`${path}: ${describeEach(scenario.error, scenarioErrorTexts.error)}`);
    const name = (scenario.value.title ?? '').slice(0, LECTURE_LIMITS.name);
    return lectureToJson(createLecture(name, [{ type: 'scenario', text }]));
  }
  const lecture = lectureFromJson(text);
  if (lecture.ok && lecture.value.steps.length > 0) return text;
  if (lecture.ok) throw new UsageError(`${path} has no steps`);
  const { code, detail } = lecture.fault;
  if (code === 'newer') throw new UsageError(`${path} was made by a newer version of Raftarium`);
  if (code === 'comment' || code === 'colorCodes' || code === 'tooDeep')
    throw new UsageError(`${path}: ${runLinkErrorMessage(code)}`);
  if (code === 'invalid') throw new UsageError(`${path} cannot be read: ${detail}`);
  throw new UsageError(`${path} is not a lecture file; you can save one from the Teach page`);
}

/** Parses `--address` into the URL of the site's folder, with a trailing slash. */
function readAddress(text: unknown): string | undefined {
  if (typeof text !== 'string') return undefined;
  if (!/^https?:\/\//i.test(text)) throw new UsageError(`--address ${text} must begin with http:// or https://`);
  if (!URL.canParse(text)) throw new UsageError(`--address ${text} is not a valid URL`);
  const { origin, pathname } = new URL(text);
  return origin + pathname.replace(/\/(?:index\.html)?$|$/, '/');
}

const UNSAVED =
  'The answers have not been saved yet. Save them from the instructor page, or press Ctrl+C again to quit without them.';

const publicWarning = (address: string): string =>
  `Warning: ${address} may be reachable from outside the local network. Use --host to choose a different address.`;
