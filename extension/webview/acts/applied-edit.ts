import { EventEmitter, Range, type Uri, WorkspaceEdit, window, workspace } from 'vscode';

/** A changed file. `before` is undefined if the file is new. */
export interface Changed {
  readonly uri: Uri;
  readonly before: string | undefined;
  readonly after: string;
  /** True if the extension saved the file, because no editor shows it and it had no unsaved changes. */
  readonly isSaved: boolean;
}

/** The applied edit of a button. Both its notification and its change plan can undo it. */
export class AppliedEdit {
  isUndone = false;
  private readonly undone = new EventEmitter<void>();
  readonly onUndone = this.undone.event;

  constructor(
    private readonly changed: readonly Changed[],
    /** The warning to show if the edit cannot be undone because the files have been edited since. */
    private readonly refusal: string,
  ) {}

  async undo(): Promise<void> {
    if (this.isUndone) return;
    if (!(await this.restore())) return void window.showWarningMessage(this.refusal);
    this.isUndone = true;
    this.undone.fire();
  }

  private async restore(): Promise<boolean> {
    // Reopen the documents, because VS Code eventually closes a document that no editor shows.
    const files = await Promise.all(
      this.changed.map(async (one) => ({ ...one, document: await workspace.openTextDocument(one.uri) })),
    );
    if (files.some(({ document, after }) => document.getText() !== after)) return false;
    const edit = new WorkspaceEdit();
    for (const { document, before } of files) {
      if (before === undefined) edit.deleteFile(document.uri);
      else edit.replace(document.uri, new Range(0, 0, document.lineCount, 0), before);
    }
    if (!(await workspace.applyEdit(edit))) return false;
    for (const { document, isSaved } of files) if (isSaved) await document.save();
    return true;
  }
}
