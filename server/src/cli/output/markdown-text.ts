import type { Style } from '../style';

/** Formats a rule's Markdown page for a terminal: headings become bold, and code fences become faint. */
export function markdownText(markdown: string, style: Style): string {
  let isInCodeBlock = false;
  return markdown
    .split('\n')
    .map((line) => {
      if (line.startsWith('```')) {
        isInCodeBlock = !isInCodeBlock;
        return style.faint(line);
      }
      return !isInCodeBlock && line.startsWith('#') ? style.strong(line) : line;
    })
    .join('\n');
}
