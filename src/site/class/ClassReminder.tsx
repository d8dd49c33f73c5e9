import './class-reminder.css';
import { CLASS_POLL_TEXTS, useTexts } from '../../i18n';
import { sandboxOriginAddress } from '../../store/route';
import { usePhoneConnection } from './usePhoneConnection';

/** Keeps a student in the class while they explore the rest of the site, and tells them when a question opens. */
export function ClassReminder({ code }: { readonly code: string }) {
  const words = useTexts(CLASS_POLL_TEXTS);
  const { steering, connection, server, given } = usePhoneConnection(code);
  const question = connection === 'connected' ? steering?.question : null;
  const isAsked = question?.isOpen && (question.server ?? server) === server && given === null;
  return isAsked ? (
    <div className="class-reminder row apart" role="alert">
      <p>{words.questionOpen}</p>
      <a className="button button--primary" href={sandboxOriginAddress({ room: code })}>
        {words.answerNow}
      </a>
    </div>
  ) : null;
}
