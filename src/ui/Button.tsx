import { type ComponentProps, type ReactNode, useState } from 'react';

interface ButtonProps extends ComponentProps<'button'> {
  readonly variant?: 'outline' | 'primary' | 'plain';
  readonly icon?: ReactNode;
}

/**
 * A button that keeps the focus when pressing it disables it. A `disabled` element would lose the focus, and Tab would
 * start over at the top of the page.
 */
export function UnstyledButton({ disabled = false, onClick, onFocus, onBlur, ...rest }: ComponentProps<'button'>) {
  const [hasFocus, setFocus] = useState(false);
  const isKept = disabled && hasFocus;
  return (
    <button
      type="button"
      {...rest}
      disabled={disabled && !hasFocus}
      aria-disabled={isKept || rest['aria-disabled']}
      onClick={(event) => {
        if (isKept) event.preventDefault();
        else onClick?.(event);
      }}
      onFocus={(event) => {
        setFocus(true);
        onFocus?.(event);
      }}
      onBlur={(event) => {
        setFocus(false);
        onBlur?.(event);
      }}
    />
  );
}

export function Button({ variant = 'outline', icon, className = '', children, ...rest }: ButtonProps) {
  return (
    <UnstyledButton className={`button button--${variant} ${className}`} {...rest}>
      {icon}
      {children}
    </UnstyledButton>
  );
}

interface IconButtonProps extends Omit<ComponentProps<'button'>, 'children'> {
  /** The button's accessible name, which is also shown as a tooltip on hover and focus. */
  readonly label: string;
  /** Extra text for the tooltip, such as a keyboard shortcut. */
  readonly hint?: string;
  readonly icon: ReactNode;
  readonly variant?: 'outline' | 'primary' | 'plain';
  /** Where the tooltip goes, so that it stays on the screen. */
  readonly tip?: 'below' | 'start' | 'end' | 'above' | 'above-start' | 'above-end';
}

const TIPS = {
  below: '',
  start: 'tip--start',
  end: 'tip--end',
  above: 'tip--above',
  'above-start': 'tip--above tip--start',
  'above-end': 'tip--above tip--end',
};

/** A square button with only an icon. */
export function IconButton(props: IconButtonProps) {
  const { label, hint, icon, variant = 'plain', tip = 'below', className = '', ...rest } = props;
  return (
    <UnstyledButton
      aria-label={label}
      data-tip={hint === undefined ? label : `${label} (${hint})`}
      className={`button button--${variant} button--icon tip ${TIPS[tip]} ${className}`}
      {...rest}
    >
      {icon}
    </UnstyledButton>
  );
}
