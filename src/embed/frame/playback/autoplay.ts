/**
 * Starts playback automatically, but only if the embed is visible, reduced motion is off, and no other embed holds the
 * autoplay lock.
 */
import { movesOf } from '../../../engine/sim';
import { type EmbedModel, showsNarration } from '../embed-model';

/** Without controls, automatic motion must stop within five seconds (WCAG 2.2.2). */
const MAX_AUTOPLAY_MS = 5000;

/**
 * Loads what makes playback wait for the narration, if the embed tells a story that way. Steps have their own pacing, a
 * new cluster has no story, and without controls, five seconds leave no time to wait.
 */
function prepareNarration(embed: EmbedModel): Promise<void> | null {
  const { options, content, player } = embed.state();
  const { run, scenario, challenge } = content;
  const hasStory = scenario !== null || (run !== null && movesOf(run).length > 0);
  if (!hasStory || player !== null || challenge !== null || options.controls === 'none' || !showsNarration(options))
    return null;
  return import('./hold-narration').then(({ holdNarration }) => holdNarration(embed)).catch(embed.fail);
}

export function beginAutoplay(embed: EmbedModel): void {
  const { store, visibility } = embed;
  const { options, exercisePlayer } = embed.state();
  if (exercisePlayer !== null || options.role === 'preview') return;
  /** Aborting it releases the autoplay lock; null if the lock is neither held nor requested. */
  let turn: AbortController | null = null;
  /** Whether autoplay started the current playback. */
  let unasked = false;
  /** Whether autoplay has ended permanently, such as when the reader or the host takes over. */
  let over = false;
  let played = 0;
  let since = 0;
  let timer: ReturnType<typeof setTimeout> | undefined;
  /** Whether the store is being changed by autoplay, as opposed to the reader. */
  let isAutoplayActing = false;
  const doing = (work: () => void) => {
    isAutoplayActing = true;
    work();
    isAutoplayActing = false;
  };
  const endTurn = () => {
    turn?.abort();
    turn = null;
  };
  const begin = () => {
    if (!visibility.isMostlyVisible() || embed.copies?.hasJoined()) {
      endTurn();
      return;
    }
    unasked = true;
    since = performance.now();
    doing(() => embed.play(true));
    if (options.controls === 'none') timer = setTimeout(rest, MAX_AUTOPLAY_MS - played);
  };
  const halt = () => {
    clearTimeout(timer);
    if (!unasked) return;
    unasked = false;
    played += performance.now() - since;
    doing(() => embed.pause());
  };
  const rest = () => {
    halt();
    finish();
    embed.set({ resting: true });
  };
  const finish = () => {
    over = true;
    unasked = false;
    clearTimeout(timer);
    endTurn();
  };
  let loading = prepareNarration(embed)?.then(() => {
    loading = undefined;
    look();
  });
  const look = () => {
    if (over || loading) return;
    if (!visibility.isVisible()) {
      // Synced copies keep playing and follow one another.
      if (!embed.copies?.hasOthers()) halt();
      endTurn();
    } else if (visibility.isMostlyVisible() && !unasked && turn === null && !store.isMotionReduced()) {
      turn = new AbortController();
      awaitTurn(turn.signal, begin);
    }
  };
  visibility.onChange(look);
  store.subscribe(({ session, view }, before) => {
    const acted = session.revision !== before.session.revision || view.selection !== before.view.selection;
    if (acted && !isAutoplayActing) finish();
  });
  // This also ends autoplay when the run pauses by itself at its end.
  embed.subscribe(({ playing }, before) => {
    if (playing !== before.playing && !isAutoplayActing) finish();
  });
  look();
}

/**
 * Calls `begin` once no other embed from this site holds the autoplay lock, and holds the lock until the signal aborts.
 * In sandboxed frames and without HTTPS, Web Locks aren't available, so each embed decides by itself.
 */
function awaitTurn(signal: AbortSignal, begin: () => void): void {
  const take = () =>
    new Promise<void>((done) => {
      if (signal.aborted) return done();
      signal.addEventListener('abort', () => done());
      begin();
    });
  const { locks } = navigator as Partial<Navigator>;
  if (locks === undefined) take();
  else locks.request('raftarium.autoplay', { signal }, take).catch(take);
}
