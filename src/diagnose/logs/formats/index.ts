/** All supported programs. The first one that recognises a line reads it. */

import { clickHouseKeeperLogFormat } from './clickhouse-keeper';
import { cockroachLogFormat } from './cockroach';
import { etcdLogFormat } from './etcd';
import { fabricLogFormat } from './fabric';
import { hashicorpLogFormat } from './hashicorp';
import { kafkaLogFormat } from './kafka';
import type { ServerLogFormat } from './log-format';
import { rabbitmqLogFormat } from './rabbitmq';
import { tikvLogFormat } from './tikv';

/** Programs that add a group to the messages of etcd's library come before etcd. */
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
