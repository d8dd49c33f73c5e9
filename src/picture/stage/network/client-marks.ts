/** Draws the clients, each with its latest request and the result. */

import { groups } from 'd3';
import { entriesBetween, type Operation } from '../../../engine/cluster-model';
import type { Frame } from '../../../engine/trace/frame-types';
import { asLabelOf, labelMarks, type Statement, type Words } from '../../marks/label';
import { LAYER, type Mark, pathMark } from '../../marks/mark-types';
import { arrowPath } from '../../primitives/svg-paths';
import { arrowsOf } from '../scene/arrows';
import { isReading } from '../scene/stage-instant';
import type { StageScene } from '../scene/stage-scene';

type Finished = Frame['clients'][number]['recent'][number];
type Pending = Frame['clients'][number]['pending'][number];

/** The value that a stale read should have returned. Null if the read was correct or the history is ambiguous. */
function missedValue({ clients }: Frame, read: Finished): string | null {
  if (read.status !== 'ok' || clients.some(({ serial, recent, pending }) => serial > recent.length + pending.length))
    return null;
  const { key } = read.operation as Operation;
  const writes = clients
    .flatMap(({ recent, pending }) => [...recent, ...pending] as Partial<Finished>[])
    .filter(({ operation, invokedAt = 0 }) => {
      const one = operation as Operation;
      return one.key === key && !isReading(one) && invokedAt <= read.finishedAt;
    })
    .sort((a, b) => (a.invokedAt ?? 0) - (b.invokedAt ?? 0));
  const last = writes.at(-1);
  const isClear = writes.every(
    (one) => one.status === 'ok' && (one.finishedAt ?? 0) < (one === last ? read.invokedAt : (last?.invokedAt ?? 0)),
  );
  const written = last?.operation as Operation | undefined;
  return isClear && written?.type === 'put' && written.value !== read.value ? written.value : null;
}

/**
 * Whether the leader of the latest term is missing a write that was acknowledged to a client. It's false if there's no
 * such leader, or if its log has been compacted.
 */
function isLost({ servers }: Frame, client: number, { serial }: Finished): boolean {
  const leader = servers.find(({ role, term }) => role === 'leader' && servers.every((one) => one.term <= term));
  if (leader === undefined || leader.base > 0) return false;
  return !entriesBetween(leader.log, 1, leader.log.index).some(
    ({ command }) => command.type === 'client' && command.client === client && command.serial === serial,
  );
}

/** Whether the step is about a client, and this result arrived during the step or is the event that it opens on. */
const isResultOfStep = ({ view: { subject, playedFrom } }: StageScene, { finishedAt }: Finished): boolean =>
  subject?.client === true && (finishedAt > (playedFrom ?? Infinity) || finishedAt === subject.since);

const isReplyInFlight = ({ history }: StageScene, client: number): boolean =>
  history.journeys.some(
    ({ end, flight: { packet } }) =>
      !end && 'answer' in packet && packet.to === client && packet.answer.type === 'done',
  );

export function clientMarks(scene: StageScene): Mark[] {
  const { frame, layout, texts } = scene;
  const words = texts.verdicts;
  // If the step overwrites an entry, the write isn't called lost until the reader sees that happen.
  const tellsLoss = scene.view.isHarm && (scene.hasDeletion() || !scene.atEnd().hasDeletion());
  return scene.clients.flatMap((id, i): Mark[] => {
    const { pending, recent, crashed } = frame.clients[id - 1];
    const { x, y, label } = layout.clients[i];
    const done = recent.slice(-1).find(({ finishedAt }) => finishedAt >= (scene.subject.answersSince ?? 0));
    const isWaiting = (pending.at(-1)?.serial ?? 0) > (done?.serial ?? 0);
    const latest = isWaiting ? pending.at(-1) : done;
    const asked = latest?.operation as Operation | undefined;
    const isRead = asked !== undefined && isReading(asked);
    const result =
      done === undefined ? '' : words.clientResult(done.status, isRead ? scene.wordOf(done.value ?? '∅') : null);
    // When the reader sends the requests, one that won't be retried is shown with an unknown outcome if its target is
    // down, isn't a leader, or has been elected again since.
    const isInVain = ({ once, target, cause }: Pending) => {
      const { role, status } = frame.servers[target - 1];
      const isLive = scene.view.expectsClient || scene.look.offersDetails;
      const isReelected = () =>
        scene.trace.marks.some(
          ({ type, server, seq, at }) => type === 'leader' && server === target && seq > cause && at <= frame.time,
        );
      return isLive && once && (role !== 'leader' || status === 'crashed' || isReelected());
    };
    const waits = (one: Pending) => (isInVain(one) ? words.clientResult('unknown', null) : words.clientWaits);
    // If a step ends with the reply in flight, "waiting" would seem to contradict the reply's "done."
    const endsOnReply = scene.look.isQuiet && [scene, scene.atEnd()].every((one) => isReplyInFlight(one, id));
    const status = crashed
      ? texts.crashed
      : !isWaiting
        ? result
        : endsOnReply
          ? ''
          : waits(pending[pending.length - 1]);
    const isAnswered = !isWaiting && done?.status === 'ok';
    const missed = isRead && isAnswered && !scene.look.hidesAnswers ? missedValue(frame, done) : null;
    const isNews = !isWaiting && done !== undefined && done.status !== 'unknown' && isResultOfStep(scene, done);
    const say = (name: string, text: string, look: Words['look'], rank: number): Statement => ({
      parts: [{ key: `${name} ${id}`, text, look, font: isNews && name === 'result' ? layout.sizes.word : undefined }],
      rank,
    });
    // Where keys are hidden, an answered read shows only its result, such as "reads milk".
    const request =
      asked === undefined || (isRead && isAnswered && !scene.shows('keys'))
        ? ''
        : scene.requestLabel(asked, latest?.serial);
    const right =
      missed && (scene.shows('keys') ? words.butIs : words.insteadOf)(scene.valueLabel(asked?.key ?? '', missed));
    const name = scene.clients.length > 1 ? `${words.client} ${id}` : asked === undefined ? words.client : '';
    // When the reader sends the requests, list the older pending ones too, since they may still take effect.
    const open = scene.view.expectsClient && pending.some((one) => one !== latest) ? pending : [];
    const isToldLost = tellsLoss && isAnswered && !isRead && isLost(frame, id, done);
    const outcome = isToldLost
      ? say('result', words.doneYetLost, 'fault', 2)
      : {
          ...say('result', status, isAnswered || isNews ? 'strong' : 'quiet', 2),
          brief: isAnswered ? (isRead ? undefined : '✓') : '',
        };
    // Keep each request with its status, so that it never appears next to another request's result.
    const lists = groups(open, waits).map(([state, requests], i): Statement => {
      const list = requests.map((one) => scene.requestLabel(one.operation as Operation, one.serial)).join(', ');
      const key = `open requests ${id} ${i}`;
      return {
        parts: [
          { key, text: list, look: 'plain' },
          { key: `${key} state`, text: crashed ? texts.crashed : state, look: 'quiet' },
        ],
        rank: 1.5,
      };
    });
    const own = [
      right ? say('request', `✕ ${result}`, 'fault', 2) : say('request', request, 'plain', 1),
      right ? say('result', right, 'fault', 1) : outcome,
    ];
    const besideLists =
      isAnswered && !isRead && outcome.parts.every((part) => 'look' in part && part.look !== 'fault')
        ? say('result', `✓ ${request}`, 'strong', 1)
        : { parts: own.flatMap(({ parts }) => parts), rank: 2 };
    const statements = [
      { ...say('client name', name, 'quiet', 0), brief: '' },
      ...lists,
      ...(lists.length === 0 ? own : isWaiting ? [] : [besideLists]),
    ];
    const describe = () => {
      const { spoken } = words;
      const client = spoken.client(scene.clients.length > 1 ? id : null);
      const nameOf = (operation: Operation, serial: number) =>
        isReading(operation) && !scene.shows('keys') ? spoken.aRead : scene.requestLabel(operation, serial);
      const unanswered = (open.length > 0 ? open : isWaiting ? pending.slice(-1) : []).map((one) =>
        spoken.requests[crashed ? 'crashed' : isInVain(one) ? 'unknown' : 'waiting'](
          client,
          nameOf(one.operation as Operation, one.serial),
        ),
      );
      if (isWaiting || done === undefined) return spoken.join(unanswered);
      const labelOf = (value: string) => scene.valueLabel(asked?.key ?? '', value);
      const answered =
        isRead && isAnswered
          ? spoken.read(client, labelOf(done.value ?? '∅'), missed && labelOf(missed))
          : spoken.requests[isToldLost ? 'lost' : done.status](
              client,
              nameOf(done.operation as Operation, done.serial),
            );
      return spoken.join([...unanswered, answered]);
    };
    return [
      {
        type: 'client',
        key: `client ${id}`,
        says: scene.options.isSpoken ? describe() : undefined,
        layer: LAYER.bodies,
        x,
        y,
        r: layout.sizes.client,
        isDown: crashed,
        opacity: 1,
      },
      ...asLabelOf({ type: 'client', id }, labelMarks(label, statements, layout.sizes)),
    ];
  });
}

/** In a ring without logs, a reply that left no arrow keeps its path, to show which server answered. */
export function replyMarks(scene: StageScene): Mark[] {
  const { layout, frame } = scene;
  if (layout.arrangement !== 'ring' || scene.shows('logs') || !scene.shows('roles')) return [];
  return scene.clients.flatMap((id, i): Mark | [] => {
    const { recent, pending } = frame.clients[id - 1];
    const done = pending.length === 0 ? recent.at(-1) : undefined;
    if (arrowsOf(scene).some(({ topic, asker }) => topic === 'client' && asker === id)) return [];
    if (done?.status !== 'ok' || !isResultOfStep(scene, done) || !scene.isSeated(done.target)) return [];
    const d = arrowPath(layout.wayOfClient(layout.clients[i], done.target, false));
    const term = scene.hueOf(frame.servers[done.target - 1].term);
    return pathMark(`reply ${id} from ${done.target}`, 'way', d, { term });
  });
}
