export interface PluginOptions {
  /**
   * The language of labels, buttons, and errors. By default, a static picture uses its scenario's language, and a live
   * figure uses its page's.
   */
  readonly language?: 'en' | 'zh';
  /** The URL of the Raftarium site that `figure sandbox` links to. */
  readonly base?: string;
}
