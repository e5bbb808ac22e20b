/** Implements the command *Explain Rule*, which shows the documentation page of a rule in a Markdown preview. */

import {
  type Diagnostic,
  type Disposable,
  commands as editorCommands,
  l10n,
  languages,
  Uri,
  window,
  workspace,
} from 'vscode';
import {
  type ExplainAnswer,
  type ExplainParams,
  explainRequest,
} from '../../../server/src/protocol/requests';
import type { ServerConnection } from '../client';
import { ruleChoices, ruleCode, rulePagePath, rulePageScheme } from '../rule-links';

/** Registers the provider that fetches the rule pages from the server as virtual documents. */
export function registerRulePages(session: ServerConnection): Disposable {
  return workspace.registerTextDocumentContentProvider(rulePageScheme, {
    async provideTextDocumentContent(uri) {
      const params: ExplainParams = { code: ruleCode(uri.path) };
      const answer = await session.request<ExplainAnswer | null>(explainRequest, params);
      return answer?.markdown ?? l10n.t('There is no rule {0}.', params.code);
    },
  });
}

/** Shows the page of the rule whose code is `argument`. Without a code, the user picks a rule. */
export async function explainRule(argument: unknown): Promise<void> {
  const code = typeof argument === 'string' && argument !== '' ? argument : await pickCode();
  if (code === undefined) return;
  const page = Uri.from({ scheme: rulePageScheme, path: rulePagePath(code) });
  await editorCommands.executeCommand('markdown.showPreviewToSide', page);
}

/**
 * Asks the user to pick a rule code from the findings of the active document, nearest to the cursor first. If that
 * document has no findings, offers the findings of all files.
 */
async function pickCode(): Promise<string | undefined> {
  const editor = window.activeTextEditor;
  const isFromRegionwise = ({ source }: Diagnostic) => source === 'regionwise';
  const line = editor?.selection.active.line ?? 0;
  const activeDiagnostics = (editor === undefined ? [] : languages.getDiagnostics(editor.document.uri))
    .filter(isFromRegionwise)
    .sort((a, b) => lineDistance(a, line) - lineDistance(b, line));
  const diagnostics =
    activeDiagnostics.length > 0
      ? activeDiagnostics
      : languages.getDiagnostics().flatMap(([, fileDiagnostics]) => fileDiagnostics.filter(isFromRegionwise));
  const items = ruleChoices(diagnostics.map((diagnostic) => [codeOf(diagnostic), diagnostic.message]));
  if (items.length === 0)
    return window.showInputBox({
      prompt: l10n.t('The open files have no findings. Type the code of a rule.'),
      value: 'labels/value-slip',
      validateInput: (typed) =>
        /^[\w-]+\/[\w-]+$/.test(typed) ? undefined : l10n.t('A code looks like labels/value-slip.'),
    });
  const picked = await window.showQuickPick(items, { placeHolder: l10n.t('Which rule?') });
  return picked?.label;
}

function lineDistance({ range }: Diagnostic, line: number): number {
  return range.start.line <= line && line <= range.end.line ? 0 : Math.abs(range.start.line - line);
}

function codeOf({ code }: Diagnostic): string {
  return String(typeof code === 'object' ? code.value : (code ?? ''));
}
