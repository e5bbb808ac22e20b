/** The JSON of `collect`. Within a schema version, keys may be added but never renamed. */
export interface CollectResult {
  readonly schema: 'regionwise/collect/1';
  /** Absent if no file was given. */
  readonly cluster?: string;
  readonly path?: string;
  readonly folder: string;
  readonly dumps: readonly {
    readonly file: string;
    /** A shell command. `${NAME}` is a placeholder for a value that no file gives. */
    readonly command: string;
    /** A command that fails if the file holds an error instead of the dump. */
    readonly check: string;
    readonly about: string;
  }[];
}
