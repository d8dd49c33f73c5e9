/** The options that the author has chosen in the iframe builder, and the embed that they produce. */

import { storyOfRun } from '../../activities/chapter/typed-lesson';
import { challengeVariantOfSeed } from '../../content/challenges/variant-numbers';
import { levelChallengeId, levelIdOfChallenge } from '../../content/levels/catalog';
import { LEVEL_IDS } from '../../content/levels/level-ids';
import { DEFAULT_PROTOCOL } from '../../engine/protocols/default-protocol';
import { protocolInLink } from '../../engine/protocols/detect-protocol';
import { protocolKitOf } from '../../engine/protocols/kit-registry';
import { PROTOCOL_IDS, type ProtocolId } from '../../engine/protocols/protocol-registry';
import {
  decodeAnyRun,
  encodeAnyRun,
  linkWithOnlySpeakerNotes,
  linkWithoutSpeakerNotes,
} from '../../engine/protocols/run-link';
import { parseScenarioName, qualifiedScenarioName } from '../../engine/protocols/scenario-name';
import { EMBED_DEFAULTS, type EmbedOptions, parseEmbedOptions } from '../../engine/share/embed-options';
import { defaultEmbedSize } from '../../engine/share/embed-size';
import { EMBED_SNIPPET_KINDS, type EmbedSnippetKind } from '../../engine/share/embed-snippet';
import { formatLinkTime, parseLinkTime } from '../../engine/share/link-time-format';
import { linkFragmentOf } from '../../engine/share/parse-run-text';
import { type AnyRun, MILLISECOND, type Microseconds } from '../../engine/sim';
import { movesOf } from '../../engine/sim/moves';
import type { Story } from '../../steps/step';
import { createNewClusterRun, DEFAULT_CLIENT_INTERVAL, SERVER_COUNT_RANGE } from '../../store';
import { loadedScenario } from '../../store/loading/preload-for-address';
import { challengeAddress, chapterAddress, levelAddress, puzzleAddress, scenarioAddress } from '../../store/route';
import { exerciseChallengeId, exerciseOfChallengeId, USER_FUNCTION_EXERCISES } from '../../user-code/rules/exercises';

export type EmbedContentKind = 'fresh' | 'scenario' | 'story' | 'challenge' | 'link';

export interface EmbedDraft {
  readonly content: EmbedContentKind;
  /** Non-Raft scenarios are prefixed with their protocol, such as `paxos/duel`. */
  readonly scenario: string;
  /** The protocol of a new cluster. */
  readonly protocol: string;
  readonly story: string;
  readonly challenge: string;
  /** The variant as typed. If it's empty, each reader gets a random one. */
  readonly variant: string;
  /** An exercise's starter code, taken from a link. Empty for the default code. */
  readonly code: string;
  /** The link to embed. The author pastes it, or the builder fills it in, for example from the preview. */
  readonly link: string;
  /** Whether to publish the notes on the run's bookmarks too. */
  readonly notes: boolean;
  /** The number of servers. Like `seed` and `instant`, it's stored as typed, so it may be incomplete. */
  readonly servers: string;
  readonly seed: string;
  readonly instant: string;
  /** The range of a story's steps to show, each as `cue:ID`. They're empty for the whole story. */
  readonly from: string;
  readonly to: string;
  readonly width: string;
  /** If this is empty, the content's usual height applies. */
  readonly height: string;
  readonly caption: string;
  readonly theme: EmbedOptions['theme'];
  readonly kind: EmbedSnippetKind;
}

export const DEFAULT_EMBED_DRAFT: EmbedDraft = {
  content: 'scenario',
  scenario: 'split-vote',
  protocol: 'raft',
  story: 'tour',
  challenge: 'first-candidate',
  variant: '1',
  code: '',
  link: '',
  notes: false,
  servers: '5',
  seed: '',
  instant: '500',
  from: '',
  to: '',
  width: '640',
  height: '',
  caption: '',
  theme: EMBED_DEFAULTS.theme,
  kind: EMBED_SNIPPET_KINDS[0],
};

export const EMBED_SIZE_LIMITS: Readonly<Record<'width' | 'height', readonly [min: number, max: number]>> = {
  width: [240, 1920],
  height: [160, 2000],
};

/** Parses a size. Returns null unless it's a whole number within the limits. */
export function parseEmbedSize(text: string, [min, max]: readonly [number, number]): number | null {
  const value = /^\d{1,5}$/.test(text.trim()) ? Number(text) : Number.NaN;
  return value >= min && value <= max ? value : null;
}

/** The size that suits an embed's content. Load its scenario or protocol first. */
export function usualSizeOfEmbed(options: Partial<EmbedOptions>) {
  const { protocol, scenario, run, servers } = options;
  const linked = decodeAnyRun(run ?? '');
  const shown = linked.ok ? linked.value : scenario && loadedScenario(qualifiedScenarioName(protocol, scenario))?.run;
  return defaultEmbedSize({ ...options, servers: shown ? shown.config.servers : servers });
}

/** Updates the draft. Choosing a different kind of content, scenario, or story resets the start time and range. */
export function updateEmbedDraft(draft: EmbedDraft, fields: Partial<EmbedDraft>): EmbedDraft {
  const code = fields.challenge === undefined ? draft.code : '';
  const next = { ...draft, code, ...fields };
  const isOther = fields.content !== undefined || fields.scenario !== undefined || fields.story !== undefined;
  return isOther ? { ...next, from: '', to: '', instant: fields.instant ?? startOf(next) } : next;
}

/** The default start time. Load the draft's scenario first. */
function startOf({ content, scenario }: EmbedDraft): string {
  if (content === 'story') return '';
  if (content !== 'scenario') return DEFAULT_EMBED_DRAFT.instant;
  const found = loadedScenario(scenario);
  return formatLinkTime(found === null ? 0 : startOfScenario(found.run, found.climax ?? 0));
}

/** How long a scenario plays before its first move. It can be short, because playback waits for the narration. */
const SCENARIO_LEAD_IN = 5 * MILLISECOND;
/** An election that nothing disturbs is over after this long. */
const ELECTION_TIME = 60 * MILLISECOND;

/** Just before the first move that leads to the climax. An election that only provides a leader is skipped. */
function startOfScenario(run: AnyRun, climax: Microseconds): Microseconds {
  const [first, second] = movesOf(run).filter(({ at }) => at <= climax);
  if (first === undefined) return 0;
  const opensWithElection = protocolKitOf(run).hasRoles && first.actions[0].action.type === 'expireTimer';
  const { from } = opensWithElection && second?.from > first.to + ELECTION_TIME ? second : first;
  return Math.max(0, from - (from % MILLISECOND) - SCENARIO_LEAD_IN);
}

/** A link to a scenario usually names its climax, where the sandbox pauses, and which a reader would then miss. */
const missesClimax = (scenario: string, instant: string): boolean =>
  (parseLinkTime(instant) ?? 0) >= (loadedScenario(scenario)?.climax ?? Number.POSITIVE_INFINITY);

interface EmbedResult {
  readonly options: Partial<EmbedOptions>;
  /** Invalid fields, which the embed leaves out. */
  readonly faults: readonly (keyof EmbedDraft)[];
}

const CLUSTER: EmbedOptions['views'] = ['cluster'];

/** The views that a story needs. Lessons always include the logs, and chapters do if most of their steps show them. */
export function embedViewsOfStory({ steps, lesson }: Story): EmbedOptions['views'] {
  const withLogs = steps.filter(({ picture }) => !picture?.without?.includes('logs'));
  return lesson !== undefined || withLogs.length > steps.length / 2 ? EMBED_DEFAULTS.views : CLUSTER;
}

/** Builds the embed's options from the valid fields. For a new cluster, load its protocol first. */
export function draftToEmbedOptions(draft: EmbedDraft, views = EMBED_DEFAULTS.views): EmbedResult {
  const faults: (keyof EmbedDraft)[] = [];
  const read = <Name extends keyof EmbedOptions>(name: Name, text: string, field: keyof EmbedDraft) => {
    if (text.trim() === '') return undefined;
    const reading = parseEmbedOptions([[name, text.trim()]]);
    if (reading.faults.length === 0) return reading.options[name];
    faults.push(field);
    return undefined;
  };
  // Readers go through a lesson or a challenge at their own pace, so only a run plays by itself.
  const common = { theme: draft.theme, views, autoplay: draftIsRun(draft) };
  const t = read('t', draft.instant, 'instant');
  const story = storyOfDraft(draft);
  // A story can only open at a step, not at a time. If its range begins at that step, `from` is implied.
  const steps = story !== null && {
    story,
    t: t?.type === 'cue' ? t : undefined,
    from: draft.from === draft.instant ? undefined : read('from', draft.from, 'from'),
    to: read('to', draft.to, 'to'),
  };
  switch (draft.content) {
    case 'fresh': {
      const protocol = read('protocol', draft.protocol, 'protocol') ?? DEFAULT_PROTOCOL;
      const servers = read('servers', draft.servers, 'servers');
      const seed = read('seed', draft.seed, 'seed');
      const named = { protocol, servers, seed };
      const what = protocolKitOf(named).clientsWrite ? named : { run: busyRun(named) };
      return { options: { ...common, ...what, ...(!draftHasRandomSeed(draft) && { t }) }, faults };
    }
    case 'scenario': {
      const { protocol, scenario } = parseScenarioName(draft.scenario);
      // In a published embed, a time of 0 means the scenario's own `start`, so the very beginning is 1 µs.
      const isBeginning = t?.type === 'time' && t.at === 0 && Boolean(loadedScenario(draft.scenario)?.start);
      const what = { protocol: read('protocol', protocol, 'protocol'), scenario };
      return { options: { ...common, ...what, t: isBeginning ? { ...t, at: 1 } : t }, faults };
    }
    case 'story':
      return { options: { ...common, ...steps }, faults };
    case 'challenge': {
      const seed = read('seed', draft.variant, 'variant');
      const code = read('code', draft.code, 'code');
      return { options: { ...common, challenge: draft.challenge, code, seed }, faults };
    }
    case 'link': {
      const whole = runOfLink(draft.link);
      if (whole === null && draft.link.trim() !== '') faults.push('link');
      const run = whole && (draft.notes ? linkWithOnlySpeakerNotes(whole) : linkWithoutSpeakerNotes(whole));
      return { options: { ...common, run, t, ...steps }, faults };
    }
  }
}

const draftIsRun = (draft: EmbedDraft): boolean => draft.content !== 'challenge' && storyOfDraft(draft) === null;

/** Whether each reader gets a random cluster. That needs a protocol whose clients write by default. */
export const draftHasRandomSeed = ({ protocol, seed }: EmbedDraft): boolean =>
  seed.trim() === '' && protocolKitOf({ protocol }).clientsWrite === true;

/** Whether the author can choose a start time. A specific time would mean nothing for a random cluster. */
export const draftSupportsStartTime = (draft: EmbedDraft): boolean =>
  draft.content === 'fresh' ? !draftHasRandomSeed(draft) : draftIsRun(draft);

/**
 * Encodes a new cluster whose client keeps writing. Just naming the protocol would give an idle cluster, and that can't
 * change without affecting published embeds.
 */
function busyRun({ protocol, servers, seed }: Partial<EmbedOptions>): string {
  const setup = { protocol: protocol ?? DEFAULT_PROTOCOL, clients: { interval: DEFAULT_CLIENT_INTERVAL } };
  return encodeAnyRun(createNewClusterRun(servers ?? SERVER_COUNT_RANGE.usual, seed ?? null, () => 1, setup));
}

/** The run in a link, or null. */
export function runOfLink(link: string): string | null {
  const fields = linkFragmentOf(link);
  const run = fields === null ? null : new URLSearchParams(fields).get('run');
  return run !== null && parseEmbedOptions([['run', run]]).faults.length === 0 ? run : null;
}

let latest: { readonly link: string; readonly lesson: Story | null } | undefined;

/**
 * The lesson in a pasted link, or null unless it has at least two steps. The last result is cached, because a long
 * lesson takes time to compile.
 */
export function lessonOfDraft({ content, link }: EmbedDraft): Story | null {
  if (content !== 'link') return null;
  if (latest?.link !== link) {
    const run = decodeAnyRun(runOfLink(link) ?? '');
    const story = run.ok ? storyOfRun(run.value) : null;
    latest = { link, lesson: story !== null && story.steps.length > 1 ? story : null };
  }
  return latest.lesson;
}

/** The value of the embed's `story` parameter. */
const storyOfDraft = (draft: EmbedDraft): string | null =>
  draft.content === 'story' ? draft.story : lessonOfDraft(draft) && 'own';

export function draftHasSpeakerNotes({ content, link }: EmbedDraft): boolean {
  const run = content === 'link' ? runOfLink(link) : null;
  return run !== null && linkWithoutSpeakerNotes(run) !== linkWithOnlySpeakerNotes(run);
}

/** The protocol that the embed shows. A chapter about another protocol has the same ID as that protocol. */
export function protocolOfEmbedOptions({ protocol, run, story }: Partial<EmbedOptions>): ProtocolId {
  const named = protocol ?? (run ? protocolInLink(run) : story);
  return PROTOCOL_IDS.find((id) => id === named) ?? DEFAULT_PROTOCOL;
}

/** The URL hash that opens an embed's content on the full page. */
export function draftFullPageAddress({
  protocol,
  scenario,
  story,
  challenge,
  code,
  run,
  servers,
  seed,
  t,
}: Partial<EmbedOptions>) {
  if (challenge) return linkToChallenge(challenge, seed ?? 1, code ?? null);
  if (story) return chapterAddress({ chapter: story, run: run ?? undefined, stepId: t?.type === 'cue' ? t.id : null });
  const from = t?.type === 'time' ? `&t=${formatLinkTime(t.at)}` : '';
  if (run) return `#run=${run}${from}`;
  if (scenario) return `${scenarioAddress(qualifiedScenarioName(protocol, scenario))}${from}`;
  const named = Object.entries({ protocol, servers: servers ?? SERVER_COUNT_RANGE.usual, seed }).flatMap(
    ([name, value]) => (value == null || value === DEFAULT_PROTOCOL ? [] : [`${name}=${value}`]),
  );
  return `#${named.join('&')}${from}`;
}

function linkToChallenge(challenge: string, seed: number, code: string | null): string {
  if (challenge.startsWith('puzzle-')) return puzzleAddress({ puzzle: challenge.slice('puzzle-'.length) });
  const level = levelIdOfChallenge(challenge);
  if (level !== null) return levelAddress(level);
  const exercise = exerciseOfChallengeId(challenge);
  if (exercise !== null) return `#write=${exercise.id}${code === null ? '' : `&code=${code}`}`;
  return challengeAddress({ challenge, variant: challengeVariantOfSeed(seed) });
}

/** Where a link starts. If it has `to`, it selects the range of steps from `cue` to that step. */
function placeIn(fields: URLSearchParams): Pick<EmbedDraft, 'instant' | 'from' | 'to'> {
  const [stepId, to] = ['cue', 'to'].map((name) => (fields.has(name) ? `cue:${fields.get(name)}` : ''));
  return { instant: stepId || (fields.get('t') ?? ''), from: to && stepId, to };
}

/** How long a run plays before its first move, so that readers see the cluster as it was. */
const LEAD_IN = 100 * MILLISECOND;

/** A link to a run usually names a time after the last move, when there's nothing left to watch. */
function startBeforeMoves(link: string, instant: string): string {
  const run = decodeAnyRun(runOfLink(link) ?? '');
  const [first] = run.ok ? movesOf(run.value) : [];
  if (!run.ok || first === undefined || (parseLinkTime(instant) ?? 0) < first.from) return instant;
  const start = Math.min(first.from - LEAD_IN, ...(run.value.bookmarks ?? []).map(({ at }) => at));
  return formatLinkTime(Math.max(0, start - (start % MILLISECOND)));
}

/** Updates the draft from its preview's link. Moving to another step of the same lesson keeps the chosen part. */
export function draftFromPreview(draft: EmbedDraft, link: string): EmbedDraft {
  const fields = new URLSearchParams(linkFragmentOf(link) ?? '');
  const isSame = fields.has('story') && fields.get('story') === storyOfDraft(draft);
  return { ...(isSame ? draft : draftFromPageLink(draft, link)), instant: placeIn(fields).instant };
}

/** Switches the draft to the content that a link names. Load the link's scenario or protocol first. */
export function draftFromPageLink(draft: EmbedDraft, link: string): EmbedDraft {
  const fields = new URLSearchParams(linkFragmentOf(link) ?? '');
  const [challenge, story, scenario] = ['challenge', 'story', 'scenario'].map((name) => fields.get(name));
  const instant = fields.get('t') ?? '';
  if (challenge !== null) return { ...draft, content: 'challenge', challenge, variant: fields.get('v') ?? '1' };
  const level = LEVEL_IDS.find((id) => id === fields.get('server'));
  if (level !== undefined) return { ...draft, content: 'challenge', challenge: levelChallengeId(level), variant: '1' };
  const exercise = USER_FUNCTION_EXERCISES.find(({ id }) => id === fields.get('write'));
  if (exercise !== undefined) {
    const code = fields.get('code') ?? '';
    return { ...draft, content: 'challenge', challenge: exerciseChallengeId(exercise.id), variant: '', code };
  }
  if (fields.has('run')) {
    const place = placeIn(fields);
    return { ...draft, content: 'link', link, ...place, instant: startBeforeMoves(link, place.instant) };
  }
  // An embedded puzzle always starts fresh, so it can't stand in for a link to a game.
  if (fields.has('puzzle') && !fields.has('moves'))
    return { ...draft, content: 'challenge', challenge: `puzzle-${fields.get('puzzle')}`, variant: '' };
  if (story !== null) return { ...draft, content: 'story', story, ...placeIn(fields) };
  const protocol = fields.get('protocol');
  if (scenario !== null) {
    const chosen = { content: 'scenario', scenario: qualifiedScenarioName(protocol, scenario) } as const;
    const hasStart = fields.has('t') && !missesClimax(chosen.scenario, instant);
    return updateEmbedDraft(draft, hasStart ? { ...chosen, instant } : chosen);
  }
  if (fields.has('seed') || fields.has('servers') || protocol !== null) {
    const [servers, seed] = [fields.get('servers') ?? DEFAULT_EMBED_DRAFT.servers, fields.get('seed') ?? ''];
    return { ...draft, content: 'fresh', protocol: protocol ?? DEFAULT_EMBED_DRAFT.protocol, servers, seed, instant };
  }
  return { ...draft, content: 'link', link };
}
