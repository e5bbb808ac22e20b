import { type Template, tr } from './message';

/** The message for each reason of a finding with the code `json/syntax`. `{found}` is the text at the error. */
export const jsonMessages = {
  comment: tr('JSON has no comments: PD refuses the file. Remove it.'),
  'trailing-comma': tr('JSON allows no comma after the last item: remove it.'),
  'missing-comma': tr('A comma is missing before `{found}`.'),
  'missing-colon': tr('A colon and a value are missing after the key `{found}`.'),
  'missing-value': tr('A value is missing at `{found}`.'),
  'single-quotes': tr('JSON has only double quotes: write "…", not \'…\'.'),
  'bare-word': tr('`{found}` is neither a number nor true, false or null: put it in double quotes.'),
  'unclosed-quote': tr('This quote is never closed.'),
  'unclosed-bracket': tr('This bracket is never closed.'),
  escape: tr('`{found}` is not an escape of JSON: write two backslashes.'),
  control: tr(
    'A JSON string cannot contain a tab or another control character directly: write it as an escape, such as \\t.',
  ),
  unexpected: tr('`{found}` is not expected here.'),
};

export type JsonReason = keyof typeof jsonMessages;

/** The titles of the quick fixes, for the reasons that have a fix. */
export const jsonFixes: Readonly<Partial<Record<JsonReason, Template>>> = {
  comment: tr('Take the comment out'),
  'trailing-comma': tr('Take the comma out'),
  'missing-comma': tr('Add the comma'),
  'missing-colon': tr('Add the colon'),
  'single-quotes': tr('Use double quotes'),
  'bare-word': tr('Put it in double quotes'),
  control: tr('Write it as an escape'),
};
