const plain = /^[\w@%+=:,./-]+$/;

/** One word of a command: names come from files, and a command is copied into a shell. */
export function shellWord(text: string): string {
  return plain.test(text) ? text : `'${text.replaceAll("'", `'\\''`)}'`;
}

/** What a file gives, else a name to fill in: `${CLUSTER}`. Programs that read the JSON rely on this form. */
export function wordOr(name: string, text: string | undefined): string {
  return text === undefined || text === '' ? `\${${name}}` : shellWord(text);
}

/** `ADDR:PORT` with an IPv6 address in brackets, as TiUP, PD and URLs have it. */
export function hostPort(id: string): string {
  return id.replace(/^([^[]*:.*):(\d+)$/, '[$1]:$2');
}

/** Any text as the name of a shell variable. */
export function variableName(text: string): string {
  return (
    text
      .toUpperCase()
      .replace(/[^A-Z0-9]+/g, '_')
      .replace(/^[_\d]+|_$/g, '') || 'SECRET'
  );
}

/** A variable for the secret at a key. The command stops while it is not set. */
export function secretVariable(key: string): string {
  return `\${${variableName(key)}:?}`;
}

/** For a program that exits with 0 on errors: prints its output, and fails unless a line matches `success`. */
export function checked(command: string, success: string): string {
  return `${command} | must_show ${shellWord(success)}`;
}

/** A command that reads these lines from its standard input. None of them may hold a line end. */
export function withInput(command: string, lines: readonly string[]): string {
  return [`${command} <<'EOF'`, ...lines, 'EOF'].join('\n');
}
