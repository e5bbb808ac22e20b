const plain = /^[\w@%+=:,./-]+$/;

/** One word of a command: names come from files, and a command is copied into a shell. */
export function shellWord(text: string): string {
  return plain.test(text) ? text : `'${text.replaceAll("'", `'\\''`)}'`;
}

/** What a file gives, else a name to fill in: `${CLUSTER}`. */
export function wordOr(name: string, text: string | undefined): string {
  return text === undefined || text === '' ? `\${${name}}` : shellWord(text);
}
