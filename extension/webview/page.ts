/** This module prepares a page for a webview by adding its nonce, its security policy and the bridge script. */

export interface PageSetting {
  readonly nonce: string;
  /** The webview's Content Security Policy source for the extension's own files. */
  readonly cspSource: string;
  /** The code of `bridge.ts`. It is inlined, because clicks would be lost while an external script loads. */
  readonly bridge: string;
  /** The URI of the report's document. */
  readonly documentUri: string;
}

/** Returns a page from the server with its nonce, security policy and bridge script. */
export function webviewPage(html: string, setting: PageSetting): string {
  const { nonce, documentUri } = setting;
  const bridge = `<script nonce="${nonce}" data-uri="${escapeHtml(documentUri)}">${setting.bridge}</script>`;
  const filled = html.replaceAll('{{nonce}}', nonce);
  return insertBefore(insertAfter(filled, /<head[^>]*>/i, policy(setting)), /<\/body>/i, bridge);
}

/** Returns a page with a single sentence, to show if there is no report. */
export function messagePage(message: string): string {
  return `<!DOCTYPE html><html><head></head><body><p>${escapeHtml(message)}</p></body></html>`;
}

function policy({ nonce, cspSource }: PageSetting): string {
  const directives = [
    "default-src 'none'",
    `script-src 'nonce-${nonce}'`,
    `style-src 'nonce-${nonce}' ${cspSource}`,
    `img-src ${cspSource} data:`,
    `font-src ${cspSource}`,
  ];
  return `<meta http-equiv="Content-Security-Policy" content="${escapeHtml(directives.join('; '))}">`;
}

function insertAfter(html: string, mark: RegExp, text: string): string {
  const found = mark.exec(html);
  if (found === null) return text + html;
  const at = found.index + found[0].length;
  return html.slice(0, at) + text + html.slice(at);
}

function insertBefore(html: string, mark: RegExp, text: string): string {
  const at = html.search(mark);
  return at < 0 ? html + text : html.slice(0, at) + text + html.slice(at);
}

function escapeHtml(text: string): string {
  return text.replaceAll('&', '&amp;').replaceAll('"', '&quot;').replaceAll('<', '&lt;');
}
