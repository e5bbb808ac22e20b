import type { CodeAction, CodeActionParams, Diagnostic, Range } from 'vscode-languageserver';
import {
  checkEdits,
  type FileChange,
  type Finding,
  isSql,
  type Place,
  render,
  type Template,
} from '#core/base';
import { type ChosenFix, checkFixes, fixesOf, safeFixes, withFindingsOf } from '#core/check';
import { toRange, touches } from '../convert';
import type { OpenDocument } from '../documents/document';
import { whyNotEditable } from '../documents/editable';
import { toWorkspaceEdit } from '../documents/workspace-edit';
import { messages } from '../messages';
import { CodeActionKind } from '../protocol-values';
import { languageOf, type Session } from '../session';
import { planActions } from './plan-actions';
import { ruleAction } from './rule-action';

/** Applies every safe fix of the file: the kind that "fix all on save" asks for. */
export const fixAllKind = `${CodeActionKind.SourceFixAll}.regionwise`;

/** What an action without an edit carries, so that its fixes are found again. */
interface Reference {
  readonly uri: string;
  readonly revision: number;
  /** One fix of one finding. Without it and without `offeredAt`, all safe ones. */
  readonly chosen?: { readonly finding: number; readonly fix: number };
  /** Where a fix of a finding elsewhere was offered. Its title tells which one. */
  readonly offeredAt?: Range;
}

/** Edits up to this number travel with their action; more are made when the user has chosen it. */
const editsSentMost = 20;

/** `textDocument/codeAction`: the fixes of the findings under the cursor, all safe ones of the file, and what fills its plan. */
export async function codeActions(session: Session, params: CodeActionParams): Promise<CodeAction[]> {
  const document = session.documents.get(params.textDocument.uri);
  if (document === undefined) return [];
  const { only } = params.context;
  const wants = (kind: string) => only?.some((wanted) => isWithin(kind, wanted)) ?? true;
  const here = wants(CodeActionKind.QuickFix) ? atCursor(session, document, params) : [];
  // An editor that asks at each move of the cursor, for any kind, gets all fixes only beside one.
  const all = wants(fixAllKind) && (only !== undefined || here.length > 0) ? fixAll(session, document) : [];
  const plan = wants(CodeActionKind.Refactor) ? planActions(session, document, params) : [];
  return [...here, ...plan, ...all];
}

/** `codeAction/resolve`: the edit of an action that was sent without one. */
export function resolveCodeAction(session: Session, action: CodeAction): CodeAction {
  const reference = readReference(action.data);
  const document = reference && session.documents.get(reference.uri);
  if (document === undefined || document.revision !== reference?.revision) return action;
  const changes = changesOf(session, document, reference, action.title);
  const edit = changes && editOf(session, document, changes);
  return edit === undefined ? action : { ...action, edit };
}

/** Finds the changes of an action again. A closed file may have changed since, so the fix must still have its title. */
function changesOf(
  session: Session,
  document: OpenDocument,
  { chosen, offeredAt }: Reference,
  title: string,
) {
  if (chosen === undefined && offeredAt === undefined) return document.fixedAll();
  const { findings } = session.documents.read(document);
  const candidates =
    offeredAt === undefined
      ? fixesOf(findings.filter((_, index) => index === chosen?.finding)).filter(
          (_, index) => index === chosen?.fix,
        )
      : offeredFixes(session, document, offeredAt);
  const meant = candidates.find(({ fix }) => render(fix.title, languageOf(session, document.uri)) === title);
  return meant && checked(session, document, meant);
}

/** Returns the changes of a fix, or undefined if it has none or its check refuses them. */
function checked({ documents }: Session, document: OpenDocument, chosen: ChosenFix) {
  const changes = checkFixes([chosen], documents.read(document).analysis);
  return changes.ok && changes.result.length > 0 ? changes.result : undefined;
}

/** Returns the edit for the client, if it can make it. The user sees the document before it is saved, but perhaps not the other files. */
function editOf(session: Session, document: OpenDocument, changes: readonly FileChange[]) {
  const others = changes.map(({ path }) => path).filter((path) => path !== document.path);
  const refusal = whyNotEditable(session.documents.read(document).analysis, others);
  return refusal === undefined ? toWorkspaceEdit(session, changes) : undefined;
}

/**
 * Returns the quick fix for a fix that passes its check. A long edit is sent only when the user has chosen it. So is an edit
 * of a closed file, which has no version to guard it.
 */
function quickFix(
  session: Session,
  document: OpenDocument,
  chosen: ChosenFix,
  data: Reference,
): CodeAction[] {
  const changes = checked(session, document, chosen) ?? [];
  const edit = changes.length === 0 ? undefined : editOf(session, document, changes);
  if (edit === undefined) return [];
  const isLazy =
    session.client.resolvesCodeActionEdits &&
    changes.some(
      ({ path, before, edits }) =>
        edits.length > editsSentMost || (before !== '' && session.documents.at(path) === undefined),
    );
  const title = render(chosen.fix.title, languageOf(session, document.uri));
  return [{ title, kind: CodeActionKind.QuickFix, ...(isLazy ? { data } : { edit }) }];
}

function atCursor(session: Session, document: OpenDocument, params: CodeActionParams): CodeAction[] {
  const { findings, lines } = session.documents.read(document);
  const found = findings.flatMap((finding, index) => {
    const range = toRange(finding.at, lines);
    if (!touches(range, params.range)) return [];
    return [{ finding, index, range, diagnostics: shownAs(finding, range, params) }];
  });
  return withoutRepeats([
    ...found.flatMap(({ finding, index, diagnostics }) =>
      quickFixes(session, document, finding, index, diagnostics),
    ),
    ...fixesFromElsewhere(session, document, params),
    ...found.flatMap(({ finding, range, diagnostics }) =>
      suppressActions(session, document, finding, range, diagnostics),
    ),
    ...found.flatMap(({ finding, diagnostics }) => ruleAction(session, document, finding, diagnostics)),
  ]);
}

/** Returns the actions for fixes that are also offered at the cursor, of findings in the document or in a file beside it. */
function fixesFromElsewhere(
  session: Session,
  document: OpenDocument,
  { range }: CodeActionParams,
): CodeAction[] {
  const data: Reference = { uri: document.uri, revision: document.revision, offeredAt: range };
  return offeredFixes(session, document, range).flatMap((chosen) =>
    quickFix(session, document, chosen, data),
  );
}

function offeredFixes(session: Session, document: OpenDocument, range: Range): ChosenFix[] {
  const reading = session.documents.read(document);
  const isHere = (at: Place) => at.block.path === document.path && touches(toRange(at, reading.lines), range);
  const offered = (finding: Finding) => fixesOf([finding]).filter(({ fix }) => fix.alsoAt?.some(isHere));
  const paths = new Set(
    reading.analysis.unsorted.flatMap((one) => offered(one).map(() => one.at.block.path)),
  );
  if (paths.size === 0) return [];
  // A finding that is silenced in its own file offers nothing.
  return [...withFindingsOf(paths, reading.analysis).byFile.values()].flat().flatMap(offered);
}

/** Findings of one rule at one place offer the same actions. Each is listed once, for all their diagnostics. */
function withoutRepeats(actions: readonly CodeAction[]): CodeAction[] {
  const distinct = new Map<string, CodeAction>();
  for (const action of actions) {
    const key = JSON.stringify([action.title, action.edit, action.data]);
    const first = distinct.get(key) ?? action;
    const diagnostics = [...new Set([...(first.diagnostics ?? []), ...(action.diagnostics ?? [])])];
    distinct.set(key, { ...first, diagnostics });
  }
  return [...distinct.values()];
}

/** The client's own diagnostics that stand for a finding: it strikes them out when the fix is made. */
function shownAs(finding: Finding, range: Range, params: CodeActionParams): Diagnostic[] {
  return params.context.diagnostics.filter(
    (shown) => shown.code === finding.code && touches(shown.range, range),
  );
}

/** The quick fixes of one finding. The first that is safe is the preferred one. */
function quickFixes(
  session: Session,
  document: OpenDocument,
  finding: Finding,
  index: number,
  diagnostics: Diagnostic[],
): CodeAction[] {
  const preferred = finding.fixes.findIndex((fix) => fix.safe);
  return finding.fixes.flatMap((fix, position) => {
    const data = {
      uri: document.uri,
      revision: document.revision,
      chosen: { finding: index, fix: position },
    };
    return quickFix(session, document, { finding, fix }, data).map((action) => ({
      ...action,
      diagnostics,
      ...(position === preferred ? { isPreferred: true } : {}),
    }));
  });
}

/** The title counts what stands there now; what only comes to light by these fixes is fixed with them. */
function fixAll(session: Session, document: OpenDocument): CodeAction[] {
  const reading = session.documents.read(document);
  const count = safeFixes(reading.findings, reading.analysis).length;
  if (count === 0) return [];
  const language = languageOf(session, document.uri);
  const title = render({ template: messages.fixAll, args: { count } }, language);
  const data: Reference = { uri: document.uri, revision: document.revision };
  if (session.client.resolvesCodeActionEdits) return [{ title, kind: fixAllKind, data }];
  const edit = editOf(session, document, document.fixedAll());
  return edit === undefined ? [] : [{ title, kind: fixAllKind, edit }];
}

/** `source.fixAll.regionwise` is within `source.fixAll` and `source`. */
function isWithin(kind: string, only: string): boolean {
  return only === '' || kind === only || kind.startsWith(`${only}.`);
}

/** Our own data, back from the client: what was sent as a reference is one. */
function readReference(data: unknown): Reference | undefined {
  const isOurs = typeof data === 'object' && data !== null && 'uri' in data && 'revision' in data;
  return isOurs ? (data as Reference) : undefined;
}

/**
 * The actions that silence a finding by a comment: on the line before it, or at the top for the whole file. What the
 * grammar of the text itself says cannot be silenced, nor can anything in JSON, which has no comments.
 */
function suppressActions(
  session: Session,
  document: OpenDocument,
  { code }: Finding,
  range: Range,
  diagnostics: Diagnostic[],
): CodeAction[] {
  if (code.startsWith('yaml/') || /\.jsonc?$/i.test(document.path)) return [];
  const indent = /^ */.exec(document.lineText(range.start.line))?.[0] ?? '';
  const sign = isSql(document.path) ? '--' : '#';
  const action = (template: Template, line: number, comment: string): CodeAction[] => {
    const { analysis, lines } = session.documents.read(document);
    const from = lines.offset({ line, character: 0 });
    const at = { block: { path: document.path, text: document.getText(), start: 0 }, from, to: from };
    const checked = checkEdits(
      [{ at, newText: comment + document.lineEnd }],
      analysis.files.map(({ parsed }) => parsed),
    );
    const edit = checked.ok ? toWorkspaceEdit(session, checked.result) : undefined;
    const title = render({ template, args: { code } }, languageOf(session, document.uri));
    return edit === undefined ? [] : [{ title, kind: CodeActionKind.QuickFix, diagnostics, edit }];
  };
  return [
    ...action(messages.suppress, range.start.line, `${indent}${sign} regionwise-disable-next-line ${code}`),
    ...action(messages.suppressFile, 0, `${sign} regionwise-disable-file ${code}`),
  ];
}
