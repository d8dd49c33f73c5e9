import type { chapterReaderTexts as english } from '../../en/site/chapter-reader';
import { commonPhrases } from '../core/common-phrases';

const { server, servers } = commonPhrases;

export const chapterReaderTexts: typeof english = {
  between: {
    asks: (id) => `${server(id)} 等不到领导者的消息，开始向其他节点拉票。`,
    answers: (id) => `投票结果正在送往 ${server(id)}。`,
    rivals: (ids) => `${servers(ids)} 同时在拉票。`,
    tie: () => '谁也没有得到足够的票。谁先等不及，谁就再次发起选举。',
    leads: (id) => `${server(id)} 告诉其他节点：现在由它领导。`,
    copies: (id) => `${server(id)} 把副本发给其他节点。`,
    stored: (id) => `已经存好的节点正在告诉 ${server(id)}。`,
    refused: (id) => `一条拒绝回复正在送往 ${server(id)}。`,
    snapshot: (id) => `${server(id)} 正在发送快照。`,
    apart: (id) => `${server(id)} 还是领导者，但有的节点收不到它的消息。`,
    silence: () => '现在没有领导者，大家都在等领导者的消息。',
  },
};
