/** Names what is wrong with pasted text that no reader took: it is an error, or output without its beginning. */

import { type Message, message, tr } from '../../../base/messages/message';
import type { Line } from './lines';

const messages = {
  unreachable: tr(
    'Line {line} is an error and not output: the command did not reach its server ({reason}). Check that the server runs, and its address and TLS options. For pd-ctl, try another PD member with `-u`.',
  ),
  failed: tr('Line {line} is an error and not output. Run the command again when its cause is fixed.'),
  headless: tr(
    'The beginning of the output around line {line} is missing, or other text stands before its lines. Copy it again from its first line, or redirect the command to a file.',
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
/** Matches a row of TIKV_STORE_STATUS, of `tiup cluster display` or of a list of Pods. */
const innerRow =
  /^[\s|]*(?:\d+[\s|,;]+[^\s|,;]+:\d+[\s|,;].*\b(?:Up|Down|Offline|Disconnected)\b|LEADER_WEIGHT: \d|\S+:\d+ +(?:pd|tikv|tidb) |\S+-(?:pd|tikv|tidb)-\d+ +\d\/\d )/;
/** Matches a line after which YAML or a program embeds text. */
const embedding = /^apiVersion:|(?:[:-] [|>][-+\d]*|[=(] ?(?:[{[]|`\{?|"""\{?))\s*$/;

/**
 * Returns the first fault in `unreadLines`, which belong to no output that was read. If there `isOtherOutput`, an error
 * counts only if a server was not reached, because sessions often have mistyped commands.
 */
export function faultIn(unreadLines: readonly Line[], isOtherOutput: boolean): Message | undefined {
  for (const { text: whole, number: line } of unreadLines) {
    const text = whole.slice(0, 500);
    if (embedding.test(text)) return undefined;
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
