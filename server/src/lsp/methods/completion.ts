import type { CompletionItem, CompletionList, CompletionParams } from 'vscode-languageserver';
import type { Language } from '#core/base';
import {
  type Completion,
  commentCompletions,
  contextAt,
  looksLikeNewTopology,
  topologyCompletions,
  wholeTopologies,
} from '#core/editor';
import type { OpenDocument } from '../documents/document';
import { ownFileOf } from '../documents/own-file';
import { languageOf, type Session } from '../session';
import { subjectsOf } from '../work/subjects';
import { toCompletionItem } from './completion-item';
import { completionRange } from './completion-range';
import { type CompletionData, dataOf } from './completion-resolve';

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
  const found = firstOf(all, document.getText());
  const { completion: client } = session.client;
  const shared = client.sharesRange ? completionRange(document, found, client) : undefined;
  const items: CompletionItem[] = found.map((completion, index) =>
    toCompletionItem(document, completion, { index, client, language, range: shared }),
  );
  const data = client.sharesData ? sharedData(found, language) : undefined;
  const itemDefaults = {
    ...(shared === undefined ? {} : { editRange: shared }),
    ...(data === undefined ? {} : { data }),
  };
  return {
    isIncomplete: found.length < all.length,
    ...(shared === undefined && data === undefined ? {} : { itemDefaults }),
    items,
  };
}

/** The maximum number of values in a list, such as the machines of a large cluster. Further typing narrows the list. */
const valuesMost = 300;

/** Limits a long list of values to the first ones that match the typed text. A list with keys is never shortened. */
function firstOf(all: Completion[], text: string): Completion[] {
  if (all.length <= valuesMost || !all.every(({ kind }) => kind === 'value')) return all;
  return all.filter(({ label, from, to }) => holdsInOrder(label, text.slice(from, to))).slice(0, valuesMost);
}

/** Returns true if `word` is a subsequence of `label`, ignoring case. Editors filter in the same way. */
function holdsInOrder(label: string, word: string): boolean {
  const [lower, wanted] = [label.toLowerCase(), word.toLowerCase()];
  let at = 0;
  for (const character of wanted) {
    at = lower.indexOf(character, at) + 1;
    if (at === 0) return false;
  }
  return true;
}

function completionsAt(
  session: Session,
  document: OpenDocument,
  offset: number,
  language: Language,
): Completion[] {
  const { analysis } = session.documents.read(document);
  const text = document.getText();
  const own = ownFileOf(document);
  if (own !== undefined) return own.completions(text, offset, subjectsOf(analysis, document.path), language);
  const whole = document.kind === 'none' ? wholeTopologies(document.path, text, offset, language) : [];
  if (document.kind === 'none' && !looksLikeNewTopology(document.path, text)) return whole;
  const comments = commentCompletions(analysis, document.path, offset, language);
  if (comments.length > 0) return comments;
  const context = contextAt(analysis, document.path, text, offset, language);
  return context === undefined ? whole : [...whole, ...topologyCompletions(context)];
}

/** Returns the default data of a list. All keys in one list have the same component and the same parent key. */
function sharedData(found: readonly Completion[], language: Language): CompletionData | undefined {
  const first = found.find(({ config }) => config !== undefined);
  return first === undefined ? undefined : dataOf(first, language);
}
