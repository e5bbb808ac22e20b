import type { Webview } from 'vscode';
import { webviewPage } from './page';

/** The bundle of `bridge.ts`. esbuild.mjs defines this constant. */
declare const REGIONWISE_BRIDGE: string;

/**
 * Shows a page from the server. The page saves `documentUri` in its state, so that its document is still known after a
 * restart.
 */
export function showPage(webview: Webview, html: string, documentUri: string): void {
  const nonce = globalThis.crypto.randomUUID();
  webview.html = webviewPage(html, {
    nonce,
    cspSource: webview.cspSource,
    bridge: REGIONWISE_BRIDGE,
    documentUri,
  });
}
