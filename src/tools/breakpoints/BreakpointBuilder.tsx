import { useState } from 'react';
import { BREAKPOINT_FIELDS } from '../../engine/trace/breakpoint-fields';
import {
  BREAKPOINT_COMPARISONS,
  BREAKPOINT_OUTCOMES,
  type BREAKPOINT_ROLES,
  type Breakpoint,
  MAX_BREAKPOINT_VALUE,
} from '../../engine/trace/breakpoints';
import { DIALOG_TEXTS, NOTICE_TEXTS, PLAYBACK_TOOL_TEXTS, useTexts } from '../../i18n';
import { useAppState, useAppStore } from '../../store';
import { Button, FieldGroup, NumberField, SelectField, scrollIntoViewRef } from '../../ui';
import { parseNumberInput } from '../panels/number-input';

const CONDITION_KINDS = ['role', 'term', 'commitIndex', 'logLength', 'sent', 'received', 'dropped', 'client'] as const;
type ConditionKind = (typeof CONDITION_KINDS)[number];

const isNumeric = (kind: string): boolean => (BREAKPOINT_FIELDS as readonly string[]).includes(kind);

const RANGE = { min: 0, max: MAX_BREAKPOINT_VALUE, factor: 1 };

/** The choices in the menus, some of which apply only to certain conditions. */
interface RuleDraft {
  readonly subject: number;
  readonly what: ConditionKind;
  readonly role: (typeof BREAKPOINT_ROLES)[number];
  readonly comparison: (typeof BREAKPOINT_COMPARISONS)[number];
  readonly message: string;
  readonly outcome: (typeof BREAKPOINT_OUTCOMES)[number];
}

const FIRST: RuleDraft = {
  subject: 0,
  what: 'role',
  role: 'leader',
  comparison: 'atLeast',
  message: 'any',
  outcome: 'ok',
};

function ruleOf({ subject: id, what, role, comparison, message, outcome }: RuleDraft, value: number): Breakpoint {
  switch (what) {
    case 'role':
      return { type: 'role', server: id, role };
    case 'term':
    case 'commitIndex':
    case 'logLength':
      return { type: 'number', server: id, what, comparison, value };
    case 'sent':
    case 'received':
    case 'dropped':
      return { type: 'message', server: id, fate: what, message };
    case 'client':
      return { type: 'client', client: id, outcome };
  }
}

interface RuleMakerProps {
  readonly onAdd: (rule: Breakpoint) => void;
  readonly onCancel: () => void;
}

/** Builds a condition from menus, and shows it as a sentence. */
export function BreakpointBuilder({ onAdd, onCancel }: RuleMakerProps) {
  const texts = useTexts(PLAYBACK_TOOL_TEXTS);
  const { faults } = useTexts(DIALOG_TEXTS).app;
  const words = useTexts(NOTICE_TEXTS).stops;
  const { names } = words;
  const { servers, clients } = useAppStore().frame();
  const { numbers, roles, messages } = useAppState(({ session }) => session.trace.kit);
  const kinds = CONDITION_KINDS.filter((kind) => !isNumeric(kind) || numbers.includes(kind));
  const [draft, setDraft] = useState({ ...FIRST, role: roles.at(-1) ?? FIRST.role });
  const [text, setText] = useState('5');
  const value = parseNumberInput(text, RANGE, faults);
  const labelOf = (what: ConditionKind): string => {
    if (what === 'role') return names.becomes;
    return what === 'term' ? texts.stops.hasNumber(names.number) : texts.stops.whats[what];
  };
  const isNumber = isNumeric(draft.what);
  const isFaulty = isNumber && value.fault !== null;
  const rule = isFaulty ? null : ruleOf(draft, value.fault === null ? value.value : 0);
  const change = (fields: Partial<RuleDraft>) => {
    const isOther = fields.what !== undefined && (fields.what === 'client') !== (draft.what === 'client');
    setDraft({ ...draft, ...fields, ...(isOther ? { subject: 0 } : {}) });
  };
  const select = <Name extends keyof RuleDraft>(
    name: Name,
    values: readonly RuleDraft[Name][],
    label: (value: RuleDraft[Name]) => string,
  ) => (
    <SelectField
      label={texts.stops[name]}
      value={draft[name]}
      choices={values.map((value) => ({ value, label: label(value) }))}
      onChange={(value) => change({ [name]: value })}
    />
  );
  const isClient = draft.what === 'client';
  const subjects = [0, ...(isClient ? clients : servers).map(({ id }) => id)];
  const detail = () => {
    if (draft.what === 'role') return select('role', roles, (role) => names.roles[role]);
    if (isClient) return select('outcome', BREAKPOINT_OUTCOMES, (outcome) => words.outcomes[outcome]);
    if (isNumber) return select('comparison', BREAKPOINT_COMPARISONS, (sign) => words.signs[sign]);
    return select('message', ['any', ...messages], words.message);
  };
  return (
    <form
      ref={scrollIntoViewRef}
      className="stack"
      onSubmit={(event) => {
        event.preventDefault();
        if (rule !== null) onAdd(rule);
      }}
    >
      <FieldGroup label={texts.stops.own}>
        {select('subject', subjects, isClient ? words.anyClient : words.anyServer)}
        {select('what', kinds, labelOf)}
        {detail()}
        {isNumber ? <NumberField label={texts.stops.value} text={text} fault={value.fault} onChange={setText} /> : null}
      </FieldGroup>
      <p className="rule-maker__words" aria-live="polite">
        {rule === null ? '' : words.rule(rule, names)}
      </p>
      <div className="wrap">
        <Button type="submit" variant="primary" disabled={rule === null}>
          {texts.stops.add}
        </Button>
        <Button onClick={onCancel}>{texts.branches.cancel}</Button>
      </div>
    </form>
  );
}
