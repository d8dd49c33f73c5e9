/** A rule that we state without one of its conditions is unsafe to implement, so each statement must keep them all. */
import { describe, expect, test } from 'vitest';
import { articleSectionsIn, paragraphsOf } from '../activities/chapter/article-sections';
import { loadChapterCaptions } from '../i18n';
import { GLOSSARY_TEXTS, loadFaqTexts } from '../i18n/faq-text-loaders';

const CONDITIONS = {
  majority: { en: /majority/, zh: /多数派/ },
  acknowledges: { en: /majority (has |to )?acknowledge/, zh: /多数派确认/ },
  fromSending: { en: /from when (it sent|th\w+ heartbeat was sent)/, zh: /心跳发出时算起/ },
  noVotes: { en: /ignores? vote requests for the minimum election timeout/, zh: /最短选举超时内不理会投票请求/ },
  drift: { en: /clock drift/, zh: /时钟漂移/ },
  ownTerm: { en: /entry from its (own|current) term/, zh: /(本|自己|当前)任期.?条目/ },
  newRound: { en: /new round of heartbeats/, zh: /[新再]发一轮心跳/ },
  sameTerm: { en: /same (index and )?term/, zh: /同一个任期|索引和任期都/ },
  sameBallot: { en: /same ballot/, zh: /同一个提案编号/ },
  onDisk: { en: /(on|to) disk/, zh: /落盘|写进磁盘/ },
  beforeSending: { en: /before (it sends|it replies|replying)/, zh: /才能发出|[再才]回复/ },
};

describe.each([
  ['en', 'en'],
  ['zh', 'zh-CN'],
] as const)('in %s', async (folder, language) => {
  const glossary = await GLOSSARY_TEXTS.load(language);
  const faq = await loadFaqTexts(language, ['clients']);
  const caption = async (chapter: string, step: string) =>
    (await loadChapterCaptions(language, chapter)).steps[step].say;
  const paragraph = (anchor: string, term: RegExp) =>
    articleSectionsIn(folder)
      .filter((section) => section.anchor === anchor)
      .flatMap(paragraphsOf)
      .find((text) => term.test(text));
  const lease = ['acknowledges', 'fromSending', 'noVotes', 'drift'] as const;

  test.each<[string, string | undefined, readonly (keyof typeof CONDITIONS)[]]>([
    ['the caption on leases', await caption('reads', 'lease'), ['acknowledges', 'fromSending']],
    ['the caption on a lease in a partition', await caption('reads', 'leased'), ['majority']],
    ['the glossary on leases', glossary.lease.says, [...lease, 'ownTerm']],
    ['the article on leases', paragraph('linearizable-reads', /lease/), lease],
    ['the FAQ on leases', faq['lease-clocks'].answer, [...lease, 'ownTerm']],
    ['the caption on ReadIndex', await caption('reads', 'index-note'), ['ownTerm', 'newRound']],
    ['the glossary on ReadIndex', glossary['read-index'].says, ['ownTerm', 'newRound', 'acknowledges']],
    ['the glossary on elections', glossary.election.says, ['majority', 'sameTerm']],
    ['the glossary on persistence', glossary.persist.says, ['beforeSending']],
    ['the glossary on snapshots', glossary.snapshot.says, ['onDisk']],
    ['the article on InstallSnapshot', paragraph('log-compaction', /InstallSnapshot/), ['sameTerm', 'onDisk']],
    ['the caption on a promise in Paxos', await caption('paxos', 'promise'), ['onDisk', 'beforeSending']],
    ['the caption on a chosen value', await caption('paxos', 'chosen'), ['majority', 'sameBallot']],
    ['the caption on a view change', await caption('viewstamped-replication', 'best'), ['majority']],
  ])('%s keeps the rule’s conditions', (_, text, conditions) => {
    for (const condition of conditions) expect(text, condition).toMatch(CONDITIONS[condition][folder]);
  });
});
