/**
 * Use one translation for each term: server 节点, a server crashes 宕机, election 选举, win 当选, step down 退位, partition 网络分区,
 * cut one server off 隔离, entry 条目, majority 多数派, reply or response 回复.
 */
import type { LanguageInfo } from '../language';

export const languageMetadata: LanguageInfo = {
  tag: 'zh-CN',
  name: '中文',
  switchTo: '中文界面',
  locale: 'zh_CN',
  isComplete: true,
};
