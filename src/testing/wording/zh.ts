/** The Chinese catalogs under short names. Add a line when a test needs another one. */

export { boardTexts as board } from '../../i18n/zh/board/board';
export { challengeListTexts as challenges } from '../../i18n/zh/challenges/contents';
export { challengeTexts as electionsChallenges } from '../../i18n/zh/challenges/elections';
export { challengeTexts as partitionsChallenges } from '../../i18n/zh/challenges/partitions';
export { appTexts as app } from '../../i18n/zh/core/app';
export { decisionCardTexts as decisionCard } from '../../i18n/zh/core/decision-cards';
export { logAndTimelineTexts as tables } from '../../i18n/zh/core/log-and-timeline';
export { scenarioNames } from '../../i18n/zh/core/scenario-names';
export { startupTexts as startup } from '../../i18n/zh/core/startup-texts';
export { uiCommandTexts as commands } from '../../i18n/zh/core/ui-commands';
export { logReportTexts as logReport } from '../../i18n/zh/diagnose/log-report';
export { embedTexts as embed } from '../../i18n/zh/embed/embed';
export { figureTexts as figure } from '../../i18n/zh/embed/figure';
export { situationSentences } from '../../i18n/zh/explanations/situations';
export { glossaryTexts as glossary } from '../../i18n/zh/faq/glossary';
export { languageMetadata } from '../../i18n/zh/language-metadata';
export { nonRaftStageTexts as protocolStage } from '../../i18n/zh/protocols/protocol-stage';
export { dialogTexts as dialogs } from '../../i18n/zh/sandbox/dialogs';
export { noticeTexts as notices } from '../../i18n/zh/sandbox/notices';
export { toolPanelTexts as panels } from '../../i18n/zh/sandbox/panels';
export { playbackToolTexts as playback } from '../../i18n/zh/sandbox/playback-tools';
export { answerTexts as answer } from '../../i18n/zh/scenario-text/answers';
export { labTexts as lab } from '../../i18n/zh/site/lab';
export { siteSearchTexts as search } from '../../i18n/zh/site/search';
export { tourTexts as tour } from '../../i18n/zh/site/tour';
export { teachPageTexts as teach } from '../../i18n/zh/teaching/teach';
