/** Shows one call of the reader's function: what it was given, what it returned, and what Raft returns. */
import type { UserFunctionTexts } from '../../i18n';
import type { UserFunctionCallReport } from '../../user-code/rules';

interface CallProps {
  readonly call: UserFunctionCallReport;
  readonly texts: UserFunctionTexts;
}

export function UserFunctionCallDetails({ call, texts }: CallProps) {
  const { server, given, returned, returnedByRaft, printed } = call;
  const unread = given.filter(({ isRead }) => !isRead);
  return (
    <table className="write__call">
      <caption>{texts.call.given(server)}</caption>
      <tbody>
        {given.map(({ name, value, isRead }) => (isRead ? <Row key={name} name={name} value={value} isField /> : null))}
        {printed.length === 0 ? null : <Row name="console.log" value={printed.join('\n')} isField />}
      </tbody>
      {unread.length === 0 ? null : (
        <tbody className="write__unread quiet">
          <tr>
            <th scope="rowgroup" colSpan={2}>
              {texts.call.unread}
            </th>
          </tr>
          {unread.map(({ name, value }) => (
            <Row key={name} name={name} value={value} isField />
          ))}
        </tbody>
      )}
      <tfoot>
        {returned === null ? null : <Row name={texts.call.returned} value={returned} />}
        <Row name={texts.call.returnedByRaft} value={returnedByRaft} />
      </tfoot>
    </table>
  );
}

interface RowProps {
  readonly name: string;
  readonly value: string;
  readonly isField?: boolean;
}

const Row = ({ name, value, isField = false }: RowProps) => (
  <tr>
    <th scope="row">{isField ? <code translate="no">{name}</code> : name}</th>
    <td>
      <code translate="no">{value}</code>
    </td>
  </tr>
);
