import { useState } from 'react';
import { TOUR_PARTS } from '../../activities/chapter/tour-parts';
import { parseWorksheet } from '../../content/challenges/worksheet-items';
import { puzzleTitleOf } from '../../content/puzzles';
import { SYLLABI, type SyllabusItem, syllabusItemAddress } from '../../content/syllabi';
import { escapeHtml } from '../../engine/share/text-encoding';
import { CHALLENGE_LIST_TEXTS, PUZZLE_TEXTS, TEACH_PAGE_TEXTS, useTexts } from '../../i18n';
import { PublicUrlPrompt } from '../../presenting/qr/CurrentStateQrCode';
import { lectureAddress } from '../../presenting/saved-lectures';
import { publicPageUrl } from '../../store/address/public-url';
import { Button } from '../../ui';
import { PageHeading } from '../../views/layout/PageHeading';
import { lectureOfParts } from './chosen-parts';

interface SyllabusProps {
  readonly id: keyof typeof SYLLABI;
  readonly alone?: boolean;
}

/** An ordered list of readings and exercises that an instructor can copy into a course page. */
export function Syllabus({ id, alone = false }: SyllabusProps) {
  const { common } = useTexts();
  const texts = useTexts(TEACH_PAGE_TEXTS);
  const parts = useTexts(TOUR_PARTS);
  const partOf = ({ id }: SyllabusItem) => parts.find(({ key }) => key === id);
  const challenges = useTexts(CHALLENGE_LIST_TEXTS);
  const puzzles = useTexts(PUZZLE_TEXTS);
  const [copied, setCopied] = useState(false);
  const [isAsking, setAsking] = useState(false);
  const items: readonly SyllabusItem[] = SYLLABI[id];
  const titles: Readonly<Record<string, string>> = challenges.titles;
  const titleOf = (item: SyllabusItem): string => {
    const part = partOf(item);
    if (part !== undefined) return common.labeled(part.tour.title, part.title);
    if (item.kind === 'puzzle') return puzzleTitleOf(puzzles[item.id as keyof typeof puzzles]);
    if (item.kind === 'quiz') return texts.quizOf(parseWorksheet(item.id).length);
    return titles[item.id];
  };
  const whenOf = (item: SyllabusItem) =>
    (id === 'lecture' ? texts.minutes : texts.day)(item.when ?? partOf(item)?.minutes ?? 0);
  const lecture = lectureOfParts(
    texts.courseNames[id],
    items.flatMap((item) => partOf(item) ?? []),
  );
  const copy = () => {
    const address = publicPageUrl();
    setAsking(address === null);
    if (address === null) return;
    const lines = items.map((item) => ({
      when: common.labeled(whenOf(item), texts.kinds[item.kind]),
      title: titleOf(item),
      href: `${address}${syllabusItemAddress(item)}`,
    }));
    const plain = lines.map(({ when, title, href }) => `- ${common.parts([when, `[${title}](${href})`])}`).join('\n');
    const html = lines.map(({ when, title, href }) => {
      const link = `<a href="${escapeHtml(href)}">${escapeHtml(title)}</a>`;
      return `<li>${common.parts([when, link])}</li>`;
    });
    const fill = (event: ClipboardEvent) => {
      event.preventDefault();
      event.clipboardData?.setData('text/plain', plain);
      event.clipboardData?.setData('text/html', `<ul>${html.join('')}</ul>`);
    };
    document.addEventListener('copy', fill, { once: true });
    // Some supported browsers lack `clipboard.write`, which is needed for several formats.
    setCopied(document.execCommand('copy'));
  };
  return (
    <article className="teach__course">
      {alone ? (
        <PageHeading>{texts.courseNames[id]}</PageHeading>
      ) : (
        <h3>
          <a href={`#course=${id}`}>{texts.courseNames[id]}</a>
        </h3>
      )}
      <ul className="ruled">
        {items.map((item) => (
          <li key={`${item.kind} ${item.id}`}>
            <span>{whenOf(item)}</span>
            <span>{texts.kinds[item.kind]}</span>
            <a href={syllabusItemAddress(item)}>{titleOf(item)}</a>
          </li>
        ))}
      </ul>
      <div className="wrap">
        <Button onClick={copy}>{copied ? texts.copied : texts.copy}</Button>
        {id === 'lecture' && (
          <a className="button" href={lectureAddress(lecture)}>
            {texts.present}
          </a>
        )}
      </div>
      {isAsking && <PublicUrlPrompt onKnown={copy} />}
    </article>
  );
}
