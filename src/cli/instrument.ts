/** `raftarium instrument PATH`: puts a tracer into a checkout of MIT's Raft lab, and takes it out again. */
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import { errorResult, okResult, type Result } from '../engine/utils';
import { defineCommand, parseCommandLine, UsageError, valueOrUsageError } from './arguments';
import tracer from './instrument/tracer.go?raw';

const HELP = `
raftarium instrument PATH

Adds a tracer to a checkout of MIT's Raft lab (6.824 or 6.5840). Your own files are not changed.
PATH is the checkout or its src folder. Then run:

  RAFT_TRACE=run.jsonl go test -run '^TestBasicAgree'
  raftarium explain run.jsonl

  --undo    remove the tracer
`;

export const main = defineCommand('instrument', HELP, async (argv) => {
  const { flags, positionals } = parseCommandLine(argv, { undo: { type: 'boolean' } });
  if (positionals.length !== 1) throw new UsageError('specify the folder that contains your lab');
  const changed = valueOrUsageError(instrumentMitLab(positionals[0], flags.undo === true));
  process.stdout.write(`${changed.join('\n')}\n`);
  return 0;
});

/** Every inserted line ends with this, which tells a student where it came from. */
const MARKER = '// raftarium';
const TRACER = 'raftarium.go';

/** Latin-1 writes back every byte that it read, so comments in any encoding survive. */
const BYTES = 'latin1';

interface Insertion {
  /** The Go function to insert the line into, or null to insert it at every match of `at` in the file. */
  readonly within: string | null;
  readonly at: RegExp;
  readonly where: 'before' | 'after';
  readonly line: string;
}

const RPC: readonly Insertion[] = [
  {
    within: 'func (e *ClientEnd) Call(',
    at: /^\s*req\.args = qb\.Bytes\(\)$/,
    where: 'after',
    line: 'req.args = append(req.args, tracing.sent(e.endname, svcMeth, args)...)',
  },
  {
    within: 'func (e *ClientEnd) Call(',
    at: /^\s*return true$/,
    where: 'before',
    line: 'tracing.answered(e.endname, rep.reply)',
  },
  { within: 'func MakeNetwork(', at: /^\s*rn := &Network\{\}$/, where: 'after', line: 'tracing.network()' },
  {
    within: 'func (rn *Network) DeleteServer(',
    at: /^\s*rn\.servers\[servername\] = nil$/,
    where: 'after',
    line: 'tracing.deleted(servername)',
  },
  {
    within: 'func (rn *Network) Connect(',
    at: /^\s*rn\.connections\[endname\] = servername$/,
    where: 'after',
    line: 'tracing.connected(endname, servername)',
  },
  {
    within: 'func (rn *Network) Enable(',
    at: /^\s*rn\.enabled\[endname\] = enabled$/,
    where: 'after',
    line: 'tracing.switched(endname, enabled)',
  },
  {
    within: 'func MakeService(',
    at: /^\s*svc\.rcvr = reflect\.ValueOf\(rcvr\)$/,
    where: 'after',
    line: 'tracing.service(rcvr)',
  },
  {
    within: 'func (svc *Service) dispatch(',
    at: /^\s*re\.EncodeValue\(replyv\)$/,
    where: 'after',
    line: 'rb.Write(tracing.handled(svc.rcvr, req, replyv))',
  },
];

/** Since 2026 each server of the lab is a separate process, and its RPCs pass through the tester's process. */
const RPC_BETWEEN_PROCESSES: readonly Insertion[] = [
  {
    within: 'func (e *ClientEnd) Call(',
    at: /^\s*if e\.callf != nil \{$/,
    where: 'before',
    line: 'if tracing != nil && e.callf != nil { return tracing.call(e, svcMeth, args, reply) }',
  },
  ...RPC.filter(({ within }) => !/ Call\(| DeleteServer\(/.test(within ?? '')),
];

/** Appended to the tracer only for the lab of 2026: it does not compile with an earlier `labrpc.go`. */
const CROSS_PROCESS_TRACER = `
// A message to the process of another server.
func (t *tracer) call(e *ClientEnd, method string, args, reply interface{}) bool {
	answer, ok := e.callf(e.endname.(string), method, append(Marshall(args), t.sent(e.endname, method, args)...))
	if ok {
		t.answered(e.endname, answer)
		Unmarshall(answer, reply)
	}
	return ok
}
`;

/** Hooks where the tester starts and kills the servers' processes. */
const PROCESS_HOOKS: readonly Insertion[] = [
  {
    within: 'func (sg *ServerGrp) StartServer(',
    at: /^\s*dc, err := runDaemon\(/,
    where: 'before',
    line: 'labrpc.Starting(i, srv.endNames)',
  },
  {
    within: 'func (sg *ServerGrp) ShutdownServer(',
    at: /^\s*sg\.srvs\[i\]\.shutdownServer\(\)$/,
    where: 'after',
    line: 'labrpc.Stopped(i)',
  },
];

/** Records an applied entry before the tester checks it, because a failed check ends the process. */
const APPLY_HOOK: Insertion = {
  within: null,
  at: /^(?!func).*\b[cC]heckLogs\((\w+(?:\.\w+)*), m\)$/,
  where: 'before',
  line: 'labrpc.Applied($1, m.CommandIndex, m.Command)',
};

/** The hook for labs up to 2020, whose tester checks applied entries inline. */
const LEGACY_APPLY_HOOK: Insertion = {
  within: null,
  at: /^\s*for m := range applyCh \{$/,
  where: 'after',
  line: 'if m.CommandValid { labrpc.Applied(i, m.CommandIndex, m.Command) }',
};

/** The possible locations of the tester's files. A checkout has one of them. */
const TESTERS = ['raft/config.go', 'raft1/server.go', 'raft/server.go'];
const GROUPS = ['tester1/group.go', 'tester/group.go'];

/**
 * Adds or removes the tracer, and returns the lines to print. If any file has unexpected contents, no tracer is added
 * and nothing changes.
 */
export function instrumentMitLab(path: string, isUndo: boolean): Result<string[]> {
  const folder = [path, join(path, 'src'), join(path, '..'), join(path, '../..')].find((one) =>
    existsSync(join(one, 'labrpc/labrpc.go')),
  );
  if (folder === undefined)
    return errorResult(`${path} has no labrpc/labrpc.go, so it is not a checkout of MIT's Raft lab`);
  const tester = TESTERS.find((name) => existsSync(join(folder, name)));
  if (tester === undefined) return errorResult(`${path} contains neither ${TESTERS.slice(0, 2).join(' nor ')}`);
  const processes = GROUPS.find((name) => readIfAny(join(folder, name)).includes('runDaemon('));
  const added = join(folder, 'labrpc', TRACER);
  const shown = (file: string) => relative('.', resolve(file)) || file;
  const read = (name: string, insertionsIn: (text: string) => readonly Insertion[]) => {
    const text = readFileSync(join(folder, name), BYTES);
    return { file: join(folder, name), text, insertions: insertionsIn(text) };
  };
  const texts = [
    read('labrpc/labrpc.go', () => (processes === undefined ? RPC : RPC_BETWEEN_PROCESSES)),
    read(tester, (text) => [testerLine(text)]),
    ...(processes === undefined ? [] : [read(processes, () => PROCESS_HOOKS)]),
  ];
  if (existsSync(added) && !readIfAny(added).includes('`raftarium instrument`'))
    return errorResult(`${shown(added)} wasn't written by Raftarium; rename that file. Nothing was changed`);
  const isIn = texts.some(({ text }) => TRACER_USE.test(text));
  if (isUndo) {
    if (!isIn && !existsSync(added)) return errorResult(`there is no tracer in ${path}`);
    for (const { file, text } of texts) {
      const left = without(text)
        .split('\n')
        .find((line) => TRACER_USE.test(line));
      if (left === undefined) continue;
      const where = `${shown(file)}:${text.split('\n').lastIndexOf(left) + 1}`;
      return errorResult(
        `${where} uses the tracer but has been edited; remove the tracer's code there and try again. Nothing was changed`,
      );
    }
    for (const { file, text } of texts) writeFileSync(file, without(text), BYTES);
    rmSync(added, { force: true });
    return okResult([...texts.map(({ file }) => `${shown(file)}: restored`), `${shown(added)}: removed`]);
  }
  if (isIn || existsSync(added))
    return errorResult(`the tracer is already installed in ${path}; use --undo to remove it`);
  const changes: { readonly file: string; readonly text: string; readonly lines: readonly string[] }[] = [];
  for (const { file, text, insertions } of texts) {
    const changed = insert(text, insertions);
    if (!changed.ok)
      return errorResult(`${shown(file)} has unexpected contents: ${changed.error}. Nothing was changed`);
    changes.push({ file, ...changed.value });
  }
  for (const { file, text } of changes) writeFileSync(file, text, BYTES);
  writeFileSync(added, processes === undefined ? tracer : tracer + CROSS_PROCESS_TRACER);
  return okResult([
    `${shown(added)}: new`,
    ...changes.flatMap(({ file, lines }) => [`${shown(file)}:`, ...lines.map((line) => `  + ${line}`)]),
  ]);
}

const readIfAny = (file: string): string => (existsSync(file) ? readFileSync(file, 'utf8') : '');

const testerLine = (text: string): Insertion =>
  !/checkLogs\(/i.test(text) && text.includes('m.CommandValid == false') ? LEGACY_APPLY_HOOK : APPLY_HOOK;

/** Matches code that wouldn't compile without the tracer, and the marker. */
const TRACER_USE = /\btracing(?:\.[a-z]\w*\(| != nil)|\blabrpc\.(?:Applied|Starting|Stopped)\(|\/\/ raftarium[ \t]*$/m;

/** Removes each inserted statement, however it has been formatted. gofmt spreads an `if` over three lines. */
function without(text: string): string {
  const all = [...RPC, ...RPC_BETWEEN_PROCESSES, ...PROCESS_HOOKS, APPLY_HOOK, LEGACY_APPLY_HOOK];
  const patterns = all.map(({ line }) =>
    line
      .replace(/[.(){}]/g, '\\$&')
      .replace('$1', '[\\w.]+')
      .replaceAll(' ', '\\s*'),
  );
  return text.replace(new RegExp(`^[ \\t]*(?:${patterns.join('|')})[ \\t]*(?:${MARKER})?[ \\t]*\\r?\\n`, 'gm'), '');
}

function insert(text: string, insertions: readonly Insertion[]): Result<{ text: string; lines: string[] }> {
  const lines = text.split('\n');
  const added: string[] = [];
  for (const { within, at, where, line } of insertions) {
    const start = within === null ? 0 : lines.findIndex((one) => one.startsWith(within));
    if (start < 0) return errorResult(`it has no "${within}"`);
    const end = within === null ? lines.length : lines.findIndex((one, i) => i > start && one.startsWith('}'));
    const places = lines.flatMap((one, i) => (i >= start && i < end && at.test(one.trimEnd()) ? [i] : []));
    if (places.length === 0 || (within !== null && places.length > 1)) {
      return errorResult(
        within === null ? 'it does not call checkLogs' : `"${within}" does not match the expected code`,
      );
    }
    for (const place of places.reverse()) {
      const [before] = /^\s*/.exec(lines[place]) ?? [''];
      const code = line.replace('$1', at.exec(lines[place].trimEnd())?.[1] ?? '');
      const ending = lines[place].endsWith('\r') ? '\r' : '';
      lines.splice(where === 'before' ? place : place + 1, 0, `${before}${code} ${MARKER}${ending}`);
      added.push(code);
    }
  }
  return okResult({ text: lines.join('\n'), lines: added });
}
