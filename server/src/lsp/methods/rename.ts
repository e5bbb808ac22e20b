import type {
  Position,
  PrepareRenameParams,
  Range,
  RenameParams,
  WorkspaceEdit,
} from 'vscode-languageserver';
import { type Message, message, render } from '#core/base';
import { nameWithin, type Renaming, renamingOf, withOwnPlan } from '#core/workspace';
import { rangeIn } from '../convert';
import type { OpenDocument } from '../documents/document';
import { whyNotEditable } from '../documents/editable';
import { toWorkspaceEdit } from '../documents/workspace-edit';
import { messages } from '../messages';
import { LSPErrorCodes, ResponseError } from '../protocol-values';
import { languageOf, type Session } from '../session';
import { folderScope, maxScopeFiles, type NameScope } from './name-scope';
import { type NameUses, nameUses } from './name-uses';

type RenameError = ResponseError<void>;

/** Answers `textDocument/prepareRename` with the name under the cursor, or with the reason why it cannot be renamed. */
export async function prepareRename(
  session: Session,
  { textDocument, position }: PrepareRenameParams,
): Promise<{ range: Range; placeholder: string } | RenameError | null> {
  const document = session.documents.get(textDocument.uri);
  const target = document && (await findRenameTarget(session, document, position));
  if (document === undefined || target === undefined) return null;
  if ('problem' in target) return refuse(session, document, target.problem);
  const { scope, uses } = target;
  const namePlace = nameWithin(uses.atCursor);
  const range = namePlace && rangeIn(document.path, namePlace, scope.analysis);
  return range ? { range, placeholder: uses.atCursor.name } : null;
}

/** Answers `textDocument/rename`. Renames all uses or none, and refuses an invalid new name with the reason. */
export async function rename(
  session: Session,
  { textDocument, position, newName }: RenameParams,
): Promise<WorkspaceEdit | RenameError | null> {
  const document = session.documents.get(textDocument.uri);
  const target = document && (await findRenameTarget(session, document, position));
  if (document === undefined || target === undefined) return null;
  if ('problem' in target) return refuse(session, document, target.problem);
  const {
    scope,
    renaming,
    uses: { cluster },
  } = target;
  const checked = renaming.to(newName);
  if (!checked.ok) return refuse(session, document, checked.problem);
  return (
    toWorkspaceEdit(
      session,
      withOwnPlan({ cluster, plan: scope.analysis.plans.get(cluster) }, checked.result),
      scope.uriOf,
    ) ?? null
  );
}

interface RenameTarget {
  readonly scope: NameScope;
  readonly uses: NameUses;
  readonly renaming: Renaming;
}

/**
 * Returns the uses of the name at a position, or the reason why they cannot all be renamed. Undefined if there is no
 * name.
 */
async function findRenameTarget(
  session: Session,
  document: OpenDocument,
  position: Position,
): Promise<RenameTarget | { readonly problem: Message } | undefined> {
  const scope = await folderScope(session, document);
  const uses = nameUses(scope, document, position);
  if (uses === undefined) return undefined;
  const renaming = renamingOf(uses.atCursor, uses.cluster, scope.analysis);
  const otherPaths = (renaming.ok ? renaming.result.uses : uses.all)
    .map(({ at }) => at.block.path)
    .filter((path) => path !== document.path);
  const refusal = whyNotEditable(scope.analysis, otherPaths);
  if (refusal !== undefined) return { problem: refusal };
  if (!renaming.ok) return renaming;
  if (scope.skippedFileCount > 0)
    return { problem: message(messages.folderTooLarge, { most: maxScopeFiles }) };
  return { scope, uses, renaming: renaming.result };
}

function refuse(session: Session, document: OpenDocument, why: Message): RenameError {
  return new ResponseError<void>(LSPErrorCodes.RequestFailed, render(why, languageOf(session, document.uri)));
}
