import type { ReactNode, Ref } from 'react';
import { ScenarioPicture } from '../../activities/editor/ScenarioPicture';

interface ScenarioCardProps {
  readonly ref?: Ref<HTMLAnchorElement> | undefined;
  readonly href: string;
  readonly text: string;
  readonly title: string;
  readonly date?: ReactNode;
  readonly menu?: ReactNode;
}

export function ScenarioCard({ ref, href, text, title, date, menu }: ScenarioCardProps) {
  return (
    <li className="scenario-card">
      <a ref={ref} href={href}>
        <ScenarioPicture text={text} />
        <span>
          <span className="scenario-card__title voice">{title}</span> {date}
        </span>
      </a>
      {menu}
    </li>
  );
}
