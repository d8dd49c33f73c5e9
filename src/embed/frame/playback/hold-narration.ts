/** Makes playback wait just before the narration changes, until its sentence has been shown as long as a caption. */
import { type Microseconds, SLICE_EVENTS } from '../../../engine/sim';
import { frameAt } from '../../../engine/trace/frame-at';
import { extendTrace } from '../../../engine/trace/trace-operations';
import type { Trace } from '../../../engine/trace/trace-types';
import { readingTimeOf } from '../../../steps/pacing';
import { hasSituations, narrateSituation } from '../../../views/why/narrate-situation';
import { loadNarration } from '../../../views/why/useNarration';
import { shownLanguage } from '../content/load-content';
import type { EmbedModel } from '../embed-model';

/** The hold applies to the embed's present content, until the reader changes the run or chooses a speed. */
export async function holdNarration(embed: EmbedModel, language = shownLanguage()): Promise<void> {
  const { store, visibility } = embed;
  const { run, trace: opened, scenario } = store.getState().session;
  const narration = await loadNarration(opened, language);
  const { narrator } = narration;

  /** The sentence that `Headline` or `ExplanationPane` shows at a time during playback. */
  function sentenceAt(trace: Trace, time: Microseconds): string {
    if (hasSituations(trace) && !embed.state().options.views.includes('why'))
      return narrateSituation(trace, frameAt(trace, time), { ...narration, isOwn: scenario === null }).says;
    const news = narrator.news(trace, time);
    return news === null ? '' : narrator.explain(trace, news, true).why;
  }

  /** The sentence at `time`, and how many more real milliseconds it needs. */
  let shown = { time: -1, sentence: '', left: 0 };
  let isWaiting = false;
  /** A sentence is held only once, because a livelock repeats a few of them many times. */
  const read = new Set<string>();
  function show(time: Microseconds, sentence: string): void {
    if (time < shown.time) read.clear();
    const needed = sentence === '' || read.has(sentence) ? 0 : readingTimeOf(sentence);
    shown = { time, sentence, left: sentence === shown.sentence ? shown.left : needed };
    read.add(sentence);
    isWaiting = false;
  }

  store.gatePlayback((elapsed, usual) => {
    const { session, playback } = store.getState();
    if (session.run !== run || !playback.auto || embed.inLecture || store.isMotionReduced()) return usual();
    const [{ trace }, time] = [session, store.time()];
    if (time !== shown.time) show(time, sentenceAt(trace, time));
    shown.left -= elapsed;
    if (isWaiting && shown.left > 0) return 0;
    // Whole microseconds bring the play head to exactly the time that we checked.
    const length = Math.ceil(usual());
    extendTrace(trace, time + length, SLICE_EVENTS);
    const to = Math.min(time + length, trace.horizon);
    const next = sentenceAt(trace, to);
    isWaiting = next !== shown.sentence && shown.left > 0;
    if (isWaiting) return 0;
    show(to, next);
    return length;
  });
  // A reader who pauses has time to read, so Play goes on at once. Scrolling away pauses too, but doesn't count.
  store.subscribe(({ playback }, before) => {
    if (before.playback.playing && !playback.playing && visibility.isVisible()) shown.left = 0;
  });
}
