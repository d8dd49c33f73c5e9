export {
  CHALLENGE_LIST_TEXTS,
  type ChallengeListTexts,
  type ChallengeTexts,
  loadChallengeTexts,
} from './challenge-texts';
export {
  CHAPTER_LIST_TEXTS,
  type ChapterCaptions,
  type ChapterListTexts,
  type FigureTexts,
  fillCaption,
  loadCaptions,
  suggestionAtCue,
} from './chapter-texts';
export type { DiagramMessageFacts } from './diagram-text-types';
export type { Refusal } from './en/diagnose/log-report';
export type { StopNames } from './en/player/notice-bundle';
export type { RaftMessageFacts, TopicTexts } from './explanation-text-types';
export {
  formatDuration,
  formatInstant,
  formatLogTimestamp,
  formatNumber,
  formatPercent,
  formatPlaybackRate,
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
export { createLazyCache, type LazyCache } from './lazy-cache';
export { useScenarioMomentTexts, useScenarioName } from './scenario-text-hooks';
export { serverName } from './server-names';
export * from './startup-text-bundles';
export { loadTexts, STARTUP_TEXTS } from './text-bundle-loader';
export * from './text-bundles';
export type { ProtocolWording, Texts } from './texts-context';
export { TextsProvider, useTexts, withProtocolWording } from './texts-context';
export { useLazyLocalized } from './useLazyLocalized';
