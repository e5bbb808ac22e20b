/** Names what is wrong with pasted text that no reader took: it is an error, output without its beginning, or a table in an unknown layout. */

import { type Message, message, tr } from '../../../base/messages/message';
import type { TerminalLine } from './lines';

const messages = {
  unreachable: tr(
    'Line {line} is an error and not output: the command did not reach its server ({reason}). Check that the server runs, and its address and TLS options. For pd-ctl, try another PD member with `-u`.',
  ),
  failed: tr('Line {line} is an error and not output. Run the command again when its cause is fixed.'),
  headless: tr(
    'The beginning of the output around line {line} is missing, or other text stands before its lines. Copy it again from its first line, or redirect the command to a file.',
  ),
  layout: tr(
    'The table of stores in line {line} has a layout that Regionwise does not read. Export it as CSV with a header, or save the output of `mysql -Be "SELECT * FROM information_schema.tikv_store_status"`.',
  ),
};

/** Matches how pd-ctl, TiUP, curl, mysql, kubectl and shells begin an error. */
const errorLine =
  /^\s*(?:» *)?(?:Failed to (?:get|show) |Error: .{0,200}(?:tiup|[cC]luster|dial tcp)|Get "?http|dial tcp |curl: \(\d+\)|ERROR \d{4} \(|Error from server|The connection to the server|Unable to connect to the server|-?\w*sh: .{0,80}not found)/;
const networkFault =
  /connection refused|connection reset|i\/o timeout|deadline exceeded|no route to host|no such host|bad certificate|x509/i;
/** Matches a line from within pd-ctl's stores, members or settings. */
const innerJson =
  /^[^"#]{0,60}"(?:state_name|leader_weight|last_heartbeat_ts|client_urls|max-store-down-time|strictly-match-label)": /;
/** Matches a row of TIKV_STORE_STATUS, of `tiup cluster display`, of a list of Pods or of MySQL's status. */
const innerRow =
  /^[\s|]*(?:\d+[\s|,;]+[^\s|,;]+:\d+[\s|,;].*\b(?:Up|Down|Offline|Disconnected)\b|LEADER_WEIGHT(?::| +\|) \d|\S+:\d+ +(?:pd|tikv|tidb) |\S+-(?:pd|tikv|tidb)-\d+ +\d\/\d |Questions(?:\t| +\| )\d)/;
/** Matches a column of TIKV_STORE_STATUS that no other table has, outside of a query. */
const storeColumn = /^(?!.*select\s).*\bstore_state_name\b/i;
const storeAddress = /[\w\]]:\d{4,5}\b/;
const storeState = /\b(?:Up|Down|Offline|Disconnected)\b/;
/** Matches a line after which YAML or a program embeds text. */
const embedding = /^apiVersion:|(?:[:-] [|>][-+\d]*|[=(] ?(?:[{[]|`\{?|"""\{?))\s*$/;

/** The most lines from the name of a column to the end of the first row. HTML has each cell on its own line. */
const linesOfFirstRow = 50;

function hasStore(lines: readonly TerminalLine[]): boolean {
  return [storeAddress, storeState].every((pattern) => lines.some(({ text }) => pattern.test(text)));
}

/**
 * Returns the first fault in `unreadLines`, which belong to no output that was read. If there `isOtherOutput`, an error
 * counts only if a server was not reached, because sessions often have mistyped commands.
 */
export function faultIn(unreadLines: readonly TerminalLine[], isOtherOutput: boolean): Message | undefined {
  for (const [index, { text: whole, number: line }] of unreadLines.entries()) {
    const text = whole.slice(0, 500);
    if (embedding.test(text)) return undefined;
    if (storeColumn.test(text) && hasStore(unreadLines.slice(index, index + linesOfFirstRow)))
      return message(messages.layout, { line });
    if (innerJson.test(text) || (!isOtherOutput && innerRow.test(text)))
      return message(messages.headless, { line });
    if (!errorLine.test(text)) continue;
    // The rest of the line is not quoted, because its URL may have a password.
    const reason = networkFault.exec(text)?.[0];
    if (reason !== undefined) return message(messages.unreachable, { line, reason });
    if (!isOtherOutput) return message(messages.failed, { line });
  }
  return undefined;
}
