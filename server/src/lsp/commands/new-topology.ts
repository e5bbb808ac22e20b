/**
 * This module has the two commands that create the files of a new cluster. Both ask a few questions, and may then
 * search for designs, of which the user chooses one.
 */

import type { CancellationToken } from 'vscode-languageserver';
import { changeBetween, formatIn, translate } from '#core/base';
import { isEmptyTopologyFile } from '#core/editor';
import { type DesignParams, withFreePaths } from '../../protocol/design';
import type { NewFile, NewTopologyParams } from '../../protocol/requests';
import { withNonce } from '../../report/page';
import type { OpenDocument } from '../documents/document';
import { resolveUri } from '../documents/neighbours';
import { applyChanges, createFile } from '../documents/workspace-edit';
import { messages } from '../messages';
import { answerDesign as searchDesigns } from '../requests/design';
import { newTopology as nextWizardStep } from '../requests/new-topology';
import { type Session, sessionLanguage } from '../session';
import { askWithChoices, chooseItem } from './choose';
import { showMessage, showNoResult } from './show-message';
import { fileStem, openFile, showPage } from './show-page';

/** Runs `regionwise.newTopology [uri]`, which asks a few questions, fills the empty document, and creates its plan. */
export async function newTopology(
  session: Session,
  [uri]: readonly unknown[],
  token: CancellationToken,
): Promise<void> {
  const document = candidateDocuments(session, uri).find((open) =>
    isEmptyTopologyFile(open.path, open.getText()),
  );
  if (document === undefined)
    return showMessage(session, 'warning', translate(messages.openEmpty, sessionLanguage(session)));
  const name = document.path.split('/').at(-1) ?? document.path;
  const chosen = await askForFiles(session, document, { name }, token);
  if (chosen !== undefined) await writeFiles(session, document, chosen, name);
}

/** Runs `regionwise.design [uri]`, which shows the designs for a plan and writes the chosen design. */
export async function design(
  session: Session,
  [uri]: readonly unknown[],
  token: CancellationToken,
): Promise<void> {
  const document = candidateDocuments(session, uri).find(
    (open) => session.documents.read(open).kind === 'plan',
  );
  if (document === undefined)
    return showMessage(session, 'warning', translate(messages.openPlan, sessionLanguage(session)));
  const chosen = await askForFiles(session, document, { plan: document.uri }, token);
  if (chosen !== undefined) await writeFiles(session, document, chosen);
}

/**
 * The files to write, with the topology first. For a design, `next` is a text that tells the user what to do with them.
 */
interface ChosenFiles {
  readonly files: readonly NewFile[];
  readonly next?: string;
}

/** Returns the document that the command's argument names, or else all open documents. */
function candidateDocuments({ documents }: Session, uri: unknown): OpenDocument[] {
  const named = typeof uri === 'string' ? documents.get(uri) : undefined;
  return named === undefined ? documents.all() : [named];
}

/** Asks questions until the files are known. Returns undefined if the user cancels or a problem was shown. */
async function askForFiles(
  session: Session,
  document: OpenDocument,
  params: Pick<NewTopologyParams, 'name' | 'plan'>,
  token: CancellationToken,
): Promise<ChosenFiles | undefined> {
  const answers: Record<string, string> = {};
  for (;;) {
    const step = nextWizardStep(session, { ...params, answers, design: true });
    if ('files' in step) return step;
    // A `wish` has the parameters for a search for designs.
    if ('wish' in step) {
      const chosen = await chooseDesign(session, document, step.wish, token);
      return (
        chosen && { ...chosen, files: await avoidOverwriting(session, document, chosen.files, params.name) }
      );
    }
    const { question } = step;
    if (question.problem !== undefined) {
      showMessage(session, 'warning', question.problem);
      return undefined;
    }
    const answer = await askWithChoices(session, question);
    if (answer === undefined) return undefined;
    answers[question.id] = answer;
  }
}

/** Shows the designs in the browser, and asks for the choice in the editor, because the page cannot reach the editor. */
async function chooseDesign(
  session: Session,
  { path }: OpenDocument,
  wish: DesignParams,
  token: CancellationToken,
) {
  const answer = await searchDesigns(session, wish, token);
  if (answer === null) return showNoResult(session, token);
  if ('problem' in answer) {
    showMessage(session, 'error', answer.problem);
    return undefined;
  }
  const text = withNonce(answer.html, crypto.randomUUID());
  await showPage(session, { name: `${fileStem(path)}-designs.html`, text, external: true });
  if (answer.designs.length === 0) showMessage(session, 'warning', answer.summary);
  const design = await chooseItem(
    session,
    translate(messages.whichDesign, sessionLanguage(session)),
    answer.designs,
  );
  return design && { files: design.files, next: answer.next };
}

/**
 * Renames the files so that they overwrite no existing file. Only the open document `emptyFileName` may be overwritten.
 */
function avoidOverwriting(
  { documents }: Session,
  { uri }: OpenDocument,
  files: readonly NewFile[],
  emptyFileName?: string,
) {
  const exists = async (path: string) => {
    const fileUri = resolveUri(uri, path);
    return fileUri !== undefined && (await documents.textOf(fileUri)) !== undefined;
  };
  return withFreePaths(files, exists, emptyFileName);
}

/** Writes the chosen files and opens the topology. The file named `emptyFileName` is written into the open document. */
async function writeFiles(
  session: Session,
  document: OpenDocument,
  { files, next: instruction }: ChosenFiles,
  emptyFileName?: string,
) {
  const language = sessionLanguage(session);
  for (const { name, text } of files) {
    if (name === emptyFileName) {
      if (await applyChanges(session, [changeBetween(document.path, document.getText(), text)])) continue;
      return showMessage(session, 'error', formatIn(language)(messages.notWritten, { path: name }));
    }
    const uri = document.uri.startsWith('untitled:') ? undefined : resolveUri(document.uri, name);
    if (uri === undefined || !(await createFile(session, uri, text)))
      return showMessage(session, 'error', formatIn(language)(messages.notCreated, { path: name }));
  }
  const [topology] = files;
  const uri = topology && resolveUri(document.uri, topology.name);
  if (topology !== undefined && uri !== undefined && topology.name !== emptyFileName)
    await openFile(session, { uri, path: topology.name, external: false });
  if (instruction !== undefined) showMessage(session, 'information', instruction);
}
