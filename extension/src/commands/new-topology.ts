/** Implements the commands *New Topology…* and *Design…*. A design is a topology that Regionwise proposes. */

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
import { type DesignParams, newClusterWish, withFreePaths } from '../../../server/src/protocol/design';
import { commands, type NewFile } from '../../../server/src/protocol/requests';
import { chooseDesign } from '../../webview/design-panel';
import type { ServerConnection } from '../client';
import { detect } from '../detect';
import { detectIn } from '../detect-in';
import { uriArgument } from '../documents';
import { createFile, exists, folderOf } from '../new-files';
import { offerFirstCluster } from './error-messages';
import { pickChoice } from './pick';

/** The target of the new files: a folder and, optionally, an empty document that becomes the topology. */
interface Destination {
  readonly folder: Uri | undefined;
  readonly emptyDocument: TextDocument | undefined;
}

/**
 * Runs *New Topology…*, which shows a form beside the designs and writes the chosen one. It never overwrites
 * a file.
 */
export async function newTopology(session: ServerConnection, argument: unknown): Promise<void> {
  const openDocument = await documentOf(argument);
  const emptyDocument =
    openDocument?.languageId === 'yaml' &&
    detect(openDocument.getText(), fileNameOf(openDocument.uri)) === 'empty'
      ? openDocument
      : undefined;
  await showDesigns(session, newClusterWish, { folder: folderOf(openDocument), emptyDocument });
}

/**
 * Runs *Design…*, which shows the designs for a plan and writes the chosen design. If no plan is open, the user first
 * picks one.
 */
export async function design(session: ServerConnection, argument: unknown): Promise<void> {
  const openDocument = await documentOf(argument);
  const isPlan = openDocument !== undefined && (argument !== undefined || detectIn(openDocument) === 'plan');
  const plan = isPlan ? openDocument : await pickPlan();
  if (plan !== undefined)
    await showDesigns(
      session,
      { uri: plan.uri.toString() },
      { folder: folderOf(plan), emptyDocument: undefined },
    );
}

async function pickPlan(): Promise<TextDocument | undefined> {
  const planUris = await workspace.findFiles('**/*.plan.{yaml,yml}', '**/node_modules/**');
  if (planUris.length === 0)
    return offerFirstCluster(
      l10n.t('This workspace has no plan file. New Topology… designs a cluster without one.'),
    );
  const plans = planUris.map((uri) => ({ label: workspace.asRelativePath(uri), detail: '', uri }));
  plans.sort((a, b) => a.label.localeCompare(b.label));
  const picked = await pickChoice(l10n.t('Design a cluster for which plan file?'), plans);
  return picked && workspace.openTextDocument(picked.uri);
}

/** Shows the form and the designs for a plan, and writes the design that the user chooses. */
async function showDesigns(
  session: ServerConnection,
  wish: DesignParams,
  destination: Destination,
): Promise<void> {
  const chosenDesign = await chooseDesign(session, wish);
  const topology =
    chosenDesign && (await writeFiles(await renameToFreePaths(chosenDesign.files, destination), destination));
  if (chosenDesign === undefined || topology === undefined) return;
  await editorCommands.executeCommand(commands.showReport, topology.uri, 'design');
  // `next` tells the user what to do next.
  void window.showInformationMessage(chosenDesign.next);
}

/** Creates and opens the files. The first file must be the topology. Returns the topology's document. */
async function writeFiles(
  files: readonly NewFile[],
  destination: Destination,
): Promise<TextDocument | undefined> {
  const [topology, ...others] = files;
  if (topology === undefined) return undefined;
  const show = (document: TextDocument) =>
    window.showTextDocument(document, { preview: false, viewColumn: ViewColumn.Active });
  // Create the topology last, so that its plan and other files already exist and it ends up as the active editor.
  for (const file of others) await show(await createFile(file, destination.folder));
  const { emptyDocument } = destination;
  const fillsEmptyDocument =
    emptyDocument !== undefined &&
    isEmpty(emptyDocument) &&
    (emptyDocument.isUntitled || topology.name === savedName(emptyDocument));
  const editor = await show(
    fillsEmptyDocument ? await fill(emptyDocument, topology) : await createFile(topology, destination.folder),
  );
  return editor.document;
}

/** Renames the files as needed, so that they overwrite nothing except the empty document. */
async function renameToFreePaths(files: readonly NewFile[], { folder, emptyDocument }: Destination) {
  if (folder === undefined) return files;
  // Check again that the document is empty, because the user may have typed in it while choosing a design.
  return withFreePaths(
    files,
    (path) => exists(folder, path),
    emptyDocument && isEmpty(emptyDocument) ? savedName(emptyDocument) : undefined,
  );
}

async function documentOf(argument: unknown): Promise<TextDocument | undefined> {
  const uri = uriArgument(argument);
  return uri === undefined ? window.activeTextEditor?.document : workspace.openTextDocument(uri);
}

async function fill(document: TextDocument, file: NewFile): Promise<TextDocument> {
  const edit = new WorkspaceEdit();
  const wholeRange = new Range(document.positionAt(0), document.positionAt(document.getText().length));
  edit.replace(document.uri, wholeRange, file.text);
  // If VS Code refuses the edit, open the text in an untitled document so that it is not lost.
  return (await workspace.applyEdit(edit)) ? document : createFile(file, undefined);
}

function isEmpty(document: TextDocument): boolean {
  return !document.isClosed && detect(document.getText()) === 'empty';
}

function savedName(document: TextDocument | undefined): string | undefined {
  return document === undefined || document.isUntitled ? undefined : fileNameOf(document.uri);
}

function fileNameOf({ path }: Uri): string {
  return path.slice(path.lastIndexOf('/') + 1);
}
