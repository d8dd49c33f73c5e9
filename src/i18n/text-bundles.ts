/** The text bundles. Each is a file in the folder of every language, loaded on first use. */

import type { moments, scenarios } from './en/core/scenarios';
import type { logReport } from './en/diagnose/log-report';
import type { traceFormat } from './en/diagnose/trace-format';
import type { embedBuilder } from './en/embed/embed-builder';
import type { bookmarks } from './en/player/bookmarks';
import type { client } from './en/player/client';
import type { diagram } from './en/player/diagram';
import type { inspector } from './en/player/inspector';
import type { timeTools } from './en/player/time-tools';
import type { chapterReader } from './en/site/chapter-reader';
import type { lab } from './en/site/lab';
import type { levels } from './en/site/levels';
import type { linkPreviews } from './en/site/link-previews';
import type { newVersion } from './en/site/new-version';
import type { classPoll } from './en/teaching/class-poll';
import type { lecture } from './en/teaching/lecture';
import type { lectureEditor } from './en/teaching/lecture-editor';
import type { teach } from './en/teaching/teach';
import type { worksheet } from './en/teaching/worksheet';
import { lazyTextBundle } from './text-bundle-loader';

export const BOOKMARK_TEXTS = lazyTextBundle(
  import.meta.glob<typeof bookmarks>('./*/player/bookmarks.ts', { import: 'bookmarks' }),
);

export const EMBED_BUILDER_TEXTS = lazyTextBundle(
  import.meta.glob<typeof embedBuilder>('./*/embed/embed-builder.ts', { import: 'embedBuilder' }),
);

export type ClientTexts = typeof client;
export const CLIENT_TEXTS = lazyTextBundle(
  import.meta.glob<typeof client>('./*/player/client.ts', { import: 'client' }),
);

export type DiagramTexts = typeof diagram;
export const DIAGRAM_TEXTS = lazyTextBundle(
  import.meta.glob<typeof diagram>('./*/player/diagram.ts', { import: 'diagram' }),
);

export type LabTexts = typeof lab;
export const LAB_TEXTS = lazyTextBundle(import.meta.glob<typeof lab>('./*/site/lab.ts', { import: 'lab' }));

export type LectureTexts = typeof lecture;
export const LECTURE_TEXTS = lazyTextBundle(
  import.meta.glob<typeof lecture>('./*/teaching/lecture.ts', { import: 'lecture' }),
);

/** The lecture editor. */
export type LectureEditorTexts = typeof lectureEditor;
export const LECTURE_EDITOR_TEXTS = lazyTextBundle(
  import.meta.glob<typeof lectureEditor>('./*/teaching/lecture-editor.ts', { import: 'lectureEditor' }),
);

/** "Be a server". */
export type LevelTexts = typeof levels;
export const LEVEL_TEXTS = lazyTextBundle(import.meta.glob<typeof levels>('./*/site/levels.ts', { import: 'levels' }));

/** Offers to reload when a newer build is available. */
export const NEW_VERSION_TEXTS = lazyTextBundle(
  import.meta.glob<typeof newVersion>('./*/site/new-version.ts', { import: 'newVersion' }),
);

/** Texts of link previews. */
export type LinkPreviewTexts = typeof linkPreviews;
export const LINK_PREVIEW_TEXTS = lazyTextBundle(
  import.meta.glob<typeof linkPreviews>('./*/site/link-previews.ts', { import: 'linkPreviews' }),
);

/** What the page says between two steps of a chapter. */
export type ChapterReaderTexts = typeof chapterReader;
export const CHAPTER_READER_TEXTS = lazyTextBundle(
  import.meta.glob<typeof chapterReader>('./*/site/chapter-reader.ts', { import: 'chapterReader' }),
);

/** The report on the logs of a cluster. */
export type LogReportTexts = typeof logReport;
export const LOG_REPORT_TEXTS = lazyTextBundle(
  import.meta.glob<typeof logReport>('./*/diagnose/log-report.ts', { import: 'logReport' }),
);

/** Stepping, breakpoints, speed and loop; branches side by side; copies of an instant. */
export const TIME_TOOL_TEXTS = lazyTextBundle(
  import.meta.glob<typeof timeTools>('./*/player/time-tools.ts', { import: 'timeTools' }),
);

/** The page for lecturers, and handouts. */
export type TeachTexts = typeof teach;
export const TEACH_TEXTS = lazyTextBundle(import.meta.glob<typeof teach>('./*/teaching/teach.ts', { import: 'teach' }));

/** Worksheets. */
export type WorksheetTexts = typeof worksheet;
export const WORKSHEET_TEXTS = lazyTextBundle(
  import.meta.glob<typeof worksheet>('./*/teaching/worksheet.ts', { import: 'worksheet' }),
);

export const TRACE_FORMAT_TEXTS = lazyTextBundle(
  import.meta.glob<typeof traceFormat>('./*/diagnose/trace-format.ts', { import: 'traceFormat' }),
);

/** Names of scenarios. */
export type ScenarioTexts = typeof scenarios;
export const SCENARIO_TEXTS = lazyTextBundle(
  import.meta.glob<typeof scenarios>('./*/core/scenarios.ts', { import: 'scenarios' }),
);

/** What to see and to try at the moment that each scenario is about. */
export const SCENARIO_MOMENT_TEXTS = lazyTextBundle(
  import.meta.glob<typeof moments>('./*/core/scenarios.ts', { import: 'moments' }),
);

export type InspectorTexts = typeof inspector;
export const INSPECTOR_TEXTS = lazyTextBundle(
  import.meta.glob<typeof inspector>('./*/player/inspector.ts', { import: 'inspector' }),
);

/** Class polls. */
export type ClassPollTexts = typeof classPoll;
export const CLASS_POLL_TEXTS = lazyTextBundle(
  import.meta.glob<typeof classPoll>('./*/teaching/class-poll.ts', { import: 'classPoll' }),
);
