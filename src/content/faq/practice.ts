import { chapterStepRef, type FaqTopic } from './faq-types';

const ETCD = 'https://etcd.io/docs/latest/';

const ETCD_FAQ = { title: 'etcd: FAQ', url: `${ETCD}faq/` };
const ETCD_TUNING = { title: 'etcd: Tuning', url: `${ETCD}tuning/` };
const ETCD_GUARANTEES = { title: 'etcd: API guarantees', url: `${ETCD}learning/api_guarantees/` };
const CONSUL_LEAVE = { title: 'Consul: leave', url: 'https://developer.hashicorp.com/consul/commands/leave' };
const CONSUL_PERFORMANCE = {
  title: 'Consul: Server performance',
  url: 'https://developer.hashicorp.com/consul/docs/install/performance',
};
const KRAFT = { title: 'Kafka: KRaft', url: 'https://kafka.apache.org/41/operations/kraft' };
const KAFKA_SETTINGS = {
  title: 'Kafka: Broker configs',
  url: 'https://kafka.apache.org/41/configuration/broker-configs',
};
const ZOOKEEPER_FAQ = {
  title: 'ZooKeeper: FAQ',
  url: 'https://cwiki.apache.org/confluence/spaces/ZOOKEEPER/pages/24193420/FAQ',
};
const ZOOKEEPER_SESSIONS = {
  title: 'ZooKeeper: Sessions',
  url: 'https://zookeeper.apache.org/doc/r3.10.0/developer/programmers-guide/sessions/',
};
const ZOOKEEPER_ADMIN = {
  title: 'ZooKeeper: Administrator’s Guide',
  url: 'https://zookeeper.apache.org/doc/r3.10.0/admin-ops/administrators-guide/',
};

/** Questions from people who run etcd, Consul, Kafka, or ZooKeeper. */
export const operatorFaq: FaqTopic = {
  id: 'practice',
  questions: [
    {
      id: 'etcd-slow-disk',
      article: 'in-production',
      at: chapterStepRef('slow-disks', 'replaced'),
      next: ['story=slow-disks', 'lab=slow-disk', 'question=late-heartbeat', 'question=many-elections'],
      sources: [ETCD_FAQ, ETCD_TUNING, ZOOKEEPER_ADMIN],
    },
    {
      id: 'late-heartbeat',
      article: 'in-production',
      at: chapterStepRef('slow-disks', 'waits'),
      next: ['story=slow-disks', 'question=etcd-slow-disk', 'lab=slow-disk', 'challenge=slow-heartbeats'],
      sources: [ETCD_FAQ],
    },
    {
      id: 'hung-disk',
      article: 'in-production',
      at: { scenario: 'hung-disk' },
      next: ['question=etcd-slow-disk', 'question=leader-disk', 'question=send-only', 'story=slow-disks'],
      sources: [{ title: 'hashicorp/raft: issue 503', url: 'https://github.com/hashicorp/raft/issues/503' }],
    },
    {
      id: 'leader-disk',
      article: 'in-production',
      at: chapterStepRef('slow-disks', 'patient'),
      next: ['question=wait-for-all', 'question=saved-vote', 'question=hung-disk', 'lab=slow-disk'],
      sources: [{ title: 'Ongaro’s dissertation, §10.2.1', url: 'https://github.com/ongardie/dissertation' }],
    },
    {
      id: 'broken-link',
      article: 'broken-links',
      at: { scenario: 'broken-link' },
      next: ['question=send-only', 'question=returning-server', 'story=staying-calm', 'question=liveness'],
      sources: [
        {
          title: 'Cloudflare: A Byzantine failure in the real world',
          url: 'https://blog.cloudflare.com/a-byzantine-failure-in-the-real-world/',
        },
      ],
    },
    {
      id: 'many-elections',
      article: 'timeouts',
      at: chapterStepRef('tour-3', 'too-short'),
      next: ['story=tour-3/timeouts', 'question=etcd-slow-disk', 'lab=churn-loss', 'question=timeouts-across-sites'],
      sources: [
        { title: 'etcd: alerts', url: 'https://github.com/etcd-io/etcd/blob/main/contrib/mixin/mixin.libsonnet' },
        { title: 'etcd: Metrics', url: `${ETCD}metrics/` },
      ],
    },
    {
      id: 'leader-changed',
      article: 'client-retries',
      at: chapterStepRef('reads', 'cut-down'),
      next: ['question=client-retries', 'question=many-elections', 'story=reads'],
      sources: [ETCD_GUARANTEES],
    },
    {
      id: 'slow-apply',
      article: 'in-production',
      at: chapterStepRef('tour-2', 'state-machine'),
      next: ['question=committed-or-applied', 'question=etcd-slow-disk', 'story=slow-disks'],
      sources: [ETCD_FAQ],
    },
    {
      id: 'timeouts-across-sites',
      article: 'timeouts',
      at: chapterStepRef('article', 'far-sites'),
      next: ['story=tour-3/timeouts', 'lab=churn-latency', 'question=two-sites', 'challenge=go-worldwide'],
      sources: [ETCD_TUNING, CONSUL_PERFORMANCE, KAFKA_SETTINGS, ZOOKEEPER_ADMIN],
    },
    {
      id: 'quorum-lost',
      article: 'in-production',
      at: chapterStepRef('lost-quorum', 'alone'),
      next: ['story=lost-quorum', 'question=half-down', 'question=replace-member', 'question=survives-or-not'],
      sources: [
        { title: 'etcd: Disaster recovery', url: `${ETCD}op-guide/recovery/` },
        {
          title: 'Consul: Outage recovery',
          url: 'https://developer.hashicorp.com/consul/tutorials/operate-consul/recovery-outage',
        },
      ],
    },
    {
      id: 'replace-member',
      article: 'membership-changes',
      at: chapterStepRef('replacing-servers', 'stuck'),
      next: ['story=replacing-servers', 'question=dead-members', 'question=learners', 'story=members'],
      sources: [ETCD_FAQ, { title: 'etcd: raft library', url: 'https://github.com/etcd-io/raft#readme' }, KRAFT],
    },
    {
      id: 'dead-members',
      article: 'membership-changes',
      at: chapterStepRef('replacing-servers', 'fails'),
      next: ['question=quorum-lost', 'story=replacing-servers', 'question=leave-or-fail', 'question=majority-of-all'],
      sources: [{ title: 'Consul: force-leave', url: 'https://developer.hashicorp.com/consul/commands/force-leave' }],
    },
    {
      id: 'leave-or-fail',
      article: 'membership-changes',
      at: chapterStepRef('replacing-servers', 'strangers'),
      next: ['story=replacing-servers', 'question=dead-members', 'scenario=transfer', 'question=removed-disturbs'],
      sources: [CONSUL_LEAVE, KRAFT],
    },
    {
      id: 'one-of-two',
      article: 'guarantees',
      at: chapterStepRef('cluster-size', 'worse'),
      next: ['story=cluster-size', 'question=odd-number', 'question=lonely-server', 'question=half-down'],
      sources: [ETCD_FAQ],
    },
    {
      id: 'lonely-server',
      article: 'membership-changes',
      at: { scenario: 'quorum-lost' },
      next: ['story=lost-quorum', 'question=quorum-lost', 'question=one-of-two', 'question=leave-or-fail'],
      sources: [
        {
          title: 'Consul: Bootstrap',
          url: 'https://developer.hashicorp.com/consul/docs/reference/agent/configuration-file/bootstrap',
        },
      ],
    },
    {
      id: 'cluster-size',
      article: 'guarantees',
      at: chapterStepRef('cluster-size', 'many'),
      next: ['story=cluster-size', 'question=odd-number', 'lab=availability', 'lab=write-latency'],
      sources: [ETCD_FAQ, KRAFT, ZOOKEEPER_ADMIN],
    },
    {
      id: 'client-retries',
      article: 'client-retries',
      at: chapterStepRef('what-clients-do', 'unknown'),
      next: ['story=what-clients-do', 'question=charged-once', 'question=request-lost', 'story=leader-crashes'],
      sources: [ETCD_GUARANTEES, ZOOKEEPER_FAQ, ZOOKEEPER_SESSIONS],
    },
    {
      id: 'lying-disk',
      article: 'persistence',
      at: { scenario: 'wiped-disk' },
      safeWay: { scenario: 'wiped-replaced' },
      next: ['question=replace-member', 'story=cluster-size', 'scenario=break-ackBeforeFsync', 'question=saved-vote'],
      sources: [{ title: 'etcd: Data corruption', url: `${ETCD}op-guide/data_corruption/` }, KRAFT, ZOOKEEPER_ADMIN],
    },
  ],
};
