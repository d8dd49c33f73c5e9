/**
 * Checks Viewstamped Replication against sections 4 and 8 of the paper, using only its exported traces. This shares no
 * code with the protocol or its safety checks.
 */
import { expect, test } from 'vitest';
import { nonRaftScenarioById } from '../../../content/protocols';
import { chaosProtocolRun } from '../../../lab/random-protocol-runs';
import { transitionsOf } from '../../../testing/runs/protocol-run-helpers';
import { type AnyRun, MILLISECOND, SECOND } from '../../sim';
import { createProtocolTraceExporter } from '../export-trace';
import { protocolKitOf } from '../kit-registry';

const ID = 'viewstamped-replication';
const LENGTH = 1.5 * SECOND;

interface Sent {
  readonly id: number;
  readonly type: string;
  readonly from: string;
  readonly view: number;
  readonly op: number;
  readonly command: Command;
  readonly log: readonly { readonly command: Command }[] | null;
}

interface Command {
  readonly client: number;
  readonly serial: number;
  readonly operation: { readonly key: string; readonly value: string };
}

interface Line {
  readonly t: number;
  readonly kind: string;
  readonly node: string;
  readonly nodes: readonly string[];
  /** A message's ID, or an operation's number as a string. */
  readonly id: number | string;
  readonly value: string;
  readonly msg: Sent;
  readonly client: string;
  /** The number of a client's request. */
  readonly op: number;
  readonly status: string;
  readonly state?: { readonly phase?: string; readonly view?: number };
}

/** An operation that at least one replica has executed. */
interface Committed {
  readonly view: number;
  readonly request: string;
  readonly text: string;
}

const requestOf = ({ client, serial }: Command) => `C${client}/${serial}`;
const textOf = ({ operation }: Command) => `${operation.key}=${operation.value}`;

/** Finds the violations in a trace, and counts its operations, views, and recoveries. */
function judge(lines: readonly string[]) {
  const [{ nodes }, ...rest] = lines.map((line) => JSON.parse(line) as Line);
  const broken = new Set<string>();
  const counts = { operations: 0, views: 0, recoveries: 0 };
  const replicas = new Map(nodes.map((node) => [node, { status: 'normal', view: 0, done: 0 }]));
  const messages = new Map<number, Sent>();
  /** The command that each view proposed for each op-number. */
  const proposed = new Map<string, Command>();
  /** For each view, the last op-number that each backup has acknowledged to the primary. */
  const confirmed = new Map<string, Map<string, number>>();
  const committed = new Map<number, Committed>();
  /** The highest op-number that any client has been told about, now and at the start of each request. */
  let answered = 0;
  const answeredBefore = new Map<string, number>();

  const send = ({ type, from, view, op, command, log }: Sent) => {
    if (replicas.get(from)?.status === 'recovering' && type !== 'Recovery')
      broken.add('speaks before it has recovered');
    if (['Prepare', 'Commit', 'StartView'].includes(type) && from !== nodes[view % nodes.length]) {
      broken.add('leads a view that is not its own');
    }
    if (type === 'Prepare') {
      const known = proposed.get(`${view}:${op}`);
      if (known !== undefined && requestOf(known) !== requestOf(command)) broken.add('gives a place twice in a view');
      proposed.set(`${view}:${op}`, command);
    }
    if (type !== 'StartView' || log === null) return;
    for (const [place, one] of committed) {
      const kept = log[place - 1]?.command;
      if (one.view < view && (kept === undefined || requestOf(kept) !== one.request))
        broken.add('forgets what was done');
    }
  };

  const carryOut = (node: string, place: number, text: string) => {
    const replica = replicas.get(node) as { view: number; done: number };
    if (place !== replica.done + 1) broken.add('leaves out an operation');
    replica.done = place;
    const first = committed.get(place);
    if (first !== undefined) {
      if (first.text !== text) broken.add('disagrees');
      return;
    }
    const { view } = replica;
    const others = [...(confirmed.get(`${node}:${view}`)?.values() ?? [])].filter((op) => op >= place);
    if ((others.length + 1) * 2 <= nodes.length) broken.add('commits without a majority');
    // A new primary may commit what an earlier view has proposed.
    const command = [...Array(view + 1).keys()].map((i) => proposed.get(`${view - i}:${place}`)).find((one) => one);
    if (command === undefined || textOf(command) !== text) broken.add('carries out what nobody proposed');
    const request = command === undefined ? '' : requestOf(command);
    if ([...committed.values()].some((one) => one.request === request)) broken.add('carries out a request twice');
    committed.set(place, { view, request, text });
    counts.operations++;
  };

  for (const { kind, node, id, value, msg, state, client, op, status } of rest) {
    const replica = replicas.get(node);
    if (replica !== undefined && (kind === 'crash' || kind === 'restart')) replica.done = 0;
    if (replica !== undefined && state !== undefined) {
      if (replica.status === 'recovering' && state.phase === 'normal') counts.recoveries++;
      counts.views = Math.max(counts.views, state.view ?? 0);
      replica.status = state.phase ?? replica.status;
      replica.view = state.view ?? replica.view;
    }
    const heard = kind === 'recv' ? messages.get(Number(id)) : undefined;
    if (heard?.type === 'PrepareOk') {
      const key = `${node}:${heard.view}`;
      const known = confirmed.get(key) ?? new Map<string, number>();
      confirmed.set(key, known.set(heard.from, Math.max(heard.op, known.get(heard.from) ?? 0)));
    }
    if (kind === 'send') {
      messages.set(msg.id, msg);
      send(msg);
    }
    if (kind === 'decide') carryOut(node, Number(id), value);
    if (kind === 'persist') broken.add('writes to disk');
    if (kind === 'clientInvoke') answeredBefore.set(`${client}/${op}`, answered);
    if (kind === 'clientReturn' && status === 'ok') {
      const place = [...committed].find(([, { request }]) => request === `${client}/${op}`)?.[0];
      if (place === undefined) broken.add('answers what was not done');
      else if (place <= (answeredBefore.get(`${client}/${op}`) ?? 0)) broken.add('puts a later request first');
      answered = Math.max(answered, place ?? 0);
    }
  }
  return { broken: [...broken], counts };
}

function judgeRun(run: AnyRun, length = LENGTH) {
  const lines: string[] = [];
  createProtocolTraceExporter(protocolKitOf(run), run, (line) => lines.push(line))(length);
  return judge(lines);
}

/** A chaos run with extra crashes, in which one server after another loses its memory. */
function forgetfulRun(seed: number, servers: number, off: readonly string[] = []): AnyRun {
  const run = chaosProtocolRun(ID, seed, servers, LENGTH, { off });
  const crashes = [1, 2, 3, 4, 5].flatMap((i) => {
    const server = ((seed + i) % servers) + 1;
    const at = (i * LENGTH) / 6 + (seed % 100) * MILLISECOND;
    return [
      { at, action: { type: 'crash', server } as const },
      { at: at + 10 * MILLISECOND, action: { type: 'restart', server } as const },
    ];
  });
  return { ...run, actions: [...run.actions, ...crashes].sort((a, b) => a.at - b.at) };
}

test.each([0, 1, 2, 3, 4, 5, 6, 7, 8, 9])('a hundred runs show nothing that may not happen, part %i', (part) => {
  const total = { operations: 0, views: 0, recoveries: 0 };
  for (let seed = part * 100 + 1; seed <= part * 100 + 100; seed++) {
    const { broken, counts } = judgeRun(forgetfulRun(seed, 3 + (seed % 4)));
    expect(broken, `seed ${seed}`).toEqual([]);
    total.operations += counts.operations;
    total.views += counts.views;
    total.recoveries += counts.recoveries;
  }
  expect(total.operations).toBeGreaterThan(800);
  expect(total.views).toBeGreaterThan(150);
  expect(total.recoveries).toBeGreaterThan(100);
});

test.each([
  ['needMajority', 'commits without a majority'],
  ['bestLog', 'forgets what was done'],
  ['recoverFirst', 'gives a place twice in a view'],
])('without %s, a run %s', (rule, fault) => {
  const found = new Set<string>();
  for (let seed = 1; seed <= 300 && !found.has(fault); seed++) {
    const { broken } = judgeRun(forgetfulRun(seed, 3, [rule]));
    for (const one of broken) found.add(one);
  }
  expect([...found]).toContain(fault);
});

test('what a replica said and forgot may not count', () => {
  const { run, climax } = nonRaftScenarioById(ID, 'forgotten-word');
  expect(judgeRun(run, climax).broken).toEqual(['forgets what was done']);
});

test('in that run one server fails at a time, and with the rule the next view has the write', () => {
  const { run } = nonRaftScenarioById(ID, 'forgotten-word');
  const story = (shown: AnyRun) =>
    transitionsOf(shown, SECOND).flatMap(({ action, rules, server }) =>
      [action?.type ?? '', ...rules]
        .filter((one) => ['crash', 'recovered', 'bestLog', 'startView'].includes(one))
        .map((one) => `${one} S${server}`),
    );
  const failures = ['crash S2', 'recovered S2', 'crash S3', 'recovered S3'];
  expect(story(run)).toEqual([...failures, 'startView S2']);
  const whole = { ...run, config: { ...run.config, options: { ...run.config.options, off: [] } } } as AnyRun;
  expect(story(whole)).toEqual([...failures, 'bestLog S2', 'startView S2']);
});
