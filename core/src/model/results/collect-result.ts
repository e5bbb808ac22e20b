/** The JSON of `collect`: plain data, keys may be added and never renamed within a version. */
export interface CollectResult {
  readonly schema: 'regionwise/collect/1';
  /** Absent where no file was given. */
  readonly cluster?: string;
  readonly path?: string;
  readonly folder: string;
  readonly dumps: readonly {
    readonly file: string;
    /** For a shell. `${NAME}` stands for what no file gives. */
    readonly command: string;
    /** A command that fails if the file holds an error instead of the dump. */
    readonly check: string;
    readonly about: string;
  }[];
}
