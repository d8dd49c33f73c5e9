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
  readonly subject: string;
  readonly what: ConditionKind;
  readonly role: (typeof BREAKPOINT_ROLES)[number];
  readonly comparison: (typeof BREAKPOINT_COMPARISONS)[number];
  readonly message: string;
  readonly outcome: (typeof BREAKPOINT_OUTCOMES)[number];
}

const FIRST: RuleDraft = {
  subject: '0',
  what: 'role',
  role: 'leader',
  comparison: 'atLeast',
  message: 'any',
  outcome: 'ok',
};

function ruleOf({ subject, what, role, comparison, message, outcome }: RuleDraft, value: number): Breakpoint {
  const id = Number(subject);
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
  const { numbers, roles } = useAppState(({ session }) => session.trace.kit);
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
    setDraft({ ...draft, ...fields, ...(isOther ? { subject: '0' } : {}) });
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
        <SubjectSelect draft={draft} onChange={change} />
        <SelectField
          label={texts.stops.what}
          value={draft.what}
          choices={kinds.map((what) => ({
            value: what,
            label: labelOf(what),
          }))}
          onChange={(what) => change({ what })}
        />
        <ConditionFields draft={draft} onChange={change} />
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

interface PartProps {
  readonly draft: RuleDraft;
  readonly onChange: (fields: Partial<RuleDraft>) => void;
}

/** Chooses one of the servers or clients, or any. */
function SubjectSelect({ draft, onChange }: PartProps) {
  const store = useAppStore();
  const texts = useTexts(PLAYBACK_TOOL_TEXTS).stops;
  const words = useTexts(NOTICE_TEXTS).stops;
  const { servers, clients } = store.frame();
  const isClient = draft.what === 'client';
  const count = isClient ? clients.length : servers.length;
  const name = isClient ? words.anyClient : words.anyServer;
  return (
    <SelectField
      label={texts.subject}
      value={draft.subject}
      choices={Array.from({ length: count + 1 }, (_, id) => ({ value: String(id), label: name(id) }))}
      onChange={(subject) => onChange({ subject })}
    />
  );
}

/** The fields for the chosen kind of condition, such as the role, the message, or the comparison. */
function ConditionFields({ draft, onChange }: PartProps) {
  const texts = useTexts(PLAYBACK_TOOL_TEXTS).stops;
  const words = useTexts(NOTICE_TEXTS).stops;
  const { messages, roles } = useAppState(({ session }) => session.trace.kit);
  switch (draft.what) {
    case 'role':
      return (
        <SelectField
          label={texts.role}
          value={draft.role}
          choices={roles.map((value) => ({ value, label: words.names.roles[value] }))}
          onChange={(next) => onChange({ role: next })}
        />
      );
    case 'term':
    case 'commitIndex':
    case 'logLength':
      return (
        <SelectField
          label={texts.comparison}
          value={draft.comparison}
          choices={BREAKPOINT_COMPARISONS.map((value) => ({ value, label: words.signs[value] }))}
          onChange={(comparison) => onChange({ comparison })}
        />
      );
    case 'client':
      return (
        <SelectField
          label={texts.outcome}
          value={draft.outcome}
          choices={BREAKPOINT_OUTCOMES.map((value) => ({ value, label: words.outcomes[value] }))}
          onChange={(outcome) => onChange({ outcome })}
        />
      );
    default:
      return (
        <SelectField
          label={texts.message}
          value={draft.message}
          choices={['any', ...messages].map((value) => ({
            value,
            label: words.message(value),
          }))}
          onChange={(message) => onChange({ message })}
        />
      );
  }
}
