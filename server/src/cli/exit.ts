/** The exit codes of all commands. CI pipelines depend on them, so they must never change. */
export const exitCode = {
  /** No finding reaches `--fail-on`, and no objective is missed. */
  clean: 0,
  /** A finding reaches `--fail-on`, or an objective is missed. */
  findings: 1,
  /** The arguments or the input cannot be used. */
  unusable: 2,
} as const;

export type ExitCode = (typeof exitCode)[keyof typeof exitCode];
