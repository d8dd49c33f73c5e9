import type { clusterActionTexts as en } from '../../en/embed/cluster-actions';

export const clusterActionTexts: typeof en = {
  write: '发送写请求',
  writeTo: (server) => `向 ${server} 写入`,
  crashLeader: '让领导者宕机',
  crash: (server) => `让 ${server} 宕机`,
  restart: (server) => `重启 ${server}`,
  partition: '制造网络分区',
  heal: '恢复网络',
};
