import { useState } from 'react';
import type { Frame } from '../../../engine/trace/frame-types';
import { EMBED_TEXTS, useTexts } from '../../../i18n';
import { uiCommandById, useAppState, useAppStore, useFrameSelector } from '../../../store';
import { uiCommandContextOf } from '../../../store/commands/command-hooks';
import { Button } from '../../../ui';
import { leaderOrCandidate } from '../../../views/inspector/default-inspected-server';
import { useEmbedModel } from '../embed-context';

const statesOf = ({ servers }: Frame) => servers.map(({ role, status, term }) => `${role} ${status} ${term}`).join();

/** Invites readers to interact: crashes the selected server, or else the leader, and then restarts it. */
export function CrashButton() {
  useFrameSelector(statesOf);
  const store = useAppStore();
  const model = useEmbedModel();
  const texts = useTexts(EMBED_TEXTS);
  const selected = useAppState(({ view }) => (view.selection?.type === 'server' ? view.selection.id : null));
  const [last, setLast] = useState(0);
  const frame = store.frame();
  const isCrashed = (id: number) => frame.servers[id - 1]?.status === 'crashed';
  const id = selected ?? (isCrashed(last) ? last : leaderOrCandidate(frame));
  const act = () => {
    store.act({ type: isCrashed(id) ? 'restart' : 'crash', server: id });
    setLast(id);
    if (!store.isHeld()) model.play();
  };
  return (
    <Button className="embed__act" variant="outline" onClick={act}>
      {isCrashed(id) ? texts.restart(id) : texts.crash(id)}
    </Button>
  );
}

/** For a cluster in which only the reader writes. */
export function WriteButton() {
  const store = useAppStore();
  const model = useEmbedModel();
  const { write } = useTexts(EMBED_TEXTS);
  const act = () => {
    uiCommandById('write').run(uiCommandContextOf(store));
    if (!store.isHeld()) model.play();
  };
  return (
    <Button className="embed__act" onClick={act}>
      {write}
    </Button>
  );
}
