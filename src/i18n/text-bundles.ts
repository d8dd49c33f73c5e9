/** The text bundles. Each is a file in the folder of every language, loaded on first use. */

import type { ChallengeListTexts } from './challenge-text-loaders';
import type { ChapterListTexts } from './chapter-text-loaders';
import type { boardTexts } from './en/board/board';
import type { puzzleTexts } from './en/board/puzzles';
import type { scenarioNames } from './en/core/scenario-names';
import type { scenarioClimaxTexts } from './en/core/scenarios';
import type { recordingImportTexts } from './en/diagnose/import-errors';
import type { logReportTexts } from './en/diagnose/log-report';
import type { traceFormatTexts } from './en/diagnose/trace-format';
import type { embedTexts } from './en/embed/embed';
import type { embedBuilderTexts } from './en/embed/embed-builder';
import type { figureTexts } from './en/embed/figure';
import type { shareTexts } from './en/embed/share';
import type { explanationTexts } from './en/explanations/explanations';
import type { pointerTexts } from './en/explanations/pointers';
import type { nonRaftStageTexts } from './en/protocols/protocol-stage';
import type { nonRaftProtocolTexts } from './en/protocols/protocols';
import type { algorithmTexts } from './en/sandbox/algorithm';
import type { bookmarkTexts } from './en/sandbox/bookmarks';
import type { clientTexts } from './en/sandbox/client';
import type { dialogTexts } from './en/sandbox/dialogs';
import type { failureTexts } from './en/sandbox/failures';
import type { inspectorTexts } from './en/sandbox/inspector';
import type { listingTexts } from './en/sandbox/listing';
import type { noticeTextBundle } from './en/sandbox/notice-bundle';
import type { playbackToolTexts } from './en/sandbox/playback-tools';
import type { sequenceDiagramTexts } from './en/sandbox/sequence-diagram';
import type { answerTexts } from './en/scenario-text/answers';
import type { draftTexts } from './en/scenario-text/drafts';
import type { editorTexts } from './en/scenario-text/editor';
import type { scenarioExamples } from './en/scenario-text/examples';
import type { scenarioErrorTexts } from './en/scenario-text/scenario-errors';
import type { scenarioListTexts } from './en/scenario-text/scenario-list';
import type { stepQuestionTexts } from './en/scenario-text/step-question';
import type { screenReaderTexts } from './en/screen-reader/screen-reader';
import type { articleTexts } from './en/site/article';
import type { homePageTexts } from './en/site/home';
import type { labTexts } from './en/site/lab';
import type { levelTexts } from './en/site/levels';
import type { linkPreviewTexts } from './en/site/link-previews';
import type { newVersionTexts } from './en/site/new-version';
import type { practiceTexts } from './en/site/practice';
import type { progressTexts } from './en/site/progress';
import type { proofTexts } from './en/site/proof';
import type { summaryTexts } from './en/site/summary';
import type { tourTexts } from './en/site/tour';
import type { classPollTexts } from './en/teaching/class-poll';
import type { downloadTexts } from './en/teaching/download';
import type { lectureTexts } from './en/teaching/lecture';
import type { lectureEditorTexts } from './en/teaching/lecture-editor';
import type { readyLectureTexts } from './en/teaching/ready-lecture';
import type { teachPageTexts } from './en/teaching/teach';
import type { worksheetTexts } from './en/teaching/worksheet';
import type { userFunctionTexts } from './en/user-code/user-function';
import type { userProtocolTexts } from './en/user-code/user-protocol';
import type { ExplanationTopicTexts } from './explanation-text-types';
import { lazyTextBundle } from './text-bundle-loader';

export const EMBED_TEXTS = lazyTextBundle(
  import.meta.glob<typeof embedTexts>('./*/embed/embed.ts', { import: 'embedTexts' }),
);

export const USER_PROTOCOL_TEXTS = lazyTextBundle(
  import.meta.glob<typeof userProtocolTexts>('./*/user-code/user-protocol.ts', { import: 'userProtocolTexts' }),
);

/** The stage texts of non-Raft protocols. */
export type ProtocolStageTexts = typeof nonRaftStageTexts;
export const PROTOCOL_STAGE_TEXTS = lazyTextBundle(
  import.meta.glob<typeof nonRaftStageTexts>('./*/protocols/protocol-stage.ts', { import: 'nonRaftStageTexts' }),
);

/** All texts of non-Raft protocols, including the stage texts. */
export type ProtocolTexts = typeof nonRaftProtocolTexts;
export const PROTOCOL_TEXTS = lazyTextBundle(
  import.meta.glob<typeof nonRaftProtocolTexts>('./*/protocols/protocols.ts', { import: 'nonRaftProtocolTexts' }),
);

/** Descriptions and announcements for screen readers. */
export type ScreenReaderTexts = typeof screenReaderTexts;
export const SCREEN_READER_TEXTS = lazyTextBundle(
  import.meta.glob<typeof screenReaderTexts>('./*/screen-reader/screen-reader.ts', { import: 'screenReaderTexts' }),
);

export type ExplanationTexts = typeof explanationTexts;
export const EXPLANATION_TEXTS = lazyTextBundle(
  import.meta.glob<typeof explanationTexts>('./*/explanations/explanations.ts', { import: 'explanationTexts' }),
);

/** What the caption says about a mark that the reader points at, and the experiments that it points out. */
export const POINTER_TEXTS = lazyTextBundle(
  import.meta.glob<typeof pointerTexts>('./*/explanations/pointers.ts', { import: 'pointerTexts' }),
);

/** A rule of the protocol, or an event outside of it. */
export type ExplanationTopicId = keyof ExplanationTexts['rules'] | keyof ExplanationTexts['events'];

export function topicTextsOf(why: ExplanationTexts, topic: ExplanationTopicId): ExplanationTopicTexts {
  return topic in why.rules
    ? why.rules[topic as keyof ExplanationTexts['rules']]
    : why.events[topic as keyof ExplanationTexts['events']];
}

/** Notices, refusals, branches, safety properties and their proofs. */
export type NoticeTexts = typeof noticeTextBundle;
export const NOTICE_TEXTS = lazyTextBundle(
  import.meta.glob<typeof noticeTextBundle>('./*/sandbox/notice-bundle.ts', { import: 'noticeTextBundle' }),
);

export type UserFunctionTexts = typeof userFunctionTexts;
export const USER_FUNCTION_TEXTS = lazyTextBundle(
  import.meta.glob<typeof userFunctionTexts>('./*/user-code/user-function.ts', { import: 'userFunctionTexts' }),
);

/** Dialogs and sheets. */
export type DialogTexts = typeof dialogTexts;
export const DIALOG_TEXTS = lazyTextBundle(
  import.meta.glob<typeof dialogTexts>('./*/sandbox/dialogs.ts', { import: 'dialogTexts' }),
);

export const BOOKMARK_TEXTS = lazyTextBundle(
  import.meta.glob<typeof bookmarkTexts>('./*/sandbox/bookmarks.ts', { import: 'bookmarkTexts' }),
);

/** The texts for figures on our own pages. */
export const FIGURE_TEXTS = lazyTextBundle(
  import.meta.glob<typeof figureTexts>('./*/embed/figure.ts', { import: 'figureTexts' }),
);

export const EMBED_BUILDER_TEXTS = lazyTextBundle(
  import.meta.glob<typeof embedBuilderTexts>('./*/embed/embed-builder.ts', { import: 'embedBuilderTexts' }),
);

export const SHARE_TEXTS = lazyTextBundle(
  import.meta.glob<typeof shareTexts>('./*/embed/share.ts', { import: 'shareTexts' }),
);

export type ClientTexts = typeof clientTexts;
export const CLIENT_TEXTS = lazyTextBundle(
  import.meta.glob<typeof clientTexts>('./*/sandbox/client.ts', { import: 'clientTexts' }),
);

export type SequenceTexts = typeof sequenceDiagramTexts;
export const SEQUENCE_TEXTS = lazyTextBundle(
  import.meta.glob<typeof sequenceDiagramTexts>('./*/sandbox/sequence-diagram.ts', {
    import: 'sequenceDiagramTexts',
  }),
);

export type AlgorithmTexts = typeof algorithmTexts;
export const ALGORITHM_TEXTS = lazyTextBundle(
  import.meta.glob<AlgorithmTexts>('./*/sandbox/algorithm.ts', { import: 'algorithmTexts' }),
);

export type ListingTexts = typeof listingTexts;
export const LISTING_TEXTS = lazyTextBundle(
  import.meta.glob<ListingTexts>('./*/sandbox/listing.ts', { import: 'listingTexts' }),
);

export type LabTexts = typeof labTexts;
export const LAB_TEXTS = lazyTextBundle(import.meta.glob<typeof labTexts>('./*/site/lab.ts', { import: 'labTexts' }));

export type LectureTexts = typeof lectureTexts;
export const LECTURE_TEXTS = lazyTextBundle(
  import.meta.glob<typeof lectureTexts>('./*/teaching/lecture.ts', { import: 'lectureTexts' }),
);

export const DOWNLOAD_TEXTS = lazyTextBundle(
  import.meta.glob<typeof downloadTexts>('./*/teaching/download.ts', { import: 'downloadTexts' }),
);

export type LectureEditorTexts = typeof lectureEditorTexts;
export const LECTURE_EDITOR_TEXTS = lazyTextBundle(
  import.meta.glob<typeof lectureEditorTexts>('./*/teaching/lecture-editor.ts', { import: 'lectureEditorTexts' }),
);

/** The texts of the "Be a server" levels. */
export type LevelTexts = typeof levelTexts;
export const LEVEL_TEXTS = lazyTextBundle(
  import.meta.glob<typeof levelTexts>('./*/site/levels.ts', { import: 'levelTexts' }),
);

/** The offer to reload when a newer build is available, and the "Page not found" page. */
export const NEW_VERSION_TEXTS = lazyTextBundle(
  import.meta.glob<typeof newVersionTexts>('./*/site/new-version.ts', { import: 'newVersionTexts' }),
);

export type LinkPreviewTexts = typeof linkPreviewTexts;
export const LINK_PREVIEW_TEXTS = lazyTextBundle(
  import.meta.glob<typeof linkPreviewTexts>('./*/site/link-previews.ts', { import: 'linkPreviewTexts' }),
);

/** Importing recordings from other Raft implementations, including the errors. */
export type RecordingTexts = typeof recordingImportTexts;
export const RECORDING_TEXTS = lazyTextBundle(
  import.meta.glob<typeof recordingImportTexts>('./*/diagnose/import-errors.ts', { import: 'recordingImportTexts' }),
);

/** The report on the logs of a cluster. */
export type LogReportTexts = typeof logReportTexts;
export const LOG_REPORT_TEXTS = lazyTextBundle(
  import.meta.glob<typeof logReportTexts>('./*/diagnose/log-report.ts', { import: 'logReportTexts' }),
);

/** Stepping, breakpoints, speed, loops, side-by-side branches, and copying the current state. */
export const PLAYBACK_TOOL_TEXTS = lazyTextBundle(
  import.meta.glob<typeof playbackToolTexts>('./*/sandbox/playback-tools.ts', { import: 'playbackToolTexts' }),
);

export const READY_LECTURE_TEXTS = lazyTextBundle(
  import.meta.glob<typeof readyLectureTexts>('./*/teaching/ready-lecture.ts', { import: 'readyLectureTexts' }),
);

/** The stories of what goes wrong without a line of the pseudocode. */
export const FAILURE_TEXTS = lazyTextBundle(
  import.meta.glob<typeof failureTexts>('./*/sandbox/failures.ts', { import: 'failureTexts' }),
);

/** The page for instructors, and handouts. */
export type TeachPageTexts = typeof teachPageTexts;
export const TEACH_PAGE_TEXTS = lazyTextBundle(
  import.meta.glob<typeof teachPageTexts>('./*/teaching/teach.ts', { import: 'teachPageTexts' }),
);

export type WorksheetTexts = typeof worksheetTexts;
export const WORKSHEET_TEXTS = lazyTextBundle(
  import.meta.glob<typeof worksheetTexts>('./*/teaching/worksheet.ts', { import: 'worksheetTexts' }),
);

export const TRACE_FORMAT_TEXTS = lazyTextBundle(
  import.meta.glob<typeof traceFormatTexts>('./*/diagnose/trace-format.ts', { import: 'traceFormatTexts' }),
);

/** Names of scenarios. */
export type ScenarioTexts = typeof scenarioNames;
export const SCENARIO_TEXTS = lazyTextBundle(
  import.meta.glob<typeof scenarioNames>('./*/core/scenario-names.ts', { import: 'scenarioNames' }),
);

/** What to notice and what to try at each scenario's key moment. */
export const SCENARIO_CLIMAX_TEXTS = lazyTextBundle(
  import.meta.glob<typeof scenarioClimaxTexts>('./*/core/scenarios.ts', { import: 'scenarioClimaxTexts' }),
);

export type InspectorTexts = typeof inspectorTexts;
export const INSPECTOR_TEXTS = lazyTextBundle(
  import.meta.glob<typeof inspectorTexts>('./*/sandbox/inspector.ts', { import: 'inspectorTexts' }),
);

export type ClassPollTexts = typeof classPollTexts;
export const CLASS_POLL_TEXTS = lazyTextBundle(
  import.meta.glob<typeof classPollTexts>('./*/teaching/class-poll.ts', { import: 'classPollTexts' }),
);

/** What is wrong with a scenario's text. */
export const SCENARIO_ERROR_TEXTS = lazyTextBundle(
  import.meta.glob<typeof scenarioErrorTexts>('./*/scenario-text/scenario-errors.ts', { import: 'scenarioErrorTexts' }),
);

/** Example scenarios to start from. */
export const SCENARIO_EXAMPLES = lazyTextBundle(
  import.meta.glob<typeof scenarioExamples>('./*/scenario-text/examples.ts', { import: 'scenarioExamples' }),
);

/** Questions and answers about a table of logs, such as who can be elected and which entries are safe. */
export const ANSWER_TEXTS = lazyTextBundle(
  import.meta.glob<typeof answerTexts>('./*/scenario-text/answers.ts', { import: 'answerTexts' }),
);

export const PROOF_TEXTS = lazyTextBundle(
  import.meta.glob<typeof proofTexts>('./*/site/proof.ts', { import: 'proofTexts' }),
);

/** The texts that surround the captions of a tour, a chapter, or a lesson. */
export const TOUR_TEXTS = lazyTextBundle(
  import.meta.glob<typeof tourTexts>('./*/site/tour.ts', { import: 'tourTexts' }),
);

/** The texts of the puzzle board, including its moves, their outcomes, and its controls. */
export type BoardTexts = typeof boardTexts;
export const BOARD_TEXTS = lazyTextBundle(
  import.meta.glob<typeof boardTexts>('./*/board/board.ts', { import: 'boardTexts' }),
);

/** The text of each puzzle. */
export type PuzzleTexts = typeof puzzleTexts;
export const PUZZLE_TEXTS = lazyTextBundle(
  import.meta.glob<typeof puzzleTexts>('./*/board/puzzles.ts', { import: 'puzzleTexts' }),
);

export const STEP_QUESTION_TEXTS = lazyTextBundle(
  import.meta.glob<typeof stepQuestionTexts>('./*/scenario-text/step-question.ts', { import: 'stepQuestionTexts' }),
);

/** The texts of the editor. */
export type EditorTexts = typeof editorTexts;
export const EDITOR_TEXTS = lazyTextBundle(
  import.meta.glob<typeof editorTexts>('./*/scenario-text/editor.ts', { import: 'editorTexts' }),
);

/** The page that lists the reader's scenarios. */
export const SCENARIO_LIST_TEXTS = lazyTextBundle(
  import.meta.glob<typeof scenarioListTexts>('./*/scenario-text/scenario-list.ts', { import: 'scenarioListTexts' }),
);

/** The titles of all chapters. */
export const CHAPTER_LIST_TEXTS = lazyTextBundle(
  import.meta.glob<ChapterListTexts>('./*/stories/contents.ts', { import: 'chapterTitles' }),
);

/** The titles of challenges, and the texts around the questions. */
export const CHALLENGE_LIST_TEXTS = lazyTextBundle(
  import.meta.glob<ChallengeListTexts>('./*/challenges/contents.ts', { import: 'challengeListTexts' }),
);

/** Texts for the course's contents, the Play and Reference sections, practice, and test results. */
export const PROGRESS_TEXTS = lazyTextBundle(
  import.meta.glob<typeof progressTexts>('./*/site/progress.ts', { import: 'progressTexts' }),
);

/** The texts of the "Raft on one page" summary. */
export const SUMMARY_TEXTS = lazyTextBundle(
  import.meta.glob<typeof summaryTexts>('./*/site/summary.ts', { import: 'summaryTexts' }),
);
export const ARTICLE_TEXTS = lazyTextBundle(
  import.meta.glob<typeof articleTexts>('./*/site/article.ts', { import: 'articleTexts' }),
);

export const PRACTICE_TEXTS = lazyTextBundle(
  import.meta.glob<typeof practiceTexts>('./*/site/practice.ts', { import: 'practiceTexts' }),
);

export const HOME_TEXTS = lazyTextBundle(
  import.meta.glob<typeof homePageTexts>('./*/site/home.ts', { import: 'homePageTexts' }),
);

/** The draft captions of a run's steps. */
export type DraftTexts = typeof draftTexts;
export const DRAFT_TEXTS = lazyTextBundle(
  import.meta.glob<typeof draftTexts>('./*/scenario-text/drafts.ts', { import: 'draftTexts' }),
);
