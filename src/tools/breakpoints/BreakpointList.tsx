import { useState } from 'react';
import {
  type Breakpoint,
  breakpointAppliesTo,
  isBreakpointPassed,
  MAX_BREAKPOINT_VALUE,
  MAX_BREAKPOINTS,
} from '../../engine/trace/breakpoints';
import type { Frame } from '../../engine/trace/frame-types';
import { DIALOG_TEXTS, NOTICE_TEXTS, PLAYBACK_TOOL_TEXTS, useTexts } from '../../i18n';
import { useAppState, useAppStore, useFrameSelector } from '../../store';
import { setBreakpoints } from '../../store/saved-breakpoints';
import { Button, Checkbox, Icon, IconButton, NumberField, onSingleClick } from '../../ui';
import { parseNumberInput } from '../panels/number-input';
import { BreakpointBuilder } from './BreakpointBuilder';

const PLAIN = ['leader', 'commit', 'truncation', 'violation'] as const;

const isPlain = ({ type }: Breakpoint): boolean => (PLAIN as readonly string[]).includes(type);

/** The breakpoints: common ones as checkboxes, and custom conditions. */
export function BreakpointList() {
  const store = useAppStore();
  const texts = useTexts(PLAYBACK_TOOL_TEXTS).stops;
  const words = useTexts(NOTICE_TEXTS).stops;
  const breakpoints = useAppState((state) => state.playback.breakpoints);
  const [isBuilding, setBuilding] = useState(false);
  const { names } = words;
  const kit = useAppState(({ session }) => session.trace.kit);
  const own = breakpoints.filter(
    (rule) => !isPlain(rule) && rule.type !== 'termAbove' && breakpointAppliesTo(rule, kit),
  );
  const without = (rule: Breakpoint) =>
    setBreakpoints(
      store,
      breakpoints.filter((other) => other !== rule),
    );
  const toggle = (type: (typeof PLAIN)[number], on: boolean) =>
    setBreakpoints(store, on ? [...breakpoints, { type }] : breakpoints.filter((rule) => rule.type !== type));
  const playsOn = useAppState(
    ({ playback, session }) =>
      playback.climax?.hasTriedSuggestion === false && session.run.config.options.off.length > 0,
  );
  const add = (rule: Breakpoint) => {
    const isKnown = breakpoints.some((other) => JSON.stringify(other) === JSON.stringify(rule));
    if (!isKnown) setBreakpoints(store, [...breakpoints, rule]);
    setBuilding(false);
  };
  return (
    <section key={kit.id} className="time-tools stack">
      <h3>{texts.title}</h3>
      {PLAIN.filter((type) => breakpointAppliesTo({ type }, kit)).map((type) => (
        <Checkbox
          key={type}
          label={words.rule({ type }, names)}
          checked={breakpoints.some((rule) => rule.type === type)}
          onChange={(on) => toggle(type, on)}
        />
      ))}
      {playsOn ? <p className="hint">{texts.playsOn}</p> : null}
      {breakpointAppliesTo({ type: 'termAbove', term: 0 }, kit) ? <TermRule breakpoints={breakpoints} /> : null}
      {own.length === 0 ? null : (
        <ul className="own-stops">
          {own.map((rule) => (
            <li key={JSON.stringify(rule)}>
              <span>{words.rule(rule, names)}</span>
              <IconButton
                tip="end"
                label={texts.remove(words.rule(rule, names))}
                icon={<Icon name="close" />}
                onClick={onSingleClick(() => without(rule))}
              />
            </li>
          ))}
        </ul>
      )}
      {breakpoints.length >= MAX_BREAKPOINTS ? (
        <p className="hint">{texts.full}</p>
      ) : isBuilding ? (
        <BreakpointBuilder onAdd={add} onCancel={() => setBuilding(false)} />
      ) : (
        <div className="wrap">
          <Button onClick={() => setBuilding(true)}>{texts.own}</Button>
        </div>
      )}
    </section>
  );
}

const RANGE = { min: 0, max: MAX_BREAKPOINT_VALUE, factor: 1 };

const highestOf = ({ servers }: Frame): number => Math.max(...servers.map(({ term }) => term));

/** A checkbox and a number field for the breakpoint that stops at the first term above that number. */
function TermRule({ breakpoints }: { readonly breakpoints: readonly Breakpoint[] }) {
  const store = useAppStore();
  const texts = useTexts(PLAYBACK_TOOL_TEXTS).stops;
  const { number } = useTexts(NOTICE_TEXTS).stops.names;
  const { common } = useTexts();
  const { faults } = useTexts(DIALOG_TEXTS).app;
  const rule = breakpoints.find((one) => one.type === 'termAbove');
  const highest = useFrameSelector(highestOf);
  const isPassed = useAppState(
    ({ session, playback }) => rule !== undefined && isBreakpointPassed(rule, session.trace, playback.time),
  );
  const [text, setText] = useState(() => String(rule?.term ?? Math.max(3, highest)));
  const term = parseNumberInput(text, RANGE, faults);
  const others = breakpoints.filter(({ type }) => type !== 'termAbove');
  const set = (value: number) => setBreakpoints(store, [...others, { type: 'termAbove', term: value }]);
  return (
    <>
      <div className="term-stop">
        <Checkbox
          label={texts.above(number)}
          checked={rule !== undefined}
          disabled={term.fault !== null}
          onChange={(on) => (on && term.fault === null ? set(term.value) : setBreakpoints(store, others))}
        />
        <NumberField
          label={common.capital(number)}
          text={text}
          fault={term.fault}
          onChange={(next) => {
            setText(next);
            const read = parseNumberInput(next, RANGE, faults);
            if (rule !== undefined && read.fault === null) set(read.value);
          }}
        />
      </div>
      {isPassed ? <p className="hint">{texts.passed}</p> : null}
    </>
  );
}
