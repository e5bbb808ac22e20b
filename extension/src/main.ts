import type { ExtensionContext } from 'vscode';
import { activateRegionwise } from './activate';

/** Activates the extension on the desktop or in a browser, and loads only the language client for that host. */
export function activate(context: ExtensionContext): void {
  const inNode = typeof process === 'object' && process.versions?.node !== undefined;
  activateRegionwise(context, async (...args) => {
    const { createClient } = await (inNode ? import('./client-node') : import('./client-browser'));
    return createClient(...args);
  });
}
