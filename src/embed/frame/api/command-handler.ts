/** Runs the commands that a host page sends. A failed command rejects with an error message. */

import { DEFAULT_PROTOCOL } from '../../../engine/protocols/default-protocol';
import type { NonRaftProtocolId } from '../../../engine/protocols/protocol-registry';
import { validateActionForRun } from '../../../engine/protocols/validate-action';
import type { EmbedOptions } from '../../../engine/share/embed-options';
import { embedSnippet } from '../../../engine/share/embed-snippet';
import { formatLinkTime } from '../../../engine/share/link-time-format';
import { actionsOfRequest, SLICE_EVENTS } from '../../../engine/sim';
import { clusterHashAt, extendTrace } from '../../../engine/trace/trace-operations';
import type { AppStore } from '../../../store';
import { branchNumber } from '../../../store/branch-list';
import { nextTurn } from '../../../store/next-turn';
import { emitClusterEvents } from '../../protocol/cluster-events';
import {
  commandChangesRun,
  type EmbedCommand,
  type EmbedCommandType,
  parseHostMessage,
} from '../../protocol/command-parser';
import type { HostPageConnection } from '../../protocol/host-message-queue';
import { SLIDE_START } from '../../protocol/slide-messages';
import type { EmbedContent } from '../content/embed-content-types';
import { fetchEmbedContent, shownLanguage } from '../content/load-content';
import type { EmbedModel } from '../embed-model';
import { fullPageUrl, lessonAddressOf } from '../full-page-url';
import { describeClusterForScreenReader } from './describe-cluster';

/**
 * Runs the command in a message, if it has one and the sender is allowed to give it. Replies if it has an ID. Resolves
 * when the next command can start, which is before a long seek ends, so that another seek can replace it.
 */
export async function handleHostMessage(
  embed: EmbedModel,
  { data, origin }: MessageEvent,
  host: HostPageConnection,
  send: (fields: object) => void,
): Promise<void> {
  const heard = parseHostMessage(data);
  if (heard === null) return;
  // Returning to the slide of a finished chapter shows its end instead of restarting it.
  if (data === SLIDE_START && isAtLastStep(embed)) return;
  const { id, command } = heard;
  const reply = (fields: object) => {
    if (id !== undefined) send({ id, ...fields });
  };
  const error = command.ok
    ? senderRefusal(origin, embed.state().options.origin, commandChangesRun(command.value))
    : command.error;
  if (!command.ok || error !== null) {
    reply({ ok: false, error });
    return;
  }
  const done = runEmbedCommand(embed, command.value, host);
  done
    .then(async (value) => {
      if (SEEKING_COMMANDS.includes(command.value.type)) await arrival(embed.store);
      reply({ ok: true, value: value ?? null });
    })
    .catch((fault: unknown) => reply({ ok: false, error: fault instanceof Error ? fault.message : String(fault) }));
  await done.catch(() => undefined);
}

function isAtLastStep(embed: EmbedModel): boolean {
  const { player, content } = embed.state();
  return content.story !== null && player !== null && player.position().index + 1 === player.steps.length;
}

/** The reason to refuse a command from this origin, or null. */
function senderRefusal(from: string, only: string | null, changes: boolean): string | null {
  if (only !== null) return from === only ? null : 'This embed accepts commands from another origin only.';
  // Every sandboxed frame has the origin `null`, so a match on that doesn't mean it's the same site.
  const isOwn = from === window.location.origin && from !== 'null';
  return changes && !isOwn
    ? 'A page of another origin may not change the run unless the embed names it as its origin.'
    : null;
}

/** Commands that depend on the current time. If a seek is in progress, they wait for it to finish. */
const ABOUT_NOW: readonly EmbedCommandType[] = [
  'getState',
  'getLink',
  'getEmbedCode',
  'act',
  'step',
  'describe',
  'screenshot',
];
const SEEKING_COMMANDS: readonly EmbedCommandType[] = ['seek', 'load', 'reset', 'branch'];

export async function runEmbedCommand(
  embed: EmbedModel,
  command: EmbedCommand,
  host: HostPageConnection,
): Promise<unknown> {
  const { store } = embed;
  if (store.goal() !== null && ABOUT_NOW.includes(command.type)) await arrival(store);
  const refused = embed.state().exercisePlayer === null ? null : refusalOf(embed, command);
  if (refused !== null) throw new Error(refused);
  switch (command.type) {
    case 'play':
      return embed.play(true);
    case 'pause':
      return embed.pause();
    case 'seek':
      return seek(embed, command);
    case 'step':
      return step(embed, command);
    case 'setSpeed':
      return embed.setSpeed(command.speed);
    case 'load':
      return load(embed, await fetchEmbedContent(withProtocol(embed, command.options)));
    case 'reset':
      return embed.show(embed.state().content);
    case 'getState':
      return stateOf(embed);
    case 'getLink':
      return fullPageUrl(await linkOf(embed));
    case 'getEmbedCode':
      return embedCode(embed);
    case 'act':
      return act(embed, command.action);
    case 'branch':
      return branch(embed, command.branch);
    case 'setTheme':
      embed.set({ options: { ...embed.state().options, theme: command.theme } });
      // A lecture has its own theme, so the new one only applies once the lecture ends.
      return embed.inLecture ? undefined : store.setSettings({ theme: command.theme });
    case 'setLang':
      embed.set({ options: { ...embed.state().options, lang: command.lang } });
      return store.setSettings({ language: command.lang });
    case 'setViews':
      return embed.set({ options: { ...embed.state().options, views: command.views } });
    case 'describe':
      return describeClusterForScreenReader(store, shownLanguage());
    case 'screenshot': {
      const { takeStageScreenshot } = await import('./screenshot');
      return takeStageScreenshot(command.as);
    }
    case 'press':
      // Dispatched on the page, so that the lecture view receives it too.
      document.body.dispatchEvent(
        new KeyboardEvent('keydown', { key: command.key, code: command.key, bubbles: true, cancelable: true }),
      );
      return null;
    case 'on':
      if (command.events.some((name) => name.startsWith('raft:'))) emitClusterEvents(embed);
      return host.listenTo(command.events);
    case 'destroy':
      return host.destroy();
  }
}

/**
 * The reason that a challenge or a level refuses a command, or null. Acting, branching, and stepping are always
 * refused, and playing is refused until the reader has predicted, because it would reveal the answer.
 */
function refusalOf(embed: EmbedModel, { type }: EmbedCommand): string | null {
  const phase = embed.state().exercisePlayer?.state().phase;
  if (['act', 'branch', 'step'].includes(type)) return `A challenge does not accept ${type}.`;
  const isWaiting = phase === 'predict' && type === 'play';
  return isWaiting ? 'The challenge is paused until the reader has predicted.' : null;
}

const linkOf = async (embed: EmbedModel): Promise<string> => lessonAddressOf(embed) ?? embed.store.link();

/** The embed code for the current run and time, with the other options unchanged. */
async function embedCode(embed: EmbedModel): Promise<string> {
  const { store, state } = embed;
  const hash = await linkOf(embed);
  const fields = new URLSearchParams(hash.slice(1));
  const { theme, language: lang } = store.getState().settings;
  const { options, content } = state();
  const own = { ...options, theme, lang, protocol: null, scenario: null, story: null, challenge: null, seed: null };
  const { challenge } = content;
  if (challenge !== null && content.what.run === null)
    return iframeCode({ ...own, t: undefined, challenge: challenge.id, seed: challenge.variant }, fullPageUrl(hash));
  const [story, run, stepId] = ['story', 'run', 'cue'].map((name) => fields.get(name));
  const { from, to } = content.what;
  if (stepId !== null) {
    const first = from ?? (to === null ? null : (`cue:${state().player?.steps[0].id}` as const));
    return iframeCode({ ...own, story, run, t: { type: 'cue', id: stepId }, from: first, to }, fullPageUrl(hash));
  }
  const t = { type: 'time', at: store.time() } as const;
  // If the link has no encoded run, the protocol and the scenario's name identify it.
  const named = { protocol: fields.get('protocol') as NonRaftProtocolId, scenario: fields.get('scenario') };
  const times = content.story === null ? { from, to } : { from: null, to: null };
  return iframeCode({ ...own, ...(run === null ? named : { run }), t, ...times }, fullPageUrl(hash));
}

async function seek(embed: EmbedModel, { to, play }: Extract<EmbedCommand, { type: 'seek' }>): Promise<void> {
  const { exercisePlayer } = embed.state();
  if (exercisePlayer !== null && to.type === 'time') {
    if (to.at > exercisePlayer.seenUntil()) throw new Error('This instant is hidden until the reader has predicted.');
    if (exercisePlayer.state().phase !== 'running') embed.store.seek(to.at);
    return;
  }
  if (play) embed.pause();
  if (to.type === 'time') return void embed.store[play ? 'playIntoClimax' : 'seek'](to.at);
  if (!embed.goToStep(to.id)) {
    // The step may belong to another version of the chapter, such as the one that it replaced.
    const { what, story } = embed.state().content;
    const other = story && (await fetchEmbedContent({ ...what, t: to }));
    if (other?.fault !== null) throw new Error('There is no such cue.');
    embed.show(other);
  }
  if (play) embed.state().player?.again();
}

/** Steps forward or backward, and returns the number of steps taken. */
function step({ store, step, state, pause }: EmbedModel, { by, n }: Extract<EmbedCommand, { type: 'step' }>): number {
  const direction = n > 0 ? 1 : -1;
  if (by === 'cue' && state().player === null) throw new Error('There are no cues.');
  if (by !== 'cue' && n !== 0) pause();
  for (let done = 0; done < Math.abs(n); done++) {
    const before = store.time();
    if (by === 'event') store.stepEvent(direction);
    else if (by === 'cue') {
      if (!step(direction)) return done;
      // Finishes a step back at once, so that the reply to the host has the new position.
      if (direction < 0) store.finishPlayRequest();
      continue;
    } else store.stepMark(direction);
    if (store.time() === before) return done;
  }
  return Math.abs(n);
}

/** Options that name no protocol, chapter, challenge or run keep the current protocol. */
function withProtocol({ state }: EmbedModel, options: EmbedOptions): EmbedOptions {
  const isAny = options.story !== null || options.challenge !== null || options.run !== null;
  return isAny || options.protocol !== null ? options : { ...options, protocol: state().options.protocol };
}

function load(embed: EmbedModel, content: EmbedContent): void {
  if (content.fault !== null && content.fault !== 'step') throw new Error(`There is no such ${content.fault}.`);
  embed.show(content);
}

function act({ store }: EmbedModel, action: unknown): void {
  const { run } = store.getState().session;
  const checked = validateActionForRun(action, run, store.frame().servers.length);
  if (!checked.ok) throw new Error(checked.error);
  const [asked, ...resets] = actionsOfRequest(run, store.time() + 1, checked.value);
  if (resets.length > 0) {
    store.actTogether([asked, ...resets], { setUp: resets });
    return;
  }
  const done = store.act(asked);
  if (!done.ok) throw new Error(`This is not possible now: ${done.error}.`);
}

/** Opens a branch, or lists all branches if no id is given. */
function branch({ store }: EmbedModel, id: number | null): unknown {
  const { branches } = store.getState().session;
  if (id === null)
    return branches.map((one) => ({
      branch: branchNumber(one),
      name: one.name,
      t: Number(formatLinkTime(one.leftAt)),
    }));
  const found = branches.find((one) => branchNumber(one) === id);
  if (found === undefined) throw new Error('There is no such branch.');
  return store.openBranch(found);
}

function stateOf(embed: EmbedModel): unknown {
  const { store } = embed;
  const { session, playback, settings } = store.getState();
  const { options, content, exercisePlayer } = embed.state();
  const time = store.time();
  return {
    t: Number(formatLinkTime(time)),
    playing: embed.state().playing,
    speed: playback.auto ? 'auto' : playback.rate,
    scenario: session.scenario,
    story: content.story?.id ?? null,
    challenge: content.challenge?.id ?? null,
    variant: content.challenge?.variant ?? null,
    phase: exercisePlayer?.state().phase ?? null,
    cue: stepIdOf(embed),
    seed: session.run.seed,
    views: options.views,
    theme: settings.theme,
    lang: settings.language,
    untouched: embed.isUntouched(),
    digest: clusterHashAt(session.trace, time),
    ...serversOf(store),
  };
}

/** The ID of the last step reached, or null if there are no steps or the first bookmark is still ahead. */
function stepIdOf({ store, state }: EmbedModel): string | null {
  const { player, content } = state();
  const step = player?.steps[player.position().index];
  const isAhead = content.story === null && player?.steps.every(({ time }) => time > store.time());
  return step === undefined || isAhead ? null : step.id;
}

/** Describes the servers' state, using Raft's fields or those of the run's protocol. */
function serversOf(store: AppStore): object {
  const { kit } = store.getState().session.trace;
  if (kit.id !== DEFAULT_PROTOCOL) {
    const servers = store.cluster().hosts.map((host) => ({ id: host.id, status: host.status, ...kit.stateOf?.(host) }));
    return { protocol: kit.id, scenario: store.getState().session.scenario?.split('/')[1] ?? null, servers };
  }
  return {
    servers: store.frame().servers.map(({ id, status, role, term, votedFor, commitIndex, lastApplied, log }) => ({
      id,
      status,
      role,
      term,
      votedFor,
      commitIndex,
      lastApplied,
      lastIndex: log.index,
    })),
  };
}

// The HTML for an iframe that has these options and this embed's current size and title.

function iframeCode(options: Partial<EmbedOptions>, link: string): string {
  const { innerWidth: width, innerHeight: height } = window;
  const { title } = document;
  return embedSnippet('iframe', {
    options,
    base: fullPageUrl(''),
    width,
    height,
    title,
    caption: title,
    link,
  });
}

/**
 * Resolves when the play head has reached its target, which can take a while if that's far ahead. It simulates by
 * itself, because animation frames only move the play head while the embed is visible.
 */
async function arrival(store: AppStore): Promise<void> {
  for (let goal = store.goal(); goal !== null; goal = store.goal()) {
    const { trace } = store.getState().session;
    const limit = extendTrace(trace, goal, SLICE_EVENTS);
    if (limit !== null) {
      store.seek(trace.horizon);
      store.notify({ type: 'overBudget', limit });
    } else if (trace.horizon >= goal) store.seek(goal);
    else await nextTurn();
  }
}
