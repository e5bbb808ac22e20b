/**
 * The size limits for input files. For comparison, a topology of 10,000 instances has 1 to 3 MB and is nested six
 * deep, and its plan has 1 MB. All limits are far above real files, and below what would freeze an editor.
 * `docs/reference/limits.md` lists them.
 */
export const limits = {
  /** The longest file that is parsed, in UTF-16 units. A longer file only gets the finding `yaml/too-large`. */
  fileLength: 8 * 1024 * 1024,
  /** The most blocks in one document. A document with more is parsed as one block, which takes less memory. */
  blocks: 20_000,
  /**
   * The longest text for one run of the YAML parser, which needs about 1 ms and 0.2 MB per KB. Ordinary YAML may be
   * longer, because it is parsed in pieces.
   */
  yamlLength: 1024 * 1024,
  /**
   * The longest file in which the parser repairs syntax errors in order to continue. In longer files it only reports
   * them.
   */
  repairedFileLength: 512 * 1024,
  /** The deepest nesting of collections. The parser recurses, so this must stay far below any engine's stack limit. */
  depth: 200,
  /** The longest TOML text inside a YAML scalar. A component's whole configuration has about 50 KB. */
  tomlLength: 256 * 1024,
  /** The deepest nesting in such a TOML text. A real configuration is nested four deep. */
  tomlDepth: 64,
  /** The most YAML nodes in a document with all aliases expanded. This bounds the time of code that follows aliases. */
  expandedNodes: 200_000,
  /** The most syntax errors that are repaired in one block. */
  repairs: 12,
  /** The most characters that are parsed again to repair one block, over all attempts. */
  repairLength: 512 * 1024,
  /** The most problems that are reported for one block. */
  problems: 50,
  /** The most problems that are reported for one file. Each is sent to the editor. */
  fileProblems: 1000,
  /** The most replicas of one Region. The `survive` command keeps one bit for each in a 32-bit integer. */
  copies: 31,
  /** The most Pods of one component or group. No command but `check` answers for more nodes of a component. */
  pods: 10_000,
  /** The most events in one scenario. The limit is low because each failure is simulated in full. */
  events: 200,
} as const;
