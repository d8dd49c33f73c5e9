/** Chooses the language of an exported picture's labels, so that they match the captions beside them. */
import { figureTextsIn } from '../i18n/figure-texts';
import type { StageTexts } from '../picture/stage/stage-types';
import type { Step } from '../steps/step';

/** Japanese also uses Chinese characters, but not without kana. */
const isChinese = (text: string) => /\p{sc=Han}/u.test(text) && !/[\p{sc=Hiragana}\p{sc=Katakana}]/u.test(text);

/**
 * A lesson's `language` line decides, and otherwise the script of most of its captions. Returns `usual` if that's in
 * the same script, or if the steps aren't from a lesson.
 */
export function labelsBeside(steps: readonly Step[], usual: StageTexts): StageTexts {
  const voice = steps[0]?.voice;
  if (voice === undefined || voice.isForeign) return usual;
  if (voice.language !== undefined) return figureTextsIn(voice.language).stage;
  // The author doesn't write the caption of step 0.
  const captions = steps.flatMap(({ id, sentence }) =>
    id !== '0' && /\p{L}/u.test(sentence.text) ? sentence.text : [],
  );
  const areChinese = captions.filter(isChinese).length > captions.length / 2;
  if (captions.length === 0 || areChinese === isChinese(usual.name)) return usual;
  return figureTextsIn(areChinese ? 'zh' : 'en').stage;
}
