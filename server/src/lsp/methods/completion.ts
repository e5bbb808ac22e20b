import type { CompletionItem, CompletionList, CompletionParams } from 'vscode-languageserver';
import type { Language } from '#core/base';
import {
  type Completion,
  commentCompletions,
  contextAt,
  looksLikeNewTopology,
  narrowed,
  starterTopologyCompletions,
  topologyCompletions,
} from '#core/editor';
import type { OpenDocument } from '../documents/document';
import { planOrScenarioSupport } from '../documents/own-file';
import { languageOf, type Session } from '../session';
import { toCompletionItem } from './completion-item';
import { sharedEditRange } from './completion-range';
import { type CompletionData, completionDataOf } from './completion-resolve';

/** The characters that trigger completion. For example, a colon triggers values, and a dash triggers an item's fields. */
export const completionTriggers = [' ', ':', '-', '{', '[', '"', '.'];

/** Answers `textDocument/completion`. The items keep the order in which the core returns them. */
export function completions(
  session: Session,
  { textDocument, position }: CompletionParams,
): CompletionList | null {
  const document = session.documents.get(textDocument.uri);
  if (document === undefined) return null;
  const offset = document.offsetAt(position);
  const language = languageOf(session, document.uri);
  const all = completionsAt(session, document, offset, language);
  const { completions: offered, isIncomplete } = narrowed(all, document.getText());
  const { completion: client } = session.client;
  const sharedRange = client.sharesRange ? sharedEditRange(document, offered, client) : undefined;
  const items: CompletionItem[] = offered.map((completion, index) =>
    toCompletionItem(document, completion, { index, client, language, range: sharedRange }),
  );
  const data = client.sharesData ? sharedData(offered, language) : undefined;
  const itemDefaults = {
    ...(sharedRange === undefined ? {} : { editRange: sharedRange }),
    ...(data === undefined ? {} : { data }),
  };
  return {
    isIncomplete,
    ...(sharedRange === undefined && data === undefined ? {} : { itemDefaults }),
    items,
  };
}

/**
 * Returns the completions for a plan, a scenario or a topology. A nearly empty file is also offered whole example
 * topologies.
 */
function completionsAt(
  session: Session,
  document: OpenDocument,
  offset: number,
  language: Language,
): Completion[] {
  const { analysis } = session.documents.read(document);
  const text = document.getText();
  const formatSupport = planOrScenarioSupport(document);
  if (formatSupport !== undefined)
    return formatSupport.completions(text, offset, analysis, document.path, language);
  const exampleTopologies =
    document.kind === 'none' ? starterTopologyCompletions(document.path, text, offset, language) : [];
  if (document.kind === 'none' && !looksLikeNewTopology(document.path, text)) return exampleTopologies;
  const comments = commentCompletions(analysis, document.path, offset, language);
  if (comments.length > 0 || document.kind === 'kustomization') return comments;
  const context = contextAt(analysis, document.path, text, offset, language);
  return context === undefined ? exampleTopologies : [...exampleTopologies, ...topologyCompletions(context)];
}

/**
 * Returns the default `data` of a list's items, which the client sends back to resolve an item. It comes from the first
 * configuration key: all such keys in one list have the same component and the same parent key.
 */
function sharedData(offered: readonly Completion[], language: Language): CompletionData | undefined {
  const first = offered.find(({ config }) => config !== undefined);
  return first === undefined ? undefined : completionDataOf(first, language);
}
