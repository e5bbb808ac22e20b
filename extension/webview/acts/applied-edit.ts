import { EventEmitter, Range, type TextDocument, type Uri, WorkspaceEdit, window, workspace } from 'vscode';

/** A changed file. `before` is undefined if the file is new. */
export interface AppliedFile {
  readonly uri: Uri;
  readonly before: string | undefined;
  readonly after: string;
  /** True if the extension saved the file. It then saves the old text too, when the edit is undone. */
  readonly isSaved: boolean;
}

/**
 * An edit that a button of the report has applied. The user can undo it from its notification, or from the page with
 * the steps of the change.
 */
export class AppliedEdit {
  isUndone = false;
  private readonly undoneEmitter = new EventEmitter<void>();
  readonly onUndone = this.undoneEmitter.event;

  constructor(
    private readonly editedFiles: readonly AppliedFile[],
    /** The warning to show if the edit cannot be undone because the files have been edited since. */
    private readonly cannotUndoWarning: string,
  ) {}

  async undo(): Promise<void> {
    if (this.isUndone) return;
    if (!(await restore(this.editedFiles))) return void window.showWarningMessage(this.cannotUndoWarning);
    this.isUndone = true;
    this.undoneEmitter.fire();
  }
}

/** Restores the old texts. Returns false if a file has been edited since, or if VS Code refuses. */
export async function restore(editedFiles: readonly AppliedFile[]): Promise<boolean> {
  // Reopen the documents, because VS Code eventually closes a document that no editor shows.
  const files = await Promise.all(
    editedFiles.map(async (file) => ({ ...file, document: await workspace.openTextDocument(file.uri) })),
  );
  if (files.some(({ document, after }) => document.getText() !== after)) return false;
  const edit = new WorkspaceEdit();
  for (const { document, before } of files) {
    if (before === undefined) edit.deleteFile(document.uri);
    else edit.replace(document.uri, new Range(0, 0, document.lineCount, 0), before);
  }
  if (!(await workspace.applyEdit(edit))) return false;
  for (const { document, before, isSaved } of files)
    if (isSaved && before !== undefined) await save(document);
  return true;
}

/** Saves a document, and returns whether the disk has its text. VS Code itself tells the user why it has not. */
export async function save(document: TextDocument): Promise<boolean> {
  // A document that was never saved has no place on the disk, and saving it would open a dialog.
  if (document.isUntitled || !document.isDirty) return true;
  return (await document.save().then(Boolean, () => false)) || !document.isDirty;
}
