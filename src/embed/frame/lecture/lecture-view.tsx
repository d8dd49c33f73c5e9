/**
 * The lecture view of an embed: large and dark, with steps for a presenter's remote, a pointer, drawing, a black screen,
 * and a QR code.
 */

import { createRoot } from 'react-dom/client';
import { CurrentProtocolTextsProvider } from '../../../activities/user-protocol/CurrentProtocolTextsProvider';
import { withBookmarks } from '../../../engine/sim';
import { isRecord } from '../../../engine/utils';
import { EMBED_TEXTS, type Language, loadTexts, negotiateLanguage, TextsProvider } from '../../../i18n';
import type { LectureSession } from '../../../presenting/lecture-session';
import { LECTURE_SYNC_PARSERS } from '../../../presenting/overlay-state';
import { loadGeneratedSteps } from '../../../presenting/plan/auto-captions';
import { createWindowSync, openWindowChannel, randomWindowId, type SyncValueParser } from '../../../presenting/sync';
import type { StepPosition } from '../../../steps/step';
import { isSamePosition } from '../../../steps/step-position';
import { StoreProvider, UI_COMMAND_REGISTRY } from '../../../store';
import type { EmbedModel } from '../embed-model';
import { isCommandPermitted } from '../permissions';
import { keyMomentsUntil, seekBarEndTime } from '../views/seek-bar-range';
import { EmbeddedLecture, type EmbeddedLectureRequest, prepareEmbeddedLecture } from './EmbeddedLecture';
import { clearStoredLecture, embedLectureEnvironment, readStoredLecture } from './lecture-environment';

/** How long to wait for the state of synced embeds, in real milliseconds. */
const JOIN_TIMEOUT_MS = 500;

interface OpenLectureOptions {
  /** Whether the page was reloaded during the lecture. */
  readonly again?: boolean;
  /** The URL hash of a lecture that other embeds are already in. */
  readonly along?: string;
}

export async function mountLectureView(embed: EmbedModel, { again = false, along }: OpenLectureOptions): Promise<void> {
  if (embed.inLecture) return;
  const { store } = embed;
  embed.inLecture = true;
  try {
    if (along === undefined && !again) embed.pause();
    const language = negotiateLanguage(store.getState().settings.language, navigator.languages);
    const [texts, words] = await Promise.all([loadTexts(language), EMBED_TEXTS.load(language)]);
    const kept = again ? readStoredLecture() : null;
    const environment = embedLectureEnvironment(embed, kept?.state, words.noWindow);
    // After a reload, wait for any synced embeds, whose position is more current than the stored one.
    if (again && embed.copies !== null) await new Promise((done) => setTimeout(done, JOIN_TIMEOUT_MS));
    const hasJoined = embed.copies?.hasJoined() === true;
    if (again && hasJoined && embed.copies?.lecture() === null) {
      clearStoredLecture();
      embed.inLecture = false;
      return;
    }
    const source = along ?? (hasJoined ? embed.copies?.lecture() : null) ?? kept?.address ?? null;
    const request = await requestOf(embed, language, source, hasJoined ? null : (kept?.address ?? null));
    const open = await prepareEmbeddedLecture(store, texts, request, environment);
    const session = along !== undefined || (again && hasJoined) ? silently(embed, open) : open();
    show(embed, session, (view) => (
      <StoreProvider value={store}>
        <TextsProvider value={texts}>
          <CurrentProtocolTextsProvider>{view}</CurrentProtocolTextsProvider>
        </TextsProvider>
      </StoreProvider>
    ));
    if (along === undefined && !embed.copies?.lecture()) embed.copies?.sendLecture(environment.address());
  } catch (error) {
    embed.inLecture = false;
    clearStoredLecture();
    throw error;
  }
}

/** Runs `make` without sending its changes to the synced copies. */
function silently<Made>(embed: EmbedModel, make: () => Made): Made {
  const { copies } = embed;
  if (copies === null) return make();
  const made: Made[] = [];
  copies.quietly(() => made.push(make()));
  return made[0];
}

function show(embed: EmbedModel, session: LectureSession, within: (view: React.ReactNode) => React.ReactNode): void {
  const { store, copies } = embed;
  let { theme } = store.getState().settings;
  const { allow, hotkeys, role } = embed.state().options;
  const small = document.getElementById('root');
  const place = document.createElement('div');
  const page = createRoot(place);
  store.setSettings({ theme: 'projector' });
  const onHeard = () => session.look();
  if (role !== 'audience') copies?.positionListeners.add(onHeard);
  const unsubscribes = [
    tellsStory(embed, session) ? keepInStep(embed, session) : () => undefined,
    syncOverlays(embed, session, !tellsStory(embed, session)),
    // Leaves the lecture when other content is loaded: its steps would no longer match.
    embed.subscribe(({ content, player, options }, before) => {
      if (options.theme !== before.options.theme) theme = options.theme;
      if (content !== before.content || player !== before.player) leave();
    }),
  ];
  const end = () => {
    for (const unsubscribe of unsubscribes) unsubscribe();
    copies?.positionListeners.delete(onHeard);
    page.unmount();
    place.remove();
    session.dispose();
    clearStoredLecture();
    embed.inLecture = false;
    embed.leaveLecture = undefined;
    store.setSettings({ theme });
    if (small !== null) small.style.visibility = '';
    returnToEmbed(embed, session);
  };
  const leave = () => {
    end();
    copies?.sendLecture(null);
  };
  embed.leaveLecture = () => silently(embed, end);
  const allows = (id: string) => {
    const entry = UI_COMMAND_REGISTRY.find((one) => one.id === id);
    if (id === 'editSlide' || (hotkeys === 'off' && !REMOTE.includes(id))) return false;
    // A command needs no permission unless it acts on the cluster, opens a panel, or undoes an action.
    const isHarmless = entry === undefined || (entry.acts.length === 0 && entry.panel === undefined && id !== 'undo');
    return isHarmless || isCommandPermitted(entry.id, allow);
  };
  // With `visibility: hidden`, the embed still counts as on screen, so its simulation keeps playing.
  if (small !== null) small.style.visibility = 'hidden';
  document.body.append(place);
  page.render(within(<EmbeddedLecture session={session} allows={allows} onLeave={leave} />));
}

/** The commands of a presenter's remote. */
const REMOTE: readonly string[] = ['slideNext', 'slideBack', 'black', 'close'];

/** Whether the lecture has the same steps as the embed's chapter. */
function tellsStory(embed: EmbedModel, { plan: { steps } }: LectureSession): boolean {
  const { player, content } = embed.state();
  return (
    content.story !== null &&
    player?.steps.length === steps.length &&
    player.steps.every(({ id }, i) => id === steps[i].id)
  );
}

/** Keeps the embed's chapter and the lecture at the same step. */
function keepInStep(embed: EmbedModel, session: LectureSession): () => void {
  const { player } = embed.state();
  if (player === null) return () => undefined;
  const isSame = () => isSamePosition(player.position(), session.state().place);
  const lead = () => {
    if (!isSame()) player.mirror(session.state().place);
  };
  const { index, goal } = player.position();
  if (goal !== null && index === session.state().place.index) session.follow(player.position());
  else lead();
  const unsubscribes = [
    session.subscribe(lead),
    player.subscribe(() => {
      if (!isSame()) session.follow(player.position());
    }),
  ];
  return () => {
    for (const unsubscribe of unsubscribes) unsubscribe();
  };
}

/**
 * Moves the embed to the lecture's current time, and drops the bookmarks that the lecture generated. Does nothing if
 * the embed shows a story, its run is unchanged, or the instructor improvised.
 */
function returnToEmbed(embed: EmbedModel, session: LectureSession): void {
  const { content } = embed.state();
  if (content.story !== null || embed.isUntouched() || session.state().improvised) return;
  const time = embed.store.time();
  const { run } = embed.store.getState().session;
  embed.show({ ...content, run: content.run ?? withBookmarks(run, []), time });
}

async function requestOf(
  embed: EmbedModel,
  language: Language,
  source: string | null,
  address: string | null,
): Promise<EmbeddedLectureRequest> {
  const { content, player } = embed.state();
  const { run, trace } = embed.store.getState().session;
  const { story } = content;
  const isStory = story !== null && player !== null && embed.isUntouched();
  const end = seekBarEndTime(run, embed.isUntouched() ? content.until : null, trace.horizon);
  return {
    story: isStory ? { ...story, steps: player.written } : null,
    stepId: story !== null && player !== null ? player.steps[player.position().index].id : null,
    title: document.title,
    moments: await loadGeneratedSteps(run, keyMomentsUntil(trace, end), [content.time, end], language),
    source,
    address,
  };
}

// The lecture state that synced embeds share: the black screen, enlarged server, and QR code (`show`), the drawing, the
// pointer, and the timer.

const OVERLAYS = ['show', 'ink', 'laser', 'timer'] as const;
const PLAN_MOST = 10_000;

/**
 * Syncs the state of the lecture, as the embed's role allows. Returns a function that stops it.
 * @param tellsPlace also sync the position; not needed for a chapter's steps, which embeds sync themselves
 */
function syncOverlays(embed: EmbedModel, session: LectureSession, tellsPlace: boolean): () => void {
  const { sync: name, role } = embed.state().options;
  const wire = embed.copies === null || name === null ? null : openWindowChannel(`embed.${name}.hall`);
  if (wire === null) return () => undefined;
  // Embeds sync their position only if they have the same list of steps.
  const plan = session.plan.steps.map(({ time }) => time).join();
  const hasPlace = tellsPlace && plan.length <= PLAN_MOST;
  const { show, ink, laser, timer } = LECTURE_SYNC_PARSERS;
  const sync = createWindowSync({
    id: randomWindowId(),
    role: role ?? 'presenter',
    wire,
    readers: { show, ink, laser, timer, ...(hasPlace ? { place: placeReader(plan) } : {}) },
    digest: () => '',
    now: () => embed.store.now(),
  });
  let isTaking = false;
  let seen = session.state();
  const tell = () => {
    const before = seen;
    seen = session.state();
    if (isTaking || role === 'audience') return;
    const changed: Record<string, unknown> = {};
    for (const part of OVERLAYS) if (seen[part] !== before[part]) changed[part] = seen[part];
    if (hasPlace && seen.place !== before.place) changed.place = { plan, ...seen.place };
    if (Object.keys(changed).length > 0) sync.set(changed);
  };
  const take = () => {
    isTaking = true;
    const state = session.state();
    const place = sync.value('place') as StepPosition | undefined;
    if (place !== undefined && !isSamePosition(place, state.place)) session.follow(place);
    const other = OVERLAYS.filter((part) => sync.value(part) !== undefined && sync.value(part) !== state[part]);
    if (other.length > 0) session.applyOverlays(Object.fromEntries(other.map((part) => [part, sync.value(part)])));
    isTaking = false;
  };
  const ends = [
    session.subscribe(tell),
    sync.subscribe((changed) => {
      if (changed.length > 0) take();
    }),
  ];
  // Offer the others any black screen, QR code, or enlarged server that was restored after a reload.
  const { black, focus, qr } = seen.show;
  if (role !== 'audience' && (black || qr || focus !== null)) sync.offer({ show: seen.show });
  return () => {
    for (const end of ends) end();
    sync.close();
  };
}

/** Parses a position from another embed, ignoring it if that embed has a different list of steps. */
const placeReader =
  (plan: string): SyncValueParser =>
  (value) => {
    const place = isRecord(value) && value.plan === plan ? LECTURE_SYNC_PARSERS.place(value) : undefined;
    return place === undefined ? undefined : { plan, ...(place as StepPosition) };
  };
