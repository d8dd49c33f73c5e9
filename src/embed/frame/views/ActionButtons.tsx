import { useState } from 'react';
import type { ServerId } from '../../../engine/cluster-model';
import type { EmbedOptions } from '../../../engine/share/embed-options';
import type { AnyAction } from '../../../engine/sim';
import type { Frame } from '../../../engine/trace/frame-types';
import { minorityPartition } from '../../../engine/trace/minority-partition';
import { leaderOrCandidate } from '../../../engine/trace/reach';
import { EMBED_TEXTS, useTexts } from '../../../i18n';
import { clusterActionsAt } from '../../../steps/cluster-actions';
import { requestByHand } from '../../../steps/requests-by-hand';
import { useAppState, useAppStore, useFrameSelector } from '../../../store';
import { nextWrite } from '../../../store/commands/page-commands';
import { Button } from '../../../ui';
import { useEmbedModel, useEmbedState } from '../embed-context';

export const hasActionButtons = ({ controls, allow }: EmbedOptions): boolean =>
  controls === 'full' && (['client', 'crash', 'partition'] as const).some((one) => allow.includes(one));

const offerAt = (frame: Frame) => JSON.stringify([clusterActionsAt(frame), leaderOrCandidate(frame)]);

/** The write, crash, and partition buttons. Only those that the embed's author allows are shown. */
export function ActionButtons() {
  useFrameSelector(offerAt);
  const store = useAppStore();
  const model = useEmbedModel();
  const { actions: texts } = useTexts(EMBED_TEXTS);
  const { server: nameOf } = useTexts().common;
  const allow = useEmbedState(({ options }) => options.allow);
  const hasRoles = useAppState(({ session }) => session.trace.kit.hasRoles);
  const selected = useAppState(({ view }) => (view.selection?.type === 'server' ? view.selection.id : null));
  const [lastCrashed, setLastCrashed] = useState<ServerId>(0);
  const frame = store.frame();
  const { leader, hasOneLeader, writeTargets, crashed, canHeal } = clusterActionsAt(frame);
  const act = (action: AnyAction) => {
    store.act(action);
    if (!store.isHeld()) model.play();
  };
  const write = (target: ServerId | null) => {
    const { session } = store.getState();
    act(requestByHand(session.trace, store.frame(), session.client, nextWrite({ store }), target));
  };
  // After a crash, the same button restarts that server.
  const server = selected ?? (crashed.includes(lastCrashed) ? lastCrashed : (leader ?? leaderOrCandidate(frame)));
  const verb = crashed.includes(server) ? 'restart' : 'crash';
  const crashOrRestart = () => {
    act({ type: verb, server });
    setLastCrashed(server);
  };
  return (
    <div className="embed__actions">
      {allow.includes('client') &&
        frame.clients.length > 0 &&
        writeTargets.map((target, i) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: the first button keeps the focus when a second one appears.
          <Button key={i} onClick={() => write(target)}>
            {target === null ? texts.write : texts.writeTo(nameOf(target))}
          </Button>
        ))}
      {allow.includes('crash') && (
        <Button onClick={crashOrRestart}>
          {server === leader && hasOneLeader && hasRoles ? texts.crashLeader : texts[verb](nameOf(server))}
        </Button>
      )}
      {allow.includes('partition') && (
        <Button onClick={() => act(canHeal ? { type: 'heal' } : minorityPartition(store.frame()))}>
          {canHeal ? texts.heal : texts.partition}
        </Button>
      )}
    </div>
  );
}
