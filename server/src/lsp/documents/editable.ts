import { type Message, message, type Template } from '#core/base';
import type { Analysis } from '#core/check';

const notUtf8: Template = {
  en: '{path} was not changed, because it is not in UTF-8 and the editor could damage it. Save it as UTF-8 first.',
  'zh-cn': '{path} 不是 UTF-8 编码，编辑器保存时可能损坏内容，因此未做修改。请先另存为 UTF-8。',
};

/**
 * Says why an edit must not be sent for one of these files. The editor opens and saves a closed file by itself. It
 * recognises UTF-8 and a byte order mark, and replaces the bytes of other encodings, such as GBK, with U+FFFD.
 */
export function whyNotEditable({ files }: Analysis, paths: readonly string[]): Message | undefined {
  for (const { path, parsed, encoding, unreadable } of files) {
    if (!paths.includes(path)) continue;
    if (unreadable !== undefined) return unreadable;
    if (encoding !== undefined || parsed.text.includes('\ufffd') || parsed.text.includes('\0'))
      return message(notUtf8, { path });
  }
  return undefined;
}
