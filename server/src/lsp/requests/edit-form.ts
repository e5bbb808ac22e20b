import type { CancellationToken } from 'vscode-languageserver';
import type { EditFormAnswer, EditFormParams } from '../../protocol/edit-form';
import { languageOf, type Session } from '../session';
import { validateTried } from './what-if';

/** Answers `regionwise/editForm`. Returns null if the request is cancelled or the document is closed. */
export async function editForm(
  session: Session,
  { uri, cluster, wanted = {}, kind, subject = '', submit, values, confirmed, pasted }: EditFormParams,
  token: CancellationToken,
): Promise<EditFormAnswer | null> {
  const document = session.documents.get(uri);
  if (document === undefined) return null;
  const { tried, problem = '' } = validateTried(session, document, { cluster, wanted });
  if (tried === undefined) return { problem };
  const params = {
    ...tried,
    language: languageOf(session, uri),
    kind,
    subject,
    submit,
    values,
    confirmed,
    pasted,
  };
  return (await session.jobRunner.run({ job: 'editForm', params, document, token })) ?? null;
}
