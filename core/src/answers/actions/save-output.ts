/**
 * Builds the shell commands that save a program's output. They write a temporary file, and replace the real one only
 * after the program has succeeded and its output has passed a check. So a run during an outage keeps the last good
 * state. No reader takes a temporary file, because its name ends in `.tmp`.
 */

import { type Language, message, render, tr } from '../../base/messages/message';
import { earlierListsFolder } from '../../input/import/history/history';
import { shellWord } from './shell';

const messages = {
  old: tr('{file} is old'),
  missing: tr('{file} was not saved'),
};

/** Returns the lines of a check that accepts JSON, and also a reply that matches `pattern`. */
function jsonOr(pattern: string): string[] {
  return [`head -c 999 "$1" | grep -Eq ${shellWord(pattern)} || is_json "$1"`];
}

/** The shell functions that fail unless the file `$1` is whole. pd-ctl needs them most: it exits with 0 on errors. */
const checks = {
  // Each record lies between two quotes, so brackets count only outside strings, and a line of 500 MB needs no memory.
  // Old versions of TiUP print a banner first. An error such as `[500] …` begins like a list.
  is_json: [
    String.raw`awk -v RS='"' 'NR == 1 { sub(/^Starting component [^\n]*/, ""); if (!/^[ \r\n]*([{]|\[[ \r\n]*([]{]|$))/) exit }`,
    String.raw`  quoted { ok = 0; quoted = match($0, /\\+$/) && RLENGTH % 2; next }`,
    String.raw`  { quoted = 1; ok = /[]}][ \r\n]*$/; depth += gsub(/[[{]/, "") - gsub(/[]}]/, "") }`,
    `  END { exit !ok || depth }' "$1"`,
  ],
  // The header has two more words than a row, because of NOMINATED NODE and READINESS GATES.
  is_table: [
    `[ -z "$(tail -c 1 "$1")" ] && awk 'NR == 1 { words = NF; bad = !/^NAME/; next }`,
    `  NF && (NF < words - 2 || $1 ~ /[A-Z:]/) { bad = 1 } END { exit bad || NR < 2 }' "$1"`,
  ],
  // These replies describe PD's state: there is no scheduler, this one does not run, or a feature is off.
  is_json_or_null: jsonOr('^null'),
  is_json_or_404: jsonOr('^.404'),
  is_json_or_off: jsonOr('feature is disabled|PD:diagnostic:'),
};

export type OutputCheck = keyof typeof checks;

/** A command whose output is to be saved. */
export interface SavedOutput {
  readonly path: string;
  /** One program with its arguments. */
  readonly command: string;
  readonly check: OutputCheck;
}

/** Returns a shell word that prints `template` with the value of the variable `file`. */
function sentenceWord(template: (typeof messages)[keyof typeof messages], language: Language): string {
  return `"${render(message(template, { file: '$file' }), language)}"`;
}

/**
 * The shell function that copies the old list of stores `$1` into `history`, by way of the temporary file `$2`. The copy
 * is named after its last heartbeat, and replaces no file. If this fails, `save` leaves the old list where it is.
 */
export const keepFunction = [
  'keep() {',
  '  case $1 in */store.json) [ -s "$1" ] || return 0;; *) return 0;; esac',
  String.raw`  day=$(tr ',' '\n' <"$1" | sed -n 's/.*"last_heartbeat_ts": *"\([0-9-]*\)T.*/\1/p' | sort | tail -n 1)`,
  `  stem=$(dirname "$1")/${earlierListsFolder}/store-\${day:-undated}; old=$stem.json; count=1`,
  '  while [ -e "$old" ]; do count=$((count + 1)); old=$stem-$count.json; done',
  '  mkdir -p "$(dirname "$old")" && cp -p "$1" "$2" && mv "$2" "$old"',
  '}',
];

/** Returns the definition of the shell function `save`, which needs `keep`. It runs in a subshell, so its traps are its own. */
export function saveFunction(language: Language): string[] {
  return [
    'save() (',
    '  file=$1 check=$2 new=$(dirname "$1")/.regionwise-$$.tmp; shift 2',
    `  trap 'rm -f "$new" "$new.tmp"' EXIT; trap 'exit 1' HUP INT PIPE TERM`,
    // pd-ctl reads piped input as more arguments, and would consume the rest of a piped script.
    '  "$@" </dev/null >"$new" && "$check" "$new" && keep "$file" "$new.tmp" && mv -f "$new" "$file" && exit',
    `  head -c 300 "$new" | awk 'NR == 1' >&2`,
    `  if [ -e "$file" ]; then echo ${sentenceWord(messages.old, language)}; else echo ${sentenceWord(messages.missing, language)}; fi >&2`,
    '  exit 1',
    ')',
  ];
}

/** Returns the definitions of the shell functions that these checks need, one list of lines for each. */
export function checkFunctions(used: readonly OutputCheck[]): string[][] {
  return Object.entries(checks)
    .filter(([name]) => used.some((check) => check.startsWith(name)))
    .map(([name, lines]) => [`${name}() {`, ...lines.map((line) => `  ${line}`), '}']);
}

/** Returns a call of the shell function `save`. It fails if the file was not replaced. */
export function saveCall({ path, command, check }: SavedOutput): string {
  return `save ${shellWord(path)} ${check} ${command}`;
}

/** Returns one line that defines the shell functions, and then runs `command`. */
export function withFunctions(definitions: readonly (readonly string[])[], command: string): string {
  const onOneLine = ([head, ...body]: readonly string[]) =>
    `${head} ${body.map((line) => line.trim()).join('; ')}`;
  return `{ ${[...definitions.map(onOneLine), command].join('; ')}; }`;
}

/**
 * Returns a command that needs no shell function, for the first screen of an answer. It replaces `file` if all
 * `commands` succeed and a line matches `pattern`. That is enough only for programs whose exit code can be trusted. The
 * pattern is needed because kubectl also succeeds if it finds nothing.
 */
export function saveInOneCommand(file: string, commands: readonly string[], pattern: string): string {
  const temporary = file.replace(/\.\w+$/, '.tmp');
  const writes = commands.map((command, index) => `${command} ${index === 0 ? '>' : '>>'} ${temporary}`);
  return `${writes.join(' &&\n  ')} && grep -q ${shellWord(pattern)} ${temporary} && mv -f ${temporary} ${file}`;
}
