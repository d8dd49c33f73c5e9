import { useRef, useState } from 'react';
import { CHALLENGE_LIST_TEXTS, useTexts, type WorksheetTexts } from '../../i18n';
import { challengeStepTexts } from '../../presenting/plan/challenge-step-texts';
import { pngOfElement } from '../../presenting/slides/element-to-png';
import { OnRendered } from '../../presenting/slides/SlidePicture';
import { Button, Icon } from '../../ui';
import { downloadBlobWithSafeName } from '../../ui/download';
import { canvasQtiZip, type LmsQuizItem, moodleQuizXml } from './lms-quiz-export';
import { WorksheetPictures } from './WorksheetPictures';
import type { WorksheetQuestion } from './worksheet-questions';

export interface LmsQuizDownloadsProps {
  readonly texts: WorksheetTexts;
  readonly questions: readonly WorksheetQuestion[];
}

/** The number of image pixels per layout pixel. */
const SCALE = 2;

interface Shot {
  readonly question: WorksheetQuestion;
  readonly done: () => void;
}

export function LmsQuizDownloads({ texts, questions }: LmsQuizDownloadsProps) {
  const all = useTexts();
  const contents = useTexts(CHALLENGE_LIST_TEXTS);
  const studio = useRef<HTMLDivElement>(null);
  const [shot, setShot] = useState<Shot | null>(null);
  const [said, say] = useState('');
  const itemOf = async (question: WorksheetQuestion): Promise<LmsQuizItem> => {
    const { challenge, words, posed } = question;
    await new Promise<void>((done) => setShot({ question, done }));
    const box = studio.current;
    const description = [...(box?.querySelectorAll<HTMLElement>('[data-alt]') ?? [])]
      .map((part) => part.innerText)
      .join(' ')
      .replaceAll(/\s+/g, ' ');
    const picture =
      box && description ? { png: await pngOfElement(box, SCALE), width: box.offsetWidth, description } : null;
    const { question: asked, answer, parts } = challengeStepTexts(posed.a.situation, words, contents, all);
    return {
      title: contents.titles[challenge.id as keyof typeof contents.titles],
      question: asked.sentence.text,
      picture,
      parts: parts.map((part, i) => ({
        ...part,
        label: all.common.asked(part.label, []).trim(),
        isOne: posed.a.situation.parts[i].form === 'one',
      })),
      why: answer.sentence.text,
    };
  };
  const make = async (platform: 'moodle' | 'canvas') => {
    say(texts.files.making);
    try {
      const items: LmsQuizItem[] = [];
      for (const question of questions) items.push(await itemOf(question));
      const blob =
        platform === 'moodle'
          ? new Blob([moodleQuizXml(items, texts.files.none)], { type: 'application/xml' })
          : new Blob([canvasQtiZip(texts.heading, items, texts.files.none) as BlobPart], { type: 'application/zip' });
      downloadBlobWithSafeName(blob, texts.heading, platform === 'moodle' ? 'moodle.xml' : 'canvas.zip');
      say(texts.files[platform]);
    } catch {
      say(texts.files.failed);
    }
    setShot(null);
  };
  return (
    <>
      <div className="wrap">
        <Button icon={<Icon name="save" />} disabled={shot !== null} onClick={() => void make('moodle')}>
          {texts.files.forMoodle}
        </Button>
        <Button icon={<Icon name="save" />} disabled={shot !== null} onClick={() => void make('canvas')}>
          {texts.files.forCanvas}
        </Button>
      </div>
      <p role="status">{said}</p>
      {shot === null ? null : (
        <div ref={studio} className="sheets__studio" aria-hidden="true" inert>
          <WorksheetPictures
            key={shot.question.challenge.id}
            situation={shot.question.posed.a.situation}
            challenge={shot.question.challenge}
            clients={shot.question.challenge.client ? texts.clients : null}
            name={null}
          >
            {null}
          </WorksheetPictures>
          <OnRendered key={`${shot.question.challenge.id} drawn`} onDrawn={shot.done} />
        </div>
      )}
    </>
  );
}
