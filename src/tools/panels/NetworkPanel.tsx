import { useState } from 'react';
import { directedLinkIndex } from '../../engine/sim';
import { DIALOG_TEXTS, useTexts } from '../../i18n';
import { protocolSupportsAction, useAppState, useAppStore } from '../../store';
import { SelectField } from '../../ui';
import { LinkQualityForm } from './LinkQualityForm';
import { NetworkLinkMatrix } from './NetworkLinkMatrix';
import { TimingForm } from './TimingForm';

const ALL = 'all';

/** Sets exact values for the links (all or one) and the timers, and chooses which directions are cut or held. */
export function NetworkPanel() {
  const store = useAppStore();
  const texts = useTexts(DIALOG_TEXTS).app;
  const words = texts.network;
  const { servers, network } = store.frame();
  const hasTimers = useAppState(({ session }) => protocolSupportsAction(session.trace.kit, 'setTiming'));
  const [scope, setScope] = useState(ALL);
  const ids = servers.map(({ id }) => id);
  const links = ids.flatMap((from) => ids.filter((to) => to !== from).map((to) => ({ from, to })));
  const choices = [
    { value: ALL, label: words.all },
    ...links.map(({ from, to }) => ({ value: String(directedLinkIndex(from, to)), label: words.one(from, to) })),
  ];
  const chosen = links.find(({ from, to }) => String(directedLinkIndex(from, to)) === scope);
  const quality =
    (chosen === undefined ? undefined : network.links[directedLinkIndex(chosen.from, chosen.to)]) ?? network.quality;
  return (
    <div className="panel-stack">
      <SelectField label={words.scope} value={scope} choices={choices} onChange={setScope} />
      <LinkQualityForm
        key={scope}
        quality={quality}
        onApply={(next) =>
          store.act(
            chosen === undefined
              ? { type: 'setNetwork', quality: next }
              : { type: 'setLink', ...chosen, quality: next },
          )
        }
      />
      {hasTimers && <TimingForm />}
      <NetworkLinkMatrix />
    </div>
  );
}
