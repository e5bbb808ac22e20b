import { type CodeLens, type Disposable, commands as editorCommands } from 'vscode';

/**
 * Gives each lens a command without arguments. VS Code discards the arguments of a lens's command as soon as it
 * requests new lenses. A click on an old lens that is still drawn would then fail with "Actual command not found".
 */
export class LensCommands implements Disposable {
  /** The registered commands, by original command and arguments. A file has only a few distinct ones. */
  private readonly registered = new Map<string, { readonly id: string; readonly handle: Disposable }>();

  /** `name` keeps the commands of two providers of lenses apart. */
  constructor(private readonly name = 'lens') {}

  /**
   * Replaces a lens's command with one that has the arguments built in. The lens is changed in place, because it also
   * carries data of the language client.
   */
  bindArguments(lens: CodeLens): CodeLens {
    if (!lens.command?.arguments?.length) return lens;
    const { command, arguments: args, ...shown } = lens.command;
    const key = JSON.stringify([command, args]);
    const id = this.registered.get(key)?.id ?? `_regionwise.${this.name}.${this.registered.size}`;
    if (!this.registered.has(key)) {
      const handle = editorCommands.registerCommand(id, () =>
        editorCommands.executeCommand(command, ...args),
      );
      this.registered.set(key, { id, handle });
    }
    lens.command = { ...shown, command: id };
    return lens;
  }

  dispose(): void {
    for (const { handle } of this.registered.values()) handle.dispose();
  }
}
