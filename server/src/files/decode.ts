import { legacyHookDecode } from '@exodus/bytes/encoding-browser.js';

/**
 * Decodes UTF-8, or UTF-16 after a byte order mark (which PowerShell's `>` writes), and removes the mark. A byte that
 * is not valid becomes U+FFFD, which `base/text/bad-bytes.ts` of the core reports.
 */
export const decode = (bytes: Uint8Array): string => legacyHookDecode(bytes);
