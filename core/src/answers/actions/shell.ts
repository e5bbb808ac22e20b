/** Provides the quoting, variables and here-documents for printed shell commands. */

const needsNoQuotes = /^[\w@%+=:,./-]+$/;

/** Quotes `text` as one shell word if necessary. Names come from files, and users paste the commands into a shell. */
export function shellWord(text: string): string {
  return needsNoQuotes.test(text) ? text : `'${text.replaceAll("'", `'\\''`)}'`;
}

/**
 * Returns `text` as a shell word. If `text` is empty, returns the variable `name`, such as `${CLUSTER}`. Programs
 * that read the JSON results look for exactly this form.
 */
export function wordOrVariable(name: string, text: string | undefined): string {
  return text === undefined || text === '' ? `\${${name}}` : shellWord(text);
}

/** Returns `ADDR:PORT` with an IPv6 address in brackets, as TiUP, PD and URLs write it. */
export function hostPort(id: string): string {
  return id.replace(/^([^[]*:.*):(\d+)$/, '[$1]:$2');
}

/** Converts any text to a valid name for a shell variable. */
export function variableName(text: string): string {
  return (
    text
      .toUpperCase()
      .replace(/[^A-Z0-9]+/g, '_')
      .replace(/^[_\d]+|_$/g, '') || 'SECRET'
  );
}

/** Returns a reference to the variable for the secret at `key`. The command fails if the variable is not set. */
export function secretVariable(key: string): string {
  return `\${${variableName(key)}:?}`;
}

/**
 * Returns `command` piped into the shell function `must_show`, which fails unless a line matches `success`. This is
 * for programs that exit with 0 on errors.
 */
export function withOutputCheck(command: string, success: string): string {
  return `${command} | must_show ${shellWord(success)}`;
}

/** Returns a command that reads `lines` from its standard input. No line may contain a line break. */
export function withHereDocument(command: string, lines: readonly string[]): string {
  return [`${command} <<'EOF'`, ...lines, 'EOF'].join('\n');
}

/** Returns one command that stops at the first failure. Braces keep the lines of a longer command together. */
export function chained(commands: readonly string[]): string {
  if (commands.length === 1) return commands.join();
  return commands.map((one) => (/(?<!&&|\|)\n/.test(one) ? `{ ${one}\n}` : one)).join(' &&\n  ');
}
