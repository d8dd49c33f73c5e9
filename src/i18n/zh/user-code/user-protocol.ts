import type { userProtocolTexts as en } from '../../en/user-code/user-protocol';
import { formatNumber } from '../../format-numbers';
import { commonPhrases } from '../core/common-phrases';

const { server } = commonPhrases;

export const userProtocolTexts: typeof en = {
  title: '自己写一个协议',
  pageTitle: '自己写协议 · Raftarium',
  ask: '四个函数就是一个协议。这一个看上去没问题，它会在哪里出错？',
  askAny: '四个函数就是一个协议。这一个守得住自己的承诺吗？',
  console: '控制台',
  examples: '从这里开始',
  names: {
    copying: '只管复制',
    register: '存到多数节点',
    election: '编号最大的当领导者',
  },
  notes: {
    copying: {
      about: '领导者存下数据，马上答复，再把副本发出去。',
      after: '它一旦没有动静，谁先发现谁接任。',
      disk: '宕机后还在',
      memory: '宕机后就没了',
      promise: '已经告诉客户端写好的数据，领导者都有',
    },
    register: {
      about: '多数节点的磁盘上都有了，才算写好。',
      disk: '每个键最近一次写入',
      memory: '确认的节点还不够多',
      promise: '写好的数据，多数节点都有，或者有比它更晚的',
    },
    election: {
      about: '每个节点都告诉大家自己还在。',
      after: '谁听到的编号最大，就认谁当领导者。',
      promise: '领导者最多只有一个',
    },
  },
  editor: '你的协议',
  leave: '先按 Esc 再按 Tab 键，就离开编辑器。',
  hunt: '找出哪里会错',
  stop: '停止',
  play: '运行',
  sandbox: '在沙盒中打开',
  share: '复制链接',
  shared: '已复制链接',
  save: '保存为文件',
  open: '打开文件',
  playing: '节点都按你的代码行动。点一个节点，可以让它宕机。',
  searching: (done, all) =>
    done >= all ? '找到了，正在找最短的经过……' : `已试 ${formatNumber(done)} 个集群，共 ${formatNumber(all)} 个`,
  broken: (promise) => `这条承诺没有守住：${promise}。`,
  because: (id, events, change) => {
    const how = change === '' ? '' : `，当时 ${change}`;
    return events.length === 0
      ? `没有任何故障，是 ${server(id)} 自己违背了它${how}。`
      : `只需要发生这些：${events.join('')}然后 ${server(id)} 就违背了它${how}。`;
  },
  rough: '有些消息迟到，有些丢失。',
  silent: '没有任何故障，过了四秒仍然没有客户端得到答复。',
  right: (clusters, promises, answers) =>
    promises === 0
      ? `什么都没承诺，也就无从违背。写一条承诺，再用 ${formatNumber(clusters)} 个集群来检验。`
      : `在 ${formatNumber(clusters)} 个会出故障的集群里，承诺全都守住了。${answers === 0 ? '' : `客户端得到了 ${formatNumber(answers)} 次答复。`}`,
  watch: '看经过',
  lost: '你的代码迟迟没有回应，已经停掉了。请减少工作量再试。',
  unread: '链接里的代码读不出来，所以显示原来的开头。',
  changed: '代码已修改，要重新运行才会在集群中生效。',
  fromLink: '这段代码来自链接或文件，按下按钮才会运行。',
  brings: '这次运行自带代码',
  allow: '这些节点使用自定义代码。代码运行时与本页隔离。',
  run: '运行代码',
  read: '先看代码',
  edit: '修改代码',
  errors: {
    syntax: (line) => `第 ${line} 行不是 JavaScript。`,
    missing: 'start、request、receive、timeout 这几个函数一个都没有。',
    endless: (line) => `第 ${line} 行一直重复，停不下来。`,
    memory: (line) => `第 ${line} 行占用的内存太多。`,
    stuck: () => '代码里有一步太久没有做完，已经停止。是不是在生成或查找特别大的内容？',
    unloaded: () => '代码没有开始运行，因为 own-code.html 加载不了。可能是没有联网，也可能被这个网站拦下了。',
    thrown: (line, detail) => (line === null ? detail : `第 ${line} 行：${detail}`),
  },
  manual: '协议怎么写',
  parts: '协议由这些部分组成',
  given: {
    disk: '节点一开始就知道、宕机后仍然记得的东西',
    memory: '节点一开始就知道、宕机后会忘掉的东西',
    'start(me)': '节点启动，或者宕机后回来',
    'request(me, write)': '客户端请求把 write.key 写成 write.value',
    'receive(me, message)': '收到 message.from 发来的消息',
    'timeout(me)': '你要求等待的时间到了',
    promises: '每一步之后都必须成立的事，返回 false 就是没守住',
    'show(me)': '图上显示什么，例如 { leads: true, log: [] }，多数时候不需要',
  },
  calls: '函数里可以使用',
  tools: {
    'me.id': '你的编号，S3 就是 3',
    'me.others': '其他节点的编号，me.servers 是全部',
    'send(to, message)': '发给一个节点或一组节点，内容随意',
    'answer(write)': '告诉客户端写好了',
    'redirect(write, to)': '告诉客户端该去问谁',
    'wait(ms)': '过这么久调用 timeout；wait(150, 300) 在两者之间随机',
    'console.log(…)': '内容显示在编辑器下方和图旁边',
  },
  judged: '承诺可以看到',
  facts: {
    servers: '所有正在运行的节点，以及它们知道的一切',
    disks: '每块磁盘上的内容，宕机的也算',
    answered: '已经告诉客户端写好了的写入',
    'me, was': '刚刚行动的节点，行动之后和之前',
  },
};
