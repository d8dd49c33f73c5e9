export interface PluginOptions {
  /**
   * The language of labels, buttons and errors. By default a static picture uses that of its text, and a live figure
   * that of its page.
   */
  readonly language?: 'en' | 'zh';
  /** Where the link of `figure sandbox` leads: the address of a Raftarium site. */
  readonly base?: string;
}
