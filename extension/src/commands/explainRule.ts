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
import type { Session } from '../client';
import { ruleCode, rulePagePath, rulePageScheme } from '../rule-links';

/** Registers the provider that fetches the rule pages from the server as virtual documents. */
export function registerRulePages(session: Session): Disposable {
  return workspace.registerTextDocumentContentProvider(rulePageScheme, {
    async provideTextDocumentContent(uri) {
      const params: ExplainParams = { code: ruleCode(uri.path) };
      const answer = await session.request<ExplainAnswer | null>(explainRequest, params);
      return answer?.markdown ?? l10n.t('There is no rule {0}.', params.code);
    },
  });
}

/** Shows the page of a rule. Without a code, the user picks one. */
export async function explainRule(argument: unknown): Promise<void> {
  const code = typeof argument === 'string' && argument !== '' ? argument : await pickCode();
  if (code === undefined) return;
  const page = Uri.from({ scheme: rulePageScheme, path: rulePagePath(code) });
  await editorCommands.executeCommand('markdown.showPreviewToSide', page);
}

/**
 * Asks for a code from the active document, nearest to the cursor first. Without findings there, offers those of all
 * files.
 */
async function pickCode(): Promise<string | undefined> {
  const editor = window.activeTextEditor;
  const isOurs = ({ source }: Diagnostic) => source === 'regionwise';
  const line = editor?.selection.active.line ?? 0;
  const here = (editor === undefined ? [] : languages.getDiagnostics(editor.document.uri))
    .filter(isOurs)
    .sort((a, b) => distance(a, line) - distance(b, line));
  const found = here.length > 0 ? here : languages.getDiagnostics().flatMap(([, all]) => all.filter(isOurs));
  const first = new Map(found.map((diagnostic) => [codeOf(diagnostic), diagnostic] as const).reverse());
  const items = [...first].reverse().map(([label, { message }]) => ({ label, detail: message }));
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

function distance({ range }: Diagnostic, line: number): number {
  return range.start.line <= line && line <= range.end.line ? 0 : Math.abs(range.start.line - line);
}

function codeOf({ code }: Diagnostic): string {
  return String(typeof code === 'object' ? code.value : (code ?? ''));
}
