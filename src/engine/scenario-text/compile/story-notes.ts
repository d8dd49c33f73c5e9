/** Warns about a scene that runs without errors but probably tells a different story than its author meant. */
import { handOver, isSlow, latencyAcross, MILLISECOND, simulateRaftRun } from '../../sim';
import type {
  CompiledScenario,
  Instruction,
  NumberedInstruction,
  ParsedScenario,
  ReadingNote,
  ServerRef,
} from '../scenario-types';
import { subjectOf } from '../syntax/sentences';
import type { ScenarioServers } from './scenario-servers';

/**
 * Warns if a scene ends right after a repair while a stale leader is still in place. Repairing the network sends no
 * messages, so that leader hasn't heard about the new term yet.
 */
export function unsettledEnding(last: NumberedInstruction | undefined, servers: ScenarioServers): ReadingNote[] {
  const leader = servers.currentLeader();
  if (last === undefined || leader === null || servers.host(leader).status !== 'up') return [];
  const { line, instruction } = last;
  const change = instruction.type === 'link' ? instruction.change : instruction.type;
  const stale = servers
    .named()
    .find(
      ({ id }) =>
        servers.leads(id) &&
        servers.termOf(id) < servers.termOf(leader) &&
        !servers.silenceOf(leader, id) &&
        !servers.isHeld(leader, id),
    );
  if (!stale || !['heal', 'rejoin', 'repair', 'resume'].includes(change)) return [];
  return [{ type: 'unsettled', line, text: servers.name(stale.id), hint: servers.name(leader) }];
}

/** Warns if a scene ends with timeouts that can keep the servers from ever electing a leader. */
export function endlessElections(lines: readonly NumberedInstruction[], { run, end }: CompiledScenario): ReadingNote[] {
  const timeout = lines.findLast(({ instruction }) => instruction.type === 'electionTimeout');
  const delays = lines.flatMap(({ line, instruction }) =>
    instruction.type === 'delay' ? { line, most: instruction.duration.max } : [],
  );
  if (timeout === undefined && delays.length === 0) return [];
  const taken = handOver(run, end);
  const { hosts, network, timing, electionTimeouts } = simulateRaftRun(taken.run, taken.time);
  const timeouts = hosts.map(
    ({ id }) => electionTimeouts?.[id] ?? { min: timing.electionMin, max: timing.electionMax },
  );
  const [least, most] = [Math.min(...timeouts.map(({ min }) => min)), Math.max(...timeouts.map(({ max }) => max))];
  const { min, max } = latencyAcross(network);
  const isShort = timeouts.every((own) => isSlow({ network, timing: { electionMin: own.min, electionMax: own.max } }));
  if (!isShort && least < most) return [];
  const [ms, better] = (isShort ? [min + max, 3 * (min + max)] : [least, least]).map((time) =>
    Math.ceil(time / MILLISECOND),
  );
  const { line } = timeout ?? delays.findLast(({ most }) => most === max) ?? delays[delays.length - 1];
  return [{ type: isShort ? 'shortTimeouts' : 'sameTimeouts', line, text: `${ms}`, hint: `${better}-${2 * better}` }];
}

const FAILED_REQUESTS = ['needsElection', 'knowsNoLeader', 'cannotLead', 'askedWhileDown', 'neverAccepted'];
const FAILURE_WORDS =
  /(?:n[’']t|not) the leader, so it rejects|n[’']t get the client[’']s request|不是领导者，所以拒绝|收不到客户端的请求/;

/** Whether a note only warns that a request fails, which a caption from its step on already tells the reader. */
export const isToldFailure = ({ type, line, text }: ReadingNote, { steps }: ParsedScenario): boolean =>
  FAILED_REQUESTS.includes(type) &&
  steps.some(
    ({ sentence }, i) =>
      line < (steps[i + 1]?.line ?? Infinity) && FAILURE_WORDS.test(sentence.text) && sentence.text.includes(text),
  );

/** Warns about `read S1`, which looks like a read at that server. */
export const keysNamedLikeServers = (lines: readonly NumberedInstruction[], names: readonly string[]): ReadingNote[] =>
  lines.flatMap(({ line, instruction }) => {
    const [operation] = instruction.type === 'request' ? instruction.operations : [];
    const isMistaken = operation?.type === 'read' && names.includes(operation.key);
    return isMistaken ? { type: 'keyIsServer', line, text: operation.key } : [];
  });

const ACTION_WORDS: Partial<Record<Instruction['type'], RegExp>> = {
  request: /client|write|客户端|写入/i,
  crash: /crash|宕机|崩溃/i,
  restart: /restart|重启/i,
  timeout: /times? out|elect|超时|选举/i,
  cut: /partition|cut off|分区/i,
};

const actorsIn = (lines: readonly NumberedInstruction[]): ServerRef[] =>
  lines.flatMap(({ instruction: one }) => {
    if (one.type === 'cut') return one.groups.flat();
    if (one.type === 'link') return [...one.from, ...one.to];
    if (one.type === 'copy') return [one.server, ...one.to];
    return 'server' in one ? one.server : ('servers' in one && one.servers) || [];
  });

/**
 * Warns about captions that were written below their actions. Such a scene starts with an action and ends with a
 * caption. A correct scene can too, so the captions must also name the servers or actions above them rather than those
 * below.
 */
export function lateCaptions({ setup, steps, names }: ParsedScenario): ReadingNote[] {
  const above = [setup, ...steps.map(({ instructions }) => instructions)];
  if (above.findIndex((lines) => lines.length === 0) !== steps.length) return [];
  const fits = steps.map(({ sentence }, i) => {
    const named = subjectOf(sentence.text, names).servers ?? [];
    const [up, down] = [above[i], above[i + 1]];
    const isAbout = (lines: readonly NumberedInstruction[]) =>
      named.some((id) => actorsIn(lines).includes(id)) ||
      lines.some(({ instruction }) => ACTION_WORDS[instruction.type]?.test(sentence.text));
    if (isAbout(down)) return isAbout(up) ? 'either' : 'below';
    return isAbout(up) && actorsIn(down).some((actor) => actor !== 'leader') ? 'above' : 'either';
  });
  const late = steps[fits.indexOf('above')];
  return late && !fits.includes('below') ? [{ type: 'lateCaptions', line: late.line, text: '' }] : [];
}
