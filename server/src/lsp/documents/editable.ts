import { type Message, message, tr } from '#core/base';
import type { Analysis } from '#core/check';

const notUtf8 = tr(
  '{path} was not changed, because it is not in UTF-8 and the editor could damage it. Save it as UTF-8 first.',
);

/**
 * Returns the reason why one of these files must not be edited, or undefined. To edit a closed file, the editor opens
 * and saves it. That damages a file in an encoding such as GBK: the editor recognises only UTF-8 and byte order marks,
 * and replaces undecodable bytes with U+FFFD.
 */
export function whyNotEditable({ files }: Analysis, paths: readonly string[]): Message | undefined {
  for (const { path, parsed, unreadable } of files) {
    if (!paths.includes(path)) continue;
    if (unreadable !== undefined) return unreadable;
    // U+FFFD and NUL are signs of a wrong decoding.
    if (parsed.text.includes('\ufffd') || parsed.text.includes('\0')) return message(notUtf8, { path });
  }
  return undefined;
}
