import type { CompletionItem } from 'vscode-languageserver';
import type { Language } from '#core/base';
import { type Completion, configParagraphs } from '#core/editor';
import { type ConfigComponent, configHelp } from '#core/input';
import { markupOf } from '../hover/markdown';
import type { Session } from '../session';

/**
 * The data from which `completionItem/resolve` builds the documentation of a configuration key. The documentation is
 * built lazily, because a component has hundreds of keys. The full key is `prefix` followed by the item's label.
 */
export interface CompletionData {
  readonly component: ConfigComponent;
  readonly prefix: string;
  readonly version: string;
  readonly language: Language;
}

/** Returns the data of a completion, or undefined if the completion is not a configuration key. */
export function completionDataOf(
  { label, config }: Completion,
  language: Language,
): CompletionData | undefined {
  if (config === undefined) return undefined;
  const { component, key, version } = config;
  return { component, prefix: key.slice(0, key.length - label.length), version, language };
}

/** Answers `completionItem/resolve` by adding the documentation of a configuration key. */
export function resolveCompletion({ client }: Session, item: CompletionItem): CompletionItem {
  const data = readData(item.data);
  const help = data && configHelp(data.component, `${data.prefix}${item.label}`, data.version);
  if (data === undefined || help === undefined) return item;
  const markdown = configParagraphs(help, data.version, data.language).join('\n\n');
  return { ...item, documentation: markupOf(markdown, client.completion.hasPlainText) };
}

/** Casts the data that the client sent back, if it has the expected shape. */
function readData(data: unknown): CompletionData | undefined {
  const hasExpectedShape =
    typeof data === 'object' && data !== null && 'component' in data && 'prefix' in data;
  return hasExpectedShape ? (data as CompletionData) : undefined;
}
