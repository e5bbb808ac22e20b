/**
 * Exports the basics that all other folders use: parsers that keep positions, messages and their translations, units,
 * findings and seeded random numbers. This folder has no model of a cluster, only the names of roles and versions.
 */

export { withFields } from './collections/lazy-fields';
export { cached, groupBy } from './collections/maps';
export { remembered } from './collections/remembered';
export { sum } from './collections/sum';
export { forwardingEdit } from './facts/forwarding';
export { databaseRoles } from './facts/hardware';
export type { Role } from './facts/roles';
export { roleName } from './facts/roles';
export { newestLts, parseVersion } from './facts/versions';
export { firstSyntaxError, isEmptyYaml, syntaxRefusal } from './findings/broken-text';
export type { Described } from './findings/described';
export type { Edit, Finding, Fix, Severity } from './findings/finding';
export { fnv1a } from './findings/fingerprint';
export { nearest } from './findings/nearest';
export {
  type BaseLanguage,
  baseLanguageOf,
  editorVariantOf,
  languageOfTag,
  languages,
} from './messages/catalogues';
export { codeSpan, escapeMarkdown } from './messages/markdown';
export {
  composed,
  formatIn,
  isEnglish,
  type Language,
  type Message,
  type MessageArguments,
  message,
  render,
  type Template,
  tr,
  trAs,
  translate,
  verbatim,
  withTerms,
} from './messages/message';
export { asClause, commaList, joinList, listOf, punctuation } from './messages/punctuation';
export { rendered, type Unrendered } from './messages/rendered';
export { sanitize, sanitizeLine } from './messages/sanitize';
export { type Result, refused } from './result';
export { commentStart } from './secrets/in-comments';
export { coveredText } from './secrets/in-file';
export { withoutUrlSecrets } from './secrets/patterns/addresses';
export { mapProgress, type OnStep, Preview, toEnd } from './steps';
export { isBinary } from './text/binary';
export { changeBetween, checkEdits, type FileChange } from './text/edit/checked-edits';
export { parseTomlText } from './text/toml/toml';
export { limits } from './text/tree/limits';
export { LineIndex, type Position, type TextRange } from './text/tree/lines';
export { chunkedText, type LongText } from './text/tree/long-text';
export type { Directive, Pair, ParsedFile, Place } from './text/tree/node';
export { absolute } from './text/tree/place';
export { asMap, asScalar, find } from './text/tree/walk';
export { findDirectives, isSql, scalarRangeAt } from './text/yaml/directives';
export { addDays, daysBetween, monthDays, readingsOfDay } from './units/day';
export { parseQuantity } from './units/parse-quantity';
export {
  byteUnitOf,
  monthMs,
  naturalByteFamily,
  printBandwidth,
  printBytes,
  printDuration,
  printMostBytes,
  printNumber,
  printShare,
  printWait,
} from './units/print';
export { printDay, printMonth } from './units/print-day';
