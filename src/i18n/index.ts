export {
  type ChallengeListTexts,
  type ChallengeTexts,
  loadChallengeTexts,
} from './challenge-text-loaders';
export {
  type ChapterCaptions,
  type ChapterListTexts,
  fillCaptionPlaceholders,
  loadChapterCaptions,
  tryItTextAtStep,
} from './chapter-text-loaders';
export type { UnreadableFileCause } from './en/diagnose/log-report';
export type { BreakpointVocabulary } from './en/sandbox/notice-bundle';
export type { ExplanationTopicTexts, RaftMessageTextParams } from './explanation-text-types';
export {
  formatDuration,
  formatInstant,
  formatLogTimestamp,
  formatNumber,
  formatPercent,
  formatPlaybackRate,
  withUnbrokenNumbers,
} from './format-numbers';
export {
  LANGUAGES,
  type Language,
  languageChoices,
  languageInfo,
  languageSuffix,
  negotiateLanguage,
  nextLanguage,
  preferredLanguages,
} from './language';
export { createLazyCache, forgetLoadFailures, isLoadFailure, type LazyCache, onLazyLoad } from './lazy-cache';
export { loadTexts, STARTUP_TEXTS } from './load-texts';
export { useScenarioClimaxTexts, useScenarioName } from './scenario-text-hooks';
export { serverName } from './server-display-names';
export * from './text-bundles';
export type { ProtocolTextOverrides, Texts } from './texts-context';
export { TextsProvider, useTexts, withProtocolTextOverrides } from './texts-context';
export { useLocalizedResource } from './useLocalizedResource';
