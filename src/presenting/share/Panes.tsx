import type { ReactNode } from 'react';
import { SHARE_TEXTS, useTexts } from '../../i18n';
import { SegmentedControl } from '../../ui';

export interface PreviewWidth {
  readonly isPhone: boolean;
  readonly onChange: (isPhone: boolean) => void;
}

interface PanesProps {
  readonly children: ReactNode;
  readonly preview: ReactNode;
  /** Absent if the result has only one size. */
  readonly width?: PreviewWidth;
  /** Another choice that changes what the preview shows. */
  readonly choice?: ReactNode;
}

/** A destination's steps, beside a preview of what they lead to. */
export function Panes({ children, preview, width, choice }: PanesProps) {
  const { preview: texts } = useTexts(SHARE_TEXTS);
  return (
    <div className="share__panes">
      <div className="share">{children}</div>
      <section className="share share__preview" aria-label={texts.name}>
        {width && (
          <div className="wrap">
            <SegmentedControl
              label={texts.width}
              value={width.isPhone ? 'phone' : 'post'}
              choices={(['post', 'phone'] as const).map((value) => ({ value, label: texts.widths[value] }))}
              onChange={(value) => width.onChange(value === 'phone')}
            />
            {choice}
          </div>
        )}
        <div className={width?.isPhone ? 'share__sample is-phone' : 'share__sample'}>{preview}</div>
      </section>
    </div>
  );
}
