import { invitesTopology } from '#core/service/assist/whole-topologies';
import type { TopologyQuestion } from '../../protocol/requests';
import type { OpenDocument } from '../document';
import { toWorkspaceEdit } from '../fixes';
import { resolveUri } from '../neighbours';
import { createFile } from '../new-plan';
import { newTopology as next } from '../new-topology';
import { languageOfAll, type Session } from '../session';
import { texts } from '../texts';
import { choose } from './choose';
import { tell } from './tell';

/** `regionwise.newTopology [uri]`: asks a few questions, fills the empty document, and creates the plan beside it. */
export async function newTopology(session: Session, [uri]: readonly unknown[]): Promise<void> {
  const named = typeof uri === 'string' ? session.documents.get(uri) : undefined;
  const candidates = named === undefined ? session.documents.all() : [named];
  const document = candidates.find((open) => invitesTopology(open.path, open.getText()));
  if (document === undefined) {
    tell(session, 'warning', texts.openEmpty[languageOfAll(session)]);
    return;
  }
  const answers: Record<string, string> = {};
  const name = document.path.split('/').at(-1) ?? document.path;
  for (;;) {
    const step = next(session, { answers, name });
    if ('files' in step) return fill(session, document, step.files);
    const { question } = step;
    if (question.problem !== undefined) {
      tell(session, 'warning', question.problem);
      return;
    }
    const answer = await ask(session, question);
    if (answer === undefined) return;
    answers[question.id] = answer;
  }
}

/** What is right for most comes first. */
async function ask(session: Session, { title, choices, suggested }: TopologyQuestion) {
  const likeliest = [...choices].sort(
    (one, other) => Number(other.value === suggested) - Number(one.value === suggested),
  );
  const titles = new Map(
    likeliest.map(({ value, label, detail }) => [detail === '' ? label : `${label} · ${detail}`, value]),
  );
  const picked = await choose(session, title, [...titles.keys()]);
  return picked === undefined ? undefined : titles.get(picked);
}

async function fill(
  session: Session,
  document: OpenDocument,
  [topology, plan]: readonly { readonly name: string; readonly text: string }[],
): Promise<void> {
  const { uri } = document;
  const all = { start: { line: 0, character: 0 }, end: document.positionAt(document.getText().length) };
  const edits = new Map([[uri, [{ range: all, newText: topology?.text ?? '' }]]]);
  await session.connection.workspace.applyEdit(toWorkspaceEdit(session, edits));
  const planUri = uri.startsWith('untitled:') ? undefined : resolveUri(uri, plan?.name ?? '');
  // A plan that is there stays: the client refuses the edit.
  if (session.client.createsFiles && plan !== undefined && planUri !== undefined) {
    await session.connection.workspace.applyEdit(createFile(planUri, plan.text));
  }
}
