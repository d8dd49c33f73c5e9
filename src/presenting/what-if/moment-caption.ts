import type { Entry } from '../../engine/cluster-model';
import type { LectureTexts } from '../../i18n';
import type { Step } from '../../steps/step';
import { isJointEntry } from './change-fate';
import type { Moment } from './consequences';
import { quotedWrite } from './slide-write';

/** Refers to entries the way the slide's picture labels them. */
export function captionOfMoment({ says }: Moment, slide: Step, texts: LectureTexts['whatIf']): string {
  const nameOf = (entry: Entry) => {
    if (entry.command.type === 'configuration') return isJointEntry(entry) ? texts.jointEntry : texts.newConfiguration;
    return entry.command.type === 'client' ? quotedWrite(entry, slide) : texts.entry(entry.index);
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
