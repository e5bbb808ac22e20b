import {
  commands as editorCommands,
  l10n,
  Range,
  type TextDocument,
  type Uri,
  ViewColumn,
  WorkspaceEdit,
  window,
  workspace,
} from 'vscode';
import { type WizardAnswer, withFreePaths } from '../../../server/src/protocol/design';
import {
  commands,
  type NewFile,
  type NewTopologyParams,
  newTopologyRequest,
} from '../../../server/src/protocol/requests';
import { chooseDesign } from '../../webview/design-panel';
import { askAll } from '../ask-question';
import type { Session } from '../client';
import { detect } from '../detect';
import { detectIn } from '../detect-in';
import { uriArgument } from '../documents';
import { createFile, exists, folderOf } from '../new-files';
import { offerFirstCluster } from './errorMessages';
import { pick } from './pick';

/** The target of the new files: a folder and, optionally, an empty document that becomes the topology. */
interface Destination {
  readonly folder: Uri | undefined;
  readonly empty: TextDocument | undefined;
}

/**
 * Runs *New Topology…*, which asks a few questions, shows the designs and writes the chosen one. It never overwrites
 * a file.
 */
export async function newTopology(session: Session, argument: unknown): Promise<void> {
  const open = await documentOf(argument);
  const empty =
    open?.languageId === 'yaml' && detect(open.getText(), nameOf(open.uri)) === 'empty' ? open : undefined;
  const folder = folderOf(open);
  const entries = folder === undefined ? [] : await workspace.fs.readDirectory(folder);
  const name = savedName(empty);
  const params = { taken: entries.map(([entry]) => entry), ...(name === undefined ? {} : { name }) };
  await begin(session, params, { folder, empty });
}

/**
 * Runs *Design…*, which shows the designs for a plan and writes the chosen design. If no plan is open, the user first
 * picks a plan.
 */
export async function design(session: Session, argument: unknown): Promise<void> {
  const open = await documentOf(argument);
  const isPlan = open !== undefined && (argument !== undefined || detectIn(open) === 'plan');
  const plan = isPlan ? open : await pickPlan();
  if (plan !== undefined)
    await begin(session, { plan: plan.uri.toString() }, { folder: folderOf(plan), empty: undefined });
}

async function pickPlan(): Promise<TextDocument | undefined> {
  const found = await workspace.findFiles('**/*.plan.{yaml,yml}', '**/node_modules/**');
  if (found.length === 0)
    return offerFirstCluster(
      l10n.t('This workspace has no plan. New Topology… designs a cluster without one.'),
    );
  const plans = found.map((uri) => ({ label: workspace.asRelativePath(uri), detail: '', uri }));
  plans.sort((a, b) => a.label.localeCompare(b.label));
  const picked = await pick(l10n.t('Design a cluster for which plan?'), plans);
  return picked && workspace.openTextDocument(picked.uri);
}

async function begin(
  session: Session,
  params: Partial<NewTopologyParams>,
  place: Destination,
): Promise<void> {
  const last = await askAll<Exclude<WizardAnswer, { question: unknown }>>((answers) =>
    session.request<WizardAnswer>(newTopologyRequest, { ...params, design: true, answers }),
  );
  if (last === undefined) return;
  if ('files' in last) return void (await write(last.files, place));
  const chosen = await chooseDesign(session, last.wish);
  const topology = chosen && (await write(await freePaths(chosen.files, place), place));
  if (chosen === undefined || topology === undefined) return;
  await editorCommands.executeCommand(commands.showReport, topology.uri);
  void window.showInformationMessage(chosen.next);
}

/** Creates and opens the files. Returns the topology. */
async function write(files: readonly NewFile[], place: Destination): Promise<TextDocument | undefined> {
  const [topology, ...others] = files;
  if (topology === undefined) return undefined;
  const show = (document: TextDocument) =>
    window.showTextDocument(document, { preview: false, viewColumn: ViewColumn.Active });
  // Create the topology last, so that its plan and other files already exist and it ends up as the active editor.
  for (const file of others) await show(await createFile(file, place.folder));
  const { empty } = place;
  const fills =
    empty !== undefined && isEmpty(empty) && (empty.isUntitled || topology.name === savedName(empty));
  const editor = await show(fills ? await fill(empty, topology) : await createFile(topology, place.folder));
  return editor.document;
}

async function freePaths(files: readonly NewFile[], { folder, empty }: Destination) {
  if (folder === undefined) return files;
  // Check again that the document is empty, because the user may have typed while the designs page was open.
  return withFreePaths(
    files,
    (path) => exists(folder, path),
    empty && isEmpty(empty) ? savedName(empty) : undefined,
  );
}

async function documentOf(argument: unknown): Promise<TextDocument | undefined> {
  const uri = uriArgument(argument);
  return uri === undefined ? window.activeTextEditor?.document : workspace.openTextDocument(uri);
}

async function fill(document: TextDocument, file: NewFile): Promise<TextDocument> {
  const edit = new WorkspaceEdit();
  const all = new Range(document.positionAt(0), document.positionAt(document.getText().length));
  edit.replace(document.uri, all, file.text);
  // If VS Code refuses the edit, open the text in an untitled document so that it is not lost.
  return (await workspace.applyEdit(edit)) ? document : createFile(file, undefined);
}

function isEmpty(document: TextDocument): boolean {
  return !document.isClosed && detect(document.getText()) === 'empty';
}

function savedName(document: TextDocument | undefined): string | undefined {
  return document === undefined || document.isUntitled ? undefined : nameOf(document.uri);
}

function nameOf({ path }: Uri): string {
  return path.slice(path.lastIndexOf('/') + 1);
}
