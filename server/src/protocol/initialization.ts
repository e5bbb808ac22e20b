/** The options that the client sends with `initialize`. */
export interface InitializationOptions {
  /** The editor's language. `zh-cn` selects Chinese, and any other value selects English. */
  readonly language?: string;
  /** The prefix of the client's rule pages. A diagnostic's code links to this prefix, followed by the code and `.md`. */
  readonly rulePages?: string;
  /** True if the client answers `regionwise/readFile`. */
  readonly readsFiles?: boolean;
  /** True if the client answers `regionwise/listFolder`. */
  readonly listsFolders?: boolean;
  /** True if the client runs `commands` itself. The server then offers none, because VS Code refuses duplicates. */
  readonly runsCommands?: boolean;
  /** True if the client follows `command:` links in hovers, and has `applyFixCommand`. */
  readonly followsCommandLinks?: boolean;
  /** True if the client has `askEditCommand`. */
  readonly asksEdits?: boolean;
  /** True if the client handles the action `history`. The pages offer *Read a history…* only then. */
  readonly readsHistories?: boolean;
  /** True if the client shows the verdict of `regionwise/status`. The server then computes it even if no lens asks. */
  readonly showsVerdict?: boolean;
  /** True if the workspace is not trusted. The server then does not run git until it receives `regionwise/trust`. */
  readonly untrusted?: boolean;
  /** Absolute paths of git. The first that exists is used in place of the one on `PATH`. */
  readonly gitPaths?: readonly string[];
}
