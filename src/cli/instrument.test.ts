import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { instrumentMitLab } from './instrument';

/** The parts of the MIT lab's files that the tracer needs. */
const RPC = `package labrpc

func (e *ClientEnd) Call(svcMeth string, args interface{}, reply interface{}) bool {
	req.args = qb.Bytes()
	if rep.ok {
		return true
	}
	return false
}

func MakeNetwork() *Network {
	rn := &Network{}
}

func (rn *Network) DeleteServer(servername interface{}) {
	rn.servers[servername] = nil
}

func (rn *Network) Connect(endname interface{}, servername interface{}) {
	rn.connections[endname] = servername
}

func (rn *Network) Enable(endname interface{}, enabled bool) {
	rn.enabled[endname] = enabled
}

func MakeService(rcvr interface{}) *Service {
	svc.rcvr = reflect.ValueOf(rcvr)
}

func (svc *Service) dispatch(methname string, req reqMsg) replyMsg {
	re.EncodeValue(replyv)
}
`;
const TESTER = `package raft

func (cfg *config) checkLogs(i int, m ApplyMsg) (string, bool) {
}

func (cfg *config) applier(i int, applyCh chan ApplyMsg) {
	err_msg, prevok := cfg.checkLogs(i, m)
}
`;

let folder = '';

function write(files: Readonly<Record<string, string | Buffer>>): void {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(join(folder, name, '..'), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
}

const allFiles = (): Record<string, string> =>
  Object.fromEntries(
    readdirSync(folder, { recursive: true, withFileTypes: true })
      .filter((item) => item.isFile())
      .map((item) => join(item.parentPath, item.name))
      .map((path) => [path.slice(folder.length + 1).replaceAll('\\', '/'), readFileSync(path, 'utf8')]),
  );

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'raftarium-'));
});
afterEach(() => rmSync(folder, { recursive: true }));

test.each([
  ['until 2024', 'src/raft/config.go', 'i', '\n'],
  ['of 2025', 'src/raft1/server.go', 'rs.me', '\n'],
  ['with the line ends of Windows', 'src/raft/config.go', 'i', '\r\n'],
])('the tracer goes into a checkout %s, and out again', (_, tester, server, end) => {
  const text = TESTER.replace('cfg.checkLogs(i,', `cfg.checkLogs(${server},`).replaceAll('\n', end);
  write({ 'src/labrpc/labrpc.go': RPC.replaceAll('\n', end), [tester]: text, 'src/raft/raft.go': 'package raft' });
  const before = allFiles();
  expect(instrumentMitLab(folder, false)).toMatchObject({ ok: true });
  const after = allFiles();
  expect(after['src/raft/raft.go']).toBe(before['src/raft/raft.go']);
  expect(after['src/labrpc/raftarium.go']).toContain('RAFT_TRACE');
  expect(after['src/labrpc/labrpc.go'].match(/tracing\.\w+\(.*\/\/ raftarium\r?\n/g)).toHaveLength(8);
  expect(after[tester]).toContain(
    `\tlabrpc.Applied(${server}, m.CommandIndex, m.Command) // raftarium${end}\terr_msg, prevok`,
  );
  expect(instrumentMitLab(folder, false)).toMatchObject({ ok: false, error: expect.stringContaining('--undo') });
  expect(instrumentMitLab(join(folder, 'src'), true)).toMatchObject({ ok: true });
  expect(allFiles()).toEqual(before);
});

test('since 2026 each server is a process of its own, which the tester starts and ends', () => {
  const call = '\tif e.callf != nil {\n\t\trep, ok := e.callf(e.endname.(string), svcMeth, Marshall(args))\n\t}\n';
  const processes = `package tester

func (sg *ServerGrp) StartServer(i int) error {
	dc, err := runDaemon(sg.net, sg.prog, sg.args, sg.endName, sg.gid, i, srv.endNames)
}

func (sg *ServerGrp) ShutdownServer(i int) {
	sg.srvs[i].shutdownServer()
}
`;
  write({
    'src/labrpc/labrpc.go': RPC.replace('\treq.args = qb.Bytes()\n', call),
    'src/raft1/server.go': TESTER.replace('cfg.checkLogs(i,', 'rs.ts.CheckLogs(rs.me,'),
    'src/tester1/group.go': processes,
  });
  const before = allFiles();
  expect(instrumentMitLab(folder, false)).toMatchObject({ ok: true });
  const after = allFiles();
  expect(after['src/labrpc/labrpc.go']).toMatch(/return tracing\.call\(.*\n\tif e\.callf != nil \{/);
  expect(after['src/labrpc/raftarium.go']).toContain('Marshall(args)');
  expect(after['src/raft1/server.go']).toMatch(/labrpc\.Applied\(rs\.me, .*\n.*CheckLogs\(rs\.me, m\)/);
  expect(after['src/tester1/group.go']).toMatch(/labrpc\.Starting\(i, srv\.endNames\).*\n.*runDaemon\(/);
  expect(after['src/tester1/group.go']).toMatch(/shutdownServer\(\)\n\tlabrpc\.Stopped\(i\)/);
  expect(instrumentMitLab(folder, true)).toMatchObject({ ok: true });
  expect(allFiles()).toEqual(before);
});

test('a tester that checks in place, as until 2020, gets its line there', () => {
  const tester = '\tfor m := range applyCh {\n\t\tif m.CommandValid == false {\n';
  write({ 'src/labrpc/labrpc.go': RPC, 'src/raft/config.go': tester });
  expect(instrumentMitLab(folder, false)).toMatchObject({ ok: true });
  expect(allFiles()['src/raft/config.go']).toMatch(
    /applyCh \{\n.*labrpc\.Applied\(i, m\.CommandIndex, m\.Command\) \}/,
  );
});

test('what is not known is refused with a sentence, and stays as it is', () => {
  const refusal = (files: Readonly<Record<string, string>>): string => {
    write(files);
    const before = allFiles();
    const done = instrumentMitLab(folder, false);
    expect(allFiles()).toEqual(before);
    return done.ok ? '' : done.error;
  };
  expect(refusal({ 'main.go': 'package main' })).toContain("not a checkout of MIT's Raft lab");
  expect(refusal({ 'src/labrpc/labrpc.go': RPC })).toContain('neither raft/config.go nor raft1/server.go');
  const other = RPC.replace('rn.enabled[endname] = enabled', 'rn.set(endname, enabled)');
  expect(refusal({ 'src/raft/config.go': TESTER, 'src/labrpc/labrpc.go': other })).toMatch(
    /labrpc\.go has unexpected contents: "func \(rn \*Network\) Enable\(" does not match the expected code\. Nothing was changed$/,
  );
  expect(refusal({ 'src/tester1/group.go': 'runDaemon(' })).toContain('Nothing was changed');
  expect(instrumentMitLab(folder, true)).toMatchObject({ ok: false });
});

const INLINE_TESTER = '\tfor m := range applyCh {\n\t\tif m.CommandValid == false {\n';

/** Installs the tracer, and then edits the tester's file. */
function installAndEdit(edit: (text: string) => string): Record<string, string> {
  write({ 'src/labrpc/labrpc.go': RPC, 'src/raft/config.go': INLINE_TESTER });
  const before = allFiles();
  instrumentMitLab(folder, false);
  write({ 'src/raft/config.go': edit(allFiles()['src/raft/config.go']) });
  return before;
}

test('undo restores a lab after gofmt has spread an inserted `if` over three lines', () => {
  const before = installAndEdit((text) =>
    text.replace(/\tif m.CommandValid \{ (.*) \}/, '\t\tif m.CommandValid {\n\t\t\t$1\n\t\t}'),
  );
  expect(allFiles()['src/raft/config.go']).toContain('\n\t\t} // raftarium\n');
  expect(instrumentMitLab(folder, true)).toMatchObject({ ok: true });
  expect(allFiles()).toEqual(before);
});

test('undo changes nothing if a student has added to an inserted line', () => {
  installAndEdit((text) => text.replace('m.Command) }', 'm.Command); count++ }'));
  const edited = allFiles();
  expect(instrumentMitLab(folder, true)).toMatchObject({ ok: false, error: expect.stringContaining('config.go:2 ') });
  expect(allFiles()).toEqual(edited);
});

test('comments that aren’t UTF-8 keep their bytes', () => {
  const tester = Buffer.from(`// \xc8\xd5\xd6\xbe\n${TESTER}`, 'latin1');
  write({ 'src/labrpc/labrpc.go': RPC, 'src/raft/config.go': tester });
  expect([false, true].map((isUndo) => instrumentMitLab(folder, isUndo).ok)).toEqual([true, true]);
  expect(readFileSync(join(folder, 'src/raft/config.go'))).toEqual(tester);
});

test('undo doesn’t delete a student’s file that has the tracer’s name', () => {
  write({ 'src/labrpc/labrpc.go': RPC, 'src/raft/config.go': TESTER, 'src/labrpc/raftarium.go': 'package labrpc' });
  expect(instrumentMitLab(folder, true)).toMatchObject({ ok: false });
  expect(allFiles()['src/labrpc/raftarium.go']).toBe('package labrpc');
});
