import type { Webview } from 'vscode';
import { webviewPage } from './page';

/** Set by esbuild.mjs. */
declare const REGIONWISE_BRIDGE: string;

/** Shows a page of the server. It keeps `documentUri` in its state, by which it is found after a restart. */
export function showPage(webview: Webview, html: string, documentUri: string): void {
  const nonce = globalThis.crypto.randomUUID();
  webview.html = webviewPage(html, {
    nonce,
    cspSource: webview.cspSource,
    bridge: REGIONWISE_BRIDGE,
    documentUri,
  });
}
