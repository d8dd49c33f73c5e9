/** The first tour's title is separate, because the home page shows it before the list of chapters has loaded. */
export const tourTitle = { title: '15 分钟看懂 Raft', about: '几个节点怎样记住同一个词，又为什么宕机也丢不了。' };
