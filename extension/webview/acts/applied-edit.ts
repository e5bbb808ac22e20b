import { EventEmitter, Range, type Uri, WorkspaceEdit, window, workspace } from 'vscode';

/** A changed file. `before` is undefined if it is new. */
export interface Changed {
  readonly uri: Uri;
  readonly before: string | undefined;
  readonly after: string;
  /** No editor shows it and it had no unsaved changes, so nobody else would save it. */
  readonly isSaved: boolean;
}

/** The edit of a button. Its notice and its change plan can both take it back. */
export class AppliedEdit {
  isUndone = false;
  private readonly undone = new EventEmitter<void>();
  readonly onUndone = this.undone.event;

  constructor(
    private readonly changed: readonly Changed[],
    /** What to say if the files have been edited since. */
    private readonly refusal: string,
  ) {}

  async undo(): Promise<void> {
    if (this.isUndone) return;
    if (!(await this.restore())) return void window.showWarningMessage(this.refusal);
    this.isUndone = true;
    this.undone.fire();
  }

  private async restore(): Promise<boolean> {
    // VS Code closes a document that no editor shows after a while.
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
