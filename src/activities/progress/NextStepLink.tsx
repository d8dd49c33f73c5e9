import './next-step.css';
import { useNextStep } from './useNextStep';

export interface NextStepLinkProps {
  readonly className: string;
}

export function NextStepLink({ className }: NextStepLinkProps) {
  const { label, address } = useNextStep();
  return (
    <a className={`${className} next-step`} href={address}>
      {label}
    </a>
  );
}
