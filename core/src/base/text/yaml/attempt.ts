import { type Document, parseAllDocuments, type YAMLError } from 'yaml';
import { faultOf, type SyntaxFault } from './errors';
import { applyRepairs, type SyntaxRepair } from './repair';

/**
 * The result of one run of the `yaml` package on a block. A block with syntax errors is parsed several times, each time
 * with different repairs. A repair is a small edit that may remove an error.
 */
export interface ParseAttempt {
  readonly repairs: readonly SyntaxRepair[];
  /** The block's text with the repairs. */
  readonly text: string;
  /** Maps an offset in `text` to the offset in the block. */
  readonly toBlockOffset: (offset: number) => number;
  readonly document: Document.Parsed | undefined;
  /** The syntax errors that remain, in the order of the text. */
  readonly faults: readonly SyntaxFault[];
}

/**
 * Parses a block's text with the `yaml` package. The block must hold at most one document and must have been
 * checked for depth and length. Never throws.
 */
export function attempt(source: string, repairs: readonly SyntaxRepair[]): ParseAttempt {
  const { text, toOriginalOffset } = applyRepairs(source, repairs);
  const { document, errors } = parse(text);
  const faults = errors.map((error) => faultOf(error, text)).sort((a, b) => a.from - b.from);
  return { repairs, text, toBlockOffset: toOriginalOffset, document, faults };
}

function parse(text: string): { document: Document.Parsed | undefined; errors: readonly YAMLError[] } {
  const documents = parseAllDocuments(text, {
    schema: 'failsafe',
    merge: false,
    strict: true,
    // Duplicate keys are checked later, in linear time and with the position of the first key.
    uniqueKeys: false,
    keepSourceTokens: false,
    prettyErrors: false,
    logLevel: 'silent',
  });
  // For a text without a document, the parser returns an empty list that carries the errors.
  const errorsWithoutDocument = 'empty' in documents ? documents.errors : [];
  const errors = [...errorsWithoutDocument, ...documents.flatMap((document) => document.errors)];
  return { document: documents[0], errors };
}
