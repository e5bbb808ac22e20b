/**
 * The codes of the syntax findings that have a page in the documentation. `yaml/too-large` is not listed, because its
 * message is explanation enough.
 */
import { tr } from '../messages/message';
import type { Described } from './described';

export const syntaxCodes: readonly Described[] = [
  { code: 'yaml/syntax', severity: 'error', title: tr('Text that is not valid YAML') },
  { code: 'yaml/duplicate-key', severity: 'error', title: tr('A key that occurs twice') },
  { code: 'yaml/tab', severity: 'error', title: tr('A tab as indentation') },
  { code: 'yaml/full-width', severity: 'error', title: tr('A character that only looks like the right one') },
  { code: 'yaml/undefined-alias', severity: 'error', title: tr('An alias without its anchor') },
  { code: 'yaml/alias-expansion', severity: 'error', title: tr('Aliases that multiply without end') },
  { code: 'yaml/template', severity: 'information', title: tr('A template that is not rendered') },
  { code: 'yaml/too-deep', severity: 'error', title: tr('Nested too deeply to be read') },
  { code: 'yaml/binary', severity: 'error', title: tr('Characters that are not text') },
  { code: 'json/syntax', severity: 'error', title: tr('Text that is not valid JSON') },
  { code: 'json/duplicate-key', severity: 'warning', title: tr('A key that occurs twice in a JSON object') },
];
