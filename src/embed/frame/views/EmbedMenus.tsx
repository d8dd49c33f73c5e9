import { FEATURED_SCENARIOS } from '../../../content/featured-scenarios';
import { qualifiedScenarioName } from '../../../engine/protocols/scenario-name';
import { EMBED_DEFAULTS, type EmbedOptions } from '../../../engine/share/embed-options';
import type { Frame } from '../../../engine/trace/frame-types';
import { EMBED_TEXTS, formatPlaybackRate, SCENARIO_TEXTS, useLocalizedResource, useTexts } from '../../../i18n';
import { wordsOfMove } from '../../../steps/cluster-actions';
import {
  commandSuitsProtocol,
  PLAYBACK_RATES,
  SERVER_COUNT_RANGE,
  type UiCommandId,
  uiCommandById,
  uiCommandLabel,
  useAppState,
  useAppStore,
  useFrameSelector,
} from '../../../store';
import { uiCommandContextOf } from '../../../store/commands/command-hooks';
import { joinMenus, MenuButton, type MenuItem, menuItem } from '../../../ui';
import { fetchEmbedContent } from '../content/load-content';
import { useEmbedModel, useEmbedState } from '../embed-context';
import { isCommandPermitted } from '../permissions';
import { useShortcutNames } from '../playback/useShortcutNames';
import { useAllowedMoves } from './ActionButtons';

/** The speed menu and the menu of actions that need no selection, shown if the frame has room. */
export function EmbedMenus() {
  const allow = useEmbedState(({ options }) => options.allow);
  return (
    <span className="embed__menus">
      <Speed />
      {allow.length === 0 ? null : <Actions />}
    </span>
  );
}

function Speed() {
  const model = useEmbedModel();
  const store = useAppStore();
  const { actions, app } = useTexts();
  const texts = app.transport;
  const keyOf = useShortcutNames();
  const rate = useAppState(({ playback }) => (playback.auto ? 0 : playback.rate));
  const nameOf = (value: number) => (value === 0 ? texts.auto : formatPlaybackRate(value));
  const rates = [0, ...PLAYBACK_RATES].map((value) =>
    menuItem(nameOf(value), () => model.setSpeed(value || 'auto'), { checked: value === rate }),
  );
  const changes = (['slower', 'faster'] as const).map((id) =>
    menuItem(actions[id].label, () => uiCommandById(id).run(uiCommandContextOf(store)), {
      keyName: keyOf(id),
      checked: false,
    }),
  );
  const items = () => joinMenus(rates, changes);
  return (
    <MenuButton className="button button--plain" label={`${texts.speed} ${nameOf(rate)}`} items={items}>
      {nameOf(rate)}
    </MenuButton>
  );
}

const ACTIONS = ['alignTimers', 'spreadTimers', 'restartAll', 'addServer', 'undo'] as const;

const fewOf = (protocol: string): readonly string[] =>
  Object.hasOwn(FEATURED_SCENARIOS, protocol) ? FEATURED_SCENARIOS[protocol as keyof typeof FEATURED_SCENARIOS] : [];

/** Whether the author has chosen neither what to show nor what readers may do. */
const isUnrestricted = ({ scenario, story, run, allow }: EmbedOptions) =>
  scenario === null && story === null && run === null && allow.length === EMBED_DEFAULTS.allow.length;

/** A key for the state that the commands depend on, so that an open menu updates when it changes. */
const states = ({ servers }: Frame) => servers.map(({ role, status }) => `${role} ${status}`).join();

function Actions() {
  useFrameSelector(states);
  const model = useEmbedModel();
  const store = useAppStore();
  const words = useTexts(EMBED_TEXTS);
  const texts = useTexts();
  const options = useEmbedState((state) => state.options);
  const { allow } = options;
  const offersScenes = isUnrestricted(options);
  const names: Readonly<Record<string, string>> = useLocalizedResource(offersScenes ? SCENARIO_TEXTS : null).data ?? {};
  const nameOf = useShortcutNames();
  const { moves, make } = useAllowedMoves();
  const itemOf = (id: UiCommandId): MenuItem => {
    const context = uiCommandContextOf(store);
    const undoesScript = id === 'undo' && model.isUntouched();
    const command = uiCommandById(id);
    const more = { id, keyName: nameOf(id), disabled: undoesScript || !command.enabled(context) };
    return menuItem(uiCommandLabel(command, texts.actions, context), () => command.run(context), more);
  };
  const items = (): MenuItem[] => {
    const { kit, run } = store.getState().session.trace;
    const protocol = (run.protocol ?? null) as EmbedOptions['protocol'];
    const offered = ACTIONS.filter(
      (id) => isCommandPermitted(id, allow) && commandSuitsProtocol(uiCommandById(id), kit),
    );
    const play = (what: Partial<EmbedOptions>) => async () => {
      try {
        model.show(await fetchEmbedContent({ ...EMBED_DEFAULTS, protocol, ...what }));
        model.play();
      } catch (error) {
        model.fail(error);
      }
    };
    const scenes = [
      ...fewOf(kit.id).map((id) => menuItem(names[qualifiedScenarioName(kit.id, id)] ?? id, play({ scenario: id }))),
      menuItem(words.newCluster, play({ servers: SERVER_COUNT_RANGE.usual })),
    ];
    const main = moves.map((move, i): MenuItem => {
      const { label, fullName = label } = wordsOfMove(move, texts.stage.moves);
      return menuItem(fullName, () => make(move), { id: `move ${i}`, disabled: !!move.refusal });
    });
    const actions = [...main, ...offered.map(itemOf)];
    return offersScenes ? [...actions, { type: 'rule' }, ...scenes] : actions;
  };
  return (
    <MenuButton className="button button--plain" label={words.act} items={items}>
      {words.act}
    </MenuButton>
  );
}
