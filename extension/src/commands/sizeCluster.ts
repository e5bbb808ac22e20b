import type { Uri } from 'vscode';
import { Actions } from '../../webview/acts/actions';
import { editorHost } from '../../webview/acts/editor-host';
import type { ChangePanels } from '../../webview/change-panels';
import type { Session } from '../client';

/** The answers that are not written yet, by topology. After Escape, the next start has them again. */
const unwritten = new Map<string, Map<string, string>>();

/** *Size this cluster…*: asks for what the files do not say, or for `key` alone, and writes it into the plan. */
export async function sizeCluster(
  session: Session,
  changes: ChangePanels,
  topology: Uri,
  key?: unknown,
): Promise<void> {
  const uri = topology.toString();
  const drafts = unwritten.get(uri) ?? new Map<string, string>();
  unwritten.set(uri, drafts);
  const action = { kind: 'ask', ...(typeof key === 'string' && { keys: [key] }) } as const;
  if (await new Actions(editorHost(session, changes, drafts)).run(uri, { type: 'act', action }))
    unwritten.delete(uri);
}
