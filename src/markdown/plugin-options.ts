export interface PluginOptions {
  /** Of marks, buttons and errors. By default a still follows its text, and a live figure its page. */
  readonly language?: 'en' | 'zh';
  /** Where the link of `figure sandbox` leads: the address of a Raftarium site. */
  readonly base?: string;
}
