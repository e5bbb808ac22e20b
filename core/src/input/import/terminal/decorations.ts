/** Removes what a mail, a chat, a ticket or a session log puts around pasted output. Each line keeps its index. */

const clock = String.raw`(?:(?:\d{4}[-/.]?\d\d[-/.]?\d\d|\d\d[-/]\d\d(?:[-/]\d{4})?)[T _-]|(?:[A-Z][a-z]{2} +){1,2}\d\d? )?\d\d?:\d\d:\d\d(?:[.,:]\d+)?(?:Z| ?[+-]\d\d:?\d\d| UTC| [AP]M)?`;
/** Matches a time stamp as terminals, `ts`, CI, the journal and container logs write it. */
const timeStamp = String.raw`\[${clock}(?: \d{4})?\](?![$#]):? ?|${clock}(?::| \S+ \S+\[\d+\]:| std(?:out|err) F)?(?: |$)`;
const prefix = new RegExp(`^(?:[ \\t]{0,8}(?:> ?|${timeStamp})){1,8}`);
/** Matches the fences of Markdown and Jira. In a chat, they share their line with the output. */
const fence = /^\s*(?:(?:`{3,}|~{3,}) ?[\w-]*|\{(?:code|noformat)(?::[^}]*)?\})\s*$|^```(?!.*` )|```$/g;
/** Matches the first line of a table of an SQL client, of TiUP or of kubectl. */
const tableStart =
  /^(?:\+-[-+]|\*{3,}\[? \d+\. row|Cluster (?:type|name):|ID +Role |NAME(?:SPACE)? +[A-Z]{4}|(?:\| ?|"|# ?[\t,;]?)?(?:STORE_ID|store_id|Variable_name|VARIABLE_NAME|TYPE|TABLE_(?:CATALOG|SCHEMA|NAME))"?(?:[\t,;]\S| *\|))/;
const jsonStart = /^(?:» *)?(?:\{\s*(?:["“]|$)|\[\s*(?:[{"]|$))/;
/** Matches a line whose indented successors belong to it: in JSON, in SQL, or as a block scalar of YAML. */
const opener = /(?:[{[(]|["\]}\d],|[:-] [|>][-+\d]*)\s*$/;
const yamlKey = /^(?:[\w./-]+:|-+)\s*$/;

/** Matches a border or a row that mycli draws with box-drawing characters, or a border of `=`. */
const otherFrame = /^\s*(?:[│┃║] |[┌-╋╒-╬][─-╬]*\s*$|\+=[=+]*\s*$)/;

/** Returns a line of a table's frame as `mysql` draws it, with `+`, `-` and `|`. */
function withPlainFrame(line: string): string {
  if (!otherFrame.test(line)) return line;
  const isRow = /[│┃║]/.test(line);
  return isRow ? line.replace(/[│┃║]/g, '|') : line.replace(/[─━═=]/g, '-').replace(/[┌-╬]/g, '+');
}

/** Returns the lines without quote marks, time stamps, fences and the indentation of each output, and with plain frames. */
export function undecorated(lines: readonly string[]): string[] {
  const plain = lines.map((line, index) => {
    const rest = line.replace(prefix, '');
    // On a single line, `>` may be an operator of SQL.
    const hasPrefix =
      rest !== line &&
      (jsonStart.test(rest) || [index - 1, index + 1].some((other) => prefix.test(lines[other] ?? '')));
    return withPlainFrame((hasPrefix ? rest : line).replace(fence, ''));
  });
  outdent(plain, 0, plain.length, leastIndent(plain));
  for (let from = 0; from < plain.length; from++) {
    let to = from;
    while (to < plain.length && indentOf(plain[to] ?? '') > 0) to++;
    const above = plain[from - 1] ?? '';
    if (to > from && !opener.test(above))
      outdent(plain, from, to, outputIndent(plain.slice(from, to), above));
    from = to;
  }
  return plain;
}

/** Returns by how many characters the output in these indented lines is indented, or 0 if they have no output. */
function outputIndent(lines: readonly string[], above: string): number {
  const least = leastIndent(lines);
  const first = lines.find((line) => line.trim() !== '');
  // JSON below a single word with a colon is a value of YAML, unless it has a key that only PD prints.
  const mayHaveJson =
    !yamlKey.test(above) || lines.some((line) => /"(?:state_name|client_urls|max-replicas)":/.test(line));
  const start = lines.find(
    (line) =>
      (line === first || indentOf(line) === least) &&
      (tableStart.test(line.trimStart()) || (mayHaveJson && jsonStart.test(line.trimStart()))),
  );
  return start === undefined ? 0 : indentOf(start);
}

/** Counts the leading spaces and tabs. A blank line fits any indentation. */
function indentOf(line: string): number {
  const indent = line.search(/[^ \t]/);
  return indent < 0 ? Number.POSITIVE_INFINITY : indent;
}

function leastIndent(lines: readonly string[]): number {
  return lines.reduce((least, line) => least && Math.min(least, indentOf(line)), Number.POSITIVE_INFINITY);
}

function outdent(lines: string[], from: number, to: number, width: number): void {
  for (let index = from; width > 0 && index < to; index++) {
    const line = lines[index] ?? '';
    lines[index] = line.slice(Math.min(width, indentOf(line)));
  }
}
