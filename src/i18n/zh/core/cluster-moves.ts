import type { clusterMoveTexts as en } from '../../en/core/cluster-moves';
import { serverName } from '../../server-display-names';

const naming =
  (before: string, after = '', alone = before) =>
  (target: number | string | null = null): string =>
    target === null
      ? alone
      : `${before}${typeof target === 'number' ? ` ${serverName(target)} ` : target}${after}`.trim();

export const clusterMoveTexts: typeof en = {
  labels: {
    crash: naming('让', '宕机', '宕机'),
    restart: naming('重启'),
    partition: naming('网络分区'),
    heal: naming('恢复网络'),
    write: naming('向', '写入', '写入'),
    resume: naming('恢复'),
    expireTimer: () => '立即超时',
    isolate: naming('隔离'),
    rejoin: naming('让', '重新联网'),
    cut: naming('切断到', '的链路'),
    repair: naming('修复到', '的链路'),
    addServer: () => '添加节点',
    transfer: () => '设为领导者',
    wipe: () => '清空磁盘',
  },
  inFull: { partition: '制造网络分区', heal: '恢复网络' },
  words: ['茶', '牛奶', '果酱', '蛋糕', '米饭', '鸡蛋', '饺子', '汤', '苹果', '花生', '玉米', '面条'],
};
