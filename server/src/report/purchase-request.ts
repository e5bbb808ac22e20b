/** This module writes the purchase request in Markdown. The report and `size --format markdown` share it. */

import type { Language } from '#core/base';
import { chosenRemedy, type Remedy, type RemedyKind, type SizeResult } from '#core/model';
import { inlineMarkdown, reasonMarkdown, tableMarkdown, withNamesAsText } from '#core/present';
import { type RequestBlock, requestOf } from './request/content';

/** Returns the request for one remedy. `chosen` is the remedy or its kind. */
export function purchaseRequest(
  size: SizeResult,
  language: Language,
  chosen?: RemedyKind | Remedy,
  metGoal?: string,
): string {
  const remedy = typeof chosen === 'object' ? chosen : chosenRemedy(size, chosen);
  const { title, lead, order, sections } = requestOf({ deployed: size, remedy, metGoal }, language);
  const markdownOf = (block: RequestBlock) => {
    if (typeof block === 'string') return inlineMarkdown(block);
    if ('columns' in block) return tableMarkdown(block, language);
    return 'title' in block
      ? reasonMarkdown(block, language)
      : block.map((item) => `- ${inlineMarkdown(item)}`).join('\n');
  };
  const paragraphs = [
    `# ${inlineMarkdown(title)}`,
    `**${inlineMarkdown(lead)}**`,
    ...order.map(markdownOf),
    ...sections.flatMap(({ heading, blocks }) => [`## ${heading}`, ...blocks.map(markdownOf)]),
  ];
  return withNamesAsText(`${paragraphs.join('\n\n')}\n`, [size.cluster, size.path]);
}
