/** Lists the supported log formats. A line is parsed by the first format that recognizes it. */

import { clickHouseKeeperLogFormat } from './clickhouse-keeper';
import { cockroachLogFormat } from './cockroach';
import { etcdLogFormat } from './etcd';
import { fabricLogFormat } from './fabric';
import { hashicorpLogFormat } from './hashicorp';
import { kafkaLogFormat } from './kafka';
import type { ServerLogFormat } from './log-format';
import { rabbitmqLogFormat } from './rabbitmq';
import { tikvLogFormat } from './tikv';

/** Programs that add a Raft group to the messages of etcd's library must come before etcd. */
export const SERVER_LOG_FORMATS: readonly ServerLogFormat[] = [
  cockroachLogFormat,
  tikvLogFormat,
  fabricLogFormat,
  rabbitmqLogFormat,
  kafkaLogFormat,
  clickHouseKeeperLogFormat,
  etcdLogFormat,
  hashicorpLogFormat,
];
