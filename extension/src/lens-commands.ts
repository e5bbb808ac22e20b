import { type CodeLens, type Disposable, commands as editorCommands } from 'vscode';

/**
 * Gives each lens a command without arguments. VS Code keeps the arguments of a command only while its list of lenses lives, so a
 * click on a lens that is still drawn after an edit would end in "Actual command not found".
 */
export class LensCommands implements Disposable {
  /** By the command with its arguments, of which a file has only a few. */
  private readonly registered = new Map<string, { readonly id: string; readonly handle: Disposable }>();

  /** Changes the lens in place, since the language client keeps its own data there. */
  keep(lens: CodeLens): CodeLens {
    if (!lens.command?.arguments?.length) return lens;
    const { command, title, arguments: args } = lens.command;
    const key = JSON.stringify([command, args]);
    const id = this.registered.get(key)?.id ?? `_regionwise.lens.${this.registered.size}`;
    if (!this.registered.has(key)) {
      const handle = editorCommands.registerCommand(id, () =>
        editorCommands.executeCommand(command, ...args),
      );
      this.registered.set(key, { id, handle });
    }
    lens.command = { title, command: id };
    return lens;
  }

  dispose(): void {
    for (const { handle } of this.registered.values()) handle.dispose();
  }
}
