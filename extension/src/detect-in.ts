import { type Position, Range, type TextDocument } from 'vscode';
import {
  type Detected,
  detect,
  detectPolicies,
  detectRules,
  detectServerConfig,
  ruleScanLength,
} from './detect';

/** Guesses the kind of an open document. Only the beginning of JSON is examined, because such files can be very long. */
export function detectIn(document: TextDocument): Detected {
  if (document.uri.path.endsWith('.toml')) return detectServerConfig(document.uri.path);
  switch (document.languageId) {
    case 'json':
    case 'jsonc':
      return detectRules(headOf(document));
    case 'sql':
      return detectPolicies(document.getText());
    default:
      return detect(document.getText(), document.uri.path);
  }
}

function headOf(document: TextDocument): string {
  const end: Position = document.positionAt(ruleScanLength);
  return document.getText(new Range(document.positionAt(0), end));
}
