/** Writes questions as the files that Moodle and Canvas import: Moodle XML, and QTI 1.2 in a zip. */

import { toBase64 } from '@exodus/bytes/base64.js';
import { escapeHtml } from '../../engine/share/text-encoding';
import { type ZipEntry, zipFiles } from '../../engine/share/zip';

export interface LmsQuizItem {
  readonly title: string;
  readonly question: string;
  /** The cluster at the moment of the question, or null if there's nothing to show. `width` is in CSS pixels. */
  readonly picture: { readonly png: Uint8Array; readonly width: number; readonly description: string } | null;
  readonly parts: readonly QuizPart[];
  /** Why the answer is right, shown after answering. */
  readonly why: string;
}

interface QuizPart {
  readonly label: string;
  readonly choices: readonly string[];
  readonly answer: readonly number[];
  /** Whether the student picks a single choice instead of any number of them. */
  readonly isOne: boolean;
}

/** One question on a learning platform. Platforms don't support parts, so each part becomes its own question. */
interface LmsQuestion extends QuizPart {
  readonly id: string;
  readonly title: string;
  readonly html: string;
  readonly why: string;
  readonly picture: ZipEntry | null;
}

/**
 * @param none the label of the "none of these" choice
 * @param addressOf returns the URL at which the platform stores a picture with this name
 */
function askedOf(
  items: readonly LmsQuizItem[],
  none: string,
  addressOf: (name: string) => string,
): readonly LmsQuestion[] {
  return items.flatMap(({ title, question, picture, parts, why }, i) => {
    const name = `cluster-${i + 1}.png`;
    const image =
      picture === null
        ? ''
        : `<p><img src="${addressOf(name)}" width="${picture.width}" alt="${escapeHtml(picture.description)}" /></p>`;
    return parts.map((part, j): LmsQuestion => {
      // Platforms require at least one right choice, so a multiple-answer question gets a "none of these" choice.
      const all = part.isOne ? part : { ...part, choices: [...part.choices, none] };
      const answer = part.answer.length === 0 ? [part.choices.length] : part.answer;
      return {
        ...all,
        answer,
        id: `q${i + 1}-${j + 1}`,
        title: parts.length === 1 ? title : `${title} ${j + 1}`,
        html: `<p>${escapeHtml(question)}</p>${image}<p><strong>${escapeHtml(part.label)}</strong></p>`,
        why,
        picture: picture === null ? null : [name, picture.png],
      };
    });
  });
}

/** One of `count` equal shares, in percent, to the precision that Moodle compares. */
const share = (count: number): string => String(Number((100 / count).toFixed(5)));

export function moodleQuizXml(items: readonly LmsQuizItem[], none: string): string {
  const questions = askedOf(items, none, (name) => `@@PLUGINFILE@@/${name}`).map(
    ({ title, html, why, picture, choices, answer, isOne }) => {
      const wrong = choices.length - answer.length;
      const answers = choices.map((choice, place) => {
        const fraction = answer.includes(place) ? share(answer.length) : isOne ? '0' : `-${share(wrong)}`;
        return `    <answer fraction="${fraction}" format="html"><text>${escapeHtml(escapeHtml(choice))}</text></answer>`;
      });
      const file =
        picture === null
          ? ''
          : `<file name="${picture[0]}" path="/" encoding="base64">${toBase64(picture[1] as Uint8Array)}</file>`;
      return [
        '  <question type="multichoice">',
        `    <name><text>${escapeHtml(title)}</text></name>`,
        `    <questiontext format="html"><text>${escapeHtml(html)}</text>${file}</questiontext>`,
        `    <generalfeedback format="html"><text>${escapeHtml(escapeHtml(why))}</text></generalfeedback>`,
        `    <single>${isOne}</single>`,
        '    <shuffleanswers>false</shuffleanswers>',
        '    <answernumbering>none</answernumbering>',
        ...answers,
        '  </question>',
      ].join('\n');
    },
  );
  return ['<?xml version="1.0" encoding="UTF-8"?>', '<quiz>', ...questions, '</quiz>', ''].join('\n');
}

const QTI = 'http://www.imsglobal.org/xsd/ims_qtiasiv1p2';
const PACKAGE = 'http://www.imsglobal.org/xsd/imsccv1p1/imscp_v1p1';

export function canvasQtiZip(title: string, items: readonly LmsQuizItem[], none: string): Uint8Array {
  const asked = askedOf(items, none, (name) => `%24IMS-CC-FILEBASE%24/images/${name}`);
  const pictures = new Map(asked.flatMap(({ picture }) => (picture === null ? [] : [picture])));
  const assessment = [
    '<?xml version="1.0" encoding="UTF-8"?>',
    `<questestinterop xmlns="${QTI}">`,
    `  <assessment ident="quiz" title="${escapeHtml(title)}">`,
    '    <section ident="root_section">',
    ...asked.map(qtiItem),
    '    </section>',
    '  </assessment>',
    '</questestinterop>',
    '',
  ].join('\n');
  const resources = [
    '<resource identifier="quiz" type="imsqti_xmlv1p2"><file href="quiz.xml" /></resource>',
    ...[...pictures.keys()].map(
      (name, i) =>
        `<resource identifier="picture-${i + 1}" type="webcontent" href="images/${name}"><file href="images/${name}" /></resource>`,
    ),
  ];
  const manifest = [
    '<?xml version="1.0" encoding="UTF-8"?>',
    `<manifest identifier="raftarium" xmlns="${PACKAGE}">`,
    '  <metadata><schema>IMS Content</schema><schemaversion>1.1.3</schemaversion></metadata>',
    '  <organizations />',
    '  <resources>',
    ...resources.map((resource) => `    ${resource}`),
    '  </resources>',
    '</manifest>',
    '',
  ].join('\n');
  const images = [...pictures].map(([name, bytes]): ZipEntry => [`images/${name}`, bytes]);
  return zipFiles([['imsmanifest.xml', manifest], ['quiz.xml', assessment], ...images]);
}

function qtiItem({ id, title, html, why, choices, answer, isOne }: LmsQuestion): string {
  const type = isOne ? 'multiple_choice_question' : 'multiple_answers_question';
  const field = (label: string, entry: string) =>
    `<qtimetadatafield><fieldlabel>${label}</fieldlabel><fieldentry>${entry}</fieldentry></qtimetadatafield>`;
  const labels = choices.map(
    (choice, place) =>
      `            <response_label ident="${place + 1}"><material><mattext texttype="text/plain">${escapeHtml(choice)}</mattext></material></response_label>`,
  );
  const tests = choices.flatMap((_, place) => {
    const test = `<varequal respident="response1">${place + 1}</varequal>`;
    if (answer.includes(place)) return [test];
    return isOne ? [] : [`<not>${test}</not>`];
  });
  return `      <item ident="${id}" title="${escapeHtml(title)}">
        <itemmetadata><qtimetadata>${field('question_type', type)}${field('points_possible', '1')}</qtimetadata></itemmetadata>
        <presentation>
          <material><mattext texttype="text/html">${escapeHtml(html)}</mattext></material>
          <response_lid ident="response1" rcardinality="${isOne ? 'Single' : 'Multiple'}"><render_choice>
${labels.join('\n')}
          </render_choice></response_lid>
        </presentation>
        <resprocessing>
          <outcomes><decvar maxvalue="100" minvalue="0" varname="SCORE" vartype="Decimal" /></outcomes>
          <respcondition continue="Yes"><conditionvar><other /></conditionvar><displayfeedback feedbacktype="Response" linkrefid="general_fb" /></respcondition>
          <respcondition continue="No"><conditionvar>${isOne ? tests.join('') : `<and>${tests.join('')}</and>`}</conditionvar><setvar action="Set" varname="SCORE">100</setvar></respcondition>
        </resprocessing>
        <itemfeedback ident="general_fb"><flow_mat><material><mattext texttype="text/html">${escapeHtml(`<p>${escapeHtml(why)}</p>`)}</mattext></material></flow_mat></itemfeedback>
      </item>`;
}
