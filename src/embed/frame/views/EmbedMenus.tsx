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
import { MenuButton, type MenuItem } from '../../../ui';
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
  const items = () => [
    ...[0, ...PLAYBACK_RATES].map(
      (value): MenuItem => ({
        type: 'item',
        id: String(value),
        label: nameOf(value),
        checked: value === rate,
        onSelect: () => model.setSpeed(value === 0 ? 'auto' : value),
      }),
    ),
    { type: 'rule' } as const,
    ...(['slower', 'faster'] as const).map(
      (id): MenuItem => ({
        type: 'item',
        id,
        label: actions[id].label,
        keyName: keyOf(id),
        checked: false,
        onSelect: () => uiCommandById(id).run(uiCommandContextOf(store)),
      }),
    ),
  ];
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
  const names: Readonly<Record<string, string>> = useLocalizedResource(SCENARIO_TEXTS).data ?? {};
  const nameOf = useShortcutNames();
  const { moves, make } = useAllowedMoves();
  const itemOf = (id: UiCommandId): MenuItem => {
    const context = uiCommandContextOf(store);
    const undoesScript = id === 'undo' && model.isUntouched();
    return {
      type: 'item',
      id,
      label: uiCommandLabel(uiCommandById(id), texts.actions, context),
      keyName: nameOf(id),
      disabled: undoesScript || !uiCommandById(id).enabled(context),
      onSelect: () => uiCommandById(id).run(context),
    };
  };
  const items = (): MenuItem[] => {
    const { kit, run } = store.getState().session.trace;
    const protocol = (run.protocol ?? null) as EmbedOptions['protocol'];
    const offered = ACTIONS.filter(
      (id) => isCommandPermitted(id, allow) && commandSuitsProtocol(uiCommandById(id), kit),
    );
    const sceneOf = (id: string, label: string, what: Partial<EmbedOptions>): MenuItem => ({
      type: 'item',
      id,
      label,
      onSelect: () => {
        fetchEmbedContent({ ...EMBED_DEFAULTS, ...what })
          .then((content) => {
            model.show(content);
            model.play();
          })
          .catch(model.fail);
      },
    });
    const scenes = [
      ...fewOf(kit.id).map((id) =>
        sceneOf(id, names[qualifiedScenarioName(kit.id, id)] ?? id, { protocol, scenario: id }),
      ),
      sceneOf('newCluster', words.newCluster, { protocol, servers: SERVER_COUNT_RANGE.usual }),
    ];
    const main = moves.map((move, i): MenuItem => {
      const { label, fullName = label } = wordsOfMove(move, texts.stage.moves);
      return { type: 'item', id: `move ${i}`, label: fullName, disabled: !!move.refusal, onSelect: () => make(move) };
    });
    const actions = [...main, ...offered.map(itemOf)];
    return isUnrestricted(options) ? [...actions, { type: 'rule' }, ...scenes] : actions;
  };
  return (
    <MenuButton className="button button--plain" label={words.act} items={items}>
      {words.act}
    </MenuButton>
  );
}
