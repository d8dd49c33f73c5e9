/** The reader's own word, in the tour's sentences, pictures and texts. Its runs always write "tea". */
import { useState } from 'react';
import { inChinese } from '../../engine/scenario-text/in-chinese';
import type { ChapterCaptions, Language } from '../../i18n';
import { sceneText, TOUR_SCENES } from '../../lessons/chapters/tour/scenes';
import { browserStorage, saveToStorage } from '../../player/store/browser-storage';

/** It has to fit into a server. */
export const MAX_WORD_LENGTH = 10;

const KEY = 'raftarium.tour-word';

/** It lasts as long as the tab, so that it is still there after a detour. Empty: the usual one. */
export function useReadersWord(): readonly [string, (word: string) => void] {
  const [word, setWord] = useState(() => browserStorage('sessionStorage')?.getItem(KEY) ?? '');
  const keep = (typed: string) => {
    setWord(typed);
    saveToStorage('sessionStorage', KEY, typed);
  };
  return [word, keep];
}

/** If the story has the reader's word already, the two trade places. */
export function withWord(captions: ChapterCaptions, typed: string): ChapterCaptions {
  const { words = {} } = captions;
  const own = typed.trim() || words.tea;
  const traded = (word: string) => (word === words.tea ? own : word === own ? words.tea : word);
  const inText = (text: string) => text.replace(/(?<=“)[^“”]+(?=”)/g, traded);
  const cues = Object.entries(captions.cues).map(([id, cue]) => [
    id,
    { ...cue, say: inText(cue.say), next: cue.next && inText(cue.next) },
  ]);
  return {
    ...captions,
    words: Object.fromEntries(Object.entries(words).map(([value, word]) => [value, traded(word)])),
    cues: Object.fromEntries(cues),
  };
}

/** A scene as its reader would have typed it. */
export function sceneTextIn(language: Language, act: number, { cues, words = {} }: ChapterCaptions): string {
  const stepLines = (id: string) => {
    const { say, term, predict } = cues[id];
    const sentence = `> ${term === undefined ? say : say.replace(new RegExp(`${term}(?!.*${term})`), `**${term}**`)}`;
    const options = predict?.options.map((option, i) => `- [${i === predict.right ? 'x' : ' '}] ${option}`) ?? [];
    return { sentence, after: predict === undefined ? [] : [`? ${predict.question}`, ...options] };
  };
  const text = sceneText(TOUR_SCENES[act], stepLines);
  // A value in a text is one word.
  const worded = text.replace(/(?<=x←)\w+/g, (value) => words[value].replace(/[^\p{L}\p{N}]/gu, '') || value);
  return language === 'zh-CN' ? inChinese(worded) : worded;
}
