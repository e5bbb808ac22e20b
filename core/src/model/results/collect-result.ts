/** The JSON of the `collect` command, which lists the shell commands that save a cluster's dumps. */
export interface CollectResult {
  readonly schema: 'regionwise/collect/1';
  /** The cluster's name and the path of its file. Both are absent if the command was given no file. */
  readonly cluster?: string;
  readonly path?: string;
  /** The POSIX shell script that saves all dumps, which is the command's text output. */
  readonly script: string;
  readonly dumps: readonly {
    readonly file: string;
    /**
     * The shell command that saves the dump. It fails and keeps the old file unless the new output is whole.
     * `${NAME}` is a placeholder for a value that no file gives.
     */
    readonly command: string;
    /** A command that fails if the file holds an error instead of the dump. */
    readonly check: string;
  }[];
}
