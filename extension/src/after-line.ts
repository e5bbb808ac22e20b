import {
  type DecorationOptions,
  DecorationRangeBehavior,
  type DecorationRenderOptions,
  Position,
  Range,
  type TextDocument,
  type ThemableDecorationAttachmentRenderOptions,
  ThemeColor,
} from 'vscode';

/** Returns the decoration style for a text after the end of a line, in a colour of the editor's theme. */
export function afterLineStyle(
  colour: string,
  style: ThemableDecorationAttachmentRenderOptions = {},
): DecorationRenderOptions {
  return {
    rangeBehavior: DecorationRangeBehavior.ClosedClosed,
    after: { color: new ThemeColor(colour), margin: '0 0 0 2.5em', ...style },
    overviewRulerColor: new ThemeColor(colour),
  };
}

/**
 * Returns a decoration that shows a text after a line. Its range is the line's last character, because an empty range
 * at the end would move down when the user types a line break there.
 */
export function afterLineDecoration(document: TextDocument, line: number, text: string): DecorationOptions {
  const end = document.validatePosition(new Position(line, Number.MAX_SAFE_INTEGER));
  return {
    range: new Range(end.with({ character: Math.max(0, end.character - 1) }), end),
    renderOptions: { after: { contentText: text } },
  };
}
