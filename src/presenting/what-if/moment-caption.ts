import type { Entry } from '../../engine/cluster-model';
import type { LectureTexts } from '../../i18n';
import { logCommandLabel, withoutDefaultKey } from '../../picture/logs/entry-labels';
import type { Step } from '../../steps/step';
import type { Moment } from './consequences';

/** Refers to entries the way the slide's picture labels them. */
export function captionOfMoment({ says }: Moment, { picture }: Step, texts: LectureTexts['whatIf']): string {
  const nameOf = ({ index, command }: Entry) => {
    if (command.type !== 'client') return texts.entry(index);
    const label = logCommandLabel(command, '');
    const word = picture?.without?.includes('keys') ? withoutDefaultKey(label) : label;
    return `“${picture?.words && Object.hasOwn(picture.words, word) ? picture.words[word] : word}”`;
  };
  const sentences = says.map((one) => {
    const named = {
      ...one,
      ...('entry' in one && { entry: nameOf(one.entry) }),
      ...('earlier' in one && { earlier: one.earlier && nameOf(one.earlier) }),
    };
    return texts.says[one.type](named as never);
  });
  return texts.join(sentences);
}
