/** This module computes the diagnostics that the editor shows for a document. */

import type { Diagnostic, Range } from 'vscode-languageserver';
import { type Finding, type Language, remembered } from '#core/base';
import { toRange } from '../convert';
import { moveRangeThroughEdits } from '../documents/carry';
import type { DocumentAnalysis, LastGoodState, OpenDocument } from '../documents/document';
import { languageOf, type Session } from '../session';
import { type DiagnosticContext, toDiagnostic } from './to-diagnostic';

export interface ShownDiagnostics {
  readonly diagnostics: readonly Diagnostic[];
  /** The time after which these diagnostics expire and must be recomputed, or undefined if they do not expire. */
  readonly expiresInMs: number | undefined;
}

/** The time for which earlier findings stay visible while the syntax is broken, as it often is during typing. */
const keepOldDiagnosticsMs = 2000;

/**
 * Returns the current diagnostics of a document. For a short time after the syntax breaks, it keeps the diagnostics of
 * the last valid text and adds the new syntax errors. Otherwise the underlines would flicker with every quote that the
 * user types.
 */
export function documentDiagnostics(session: Session, document: OpenDocument): ShownDiagnostics {
  const reading = session.documents.read(document);
  const fresh = freshDiagnostics(session, document, reading);
  const lastGood = document.lastGood;
  const nowMs = session.host.nowMs();
  if (lastGood === undefined || !reading.hasSyntaxError)
    return { diagnostics: fresh, expiresInMs: undefined };
  lastGood.brokenAtMs ??= nowMs;
  const remainingMs = lastGood.brokenAtMs + keepOldDiagnosticsMs - nowMs;
  if (remainingMs <= 0) return { diagnostics: fresh, expiresInMs: undefined };
  return { diagnostics: withLastGoodDiagnostics(fresh, lastGood), expiresInMs: remainingMs };
}

function freshDiagnostics(
  session: Session,
  document: OpenDocument,
  reading: DocumentAnalysis,
): readonly Diagnostic[] {
  reading.diagnostics ??= toDiagnostics(session, document, reading, reading.findings);
  return reading.diagnostics;
}

/** Converts findings of the document, or of a part of it, to LSP diagnostics. */
export function toDiagnostics(
  session: Session,
  document: OpenDocument,
  reading: DocumentAnalysis,
  findings: readonly Finding[],
): Diagnostic[] {
  const context: DiagnosticContext = {
    reading,
    client: session.client,
    language: languageOf(session, document.uri),
    uriOf: (path) => (path === document.path ? document.uri : session.documents.uriAt(path)),
  };
  const cache = diagnosticCacheOf(document);
  return findings.map((finding) => cache.of(finding, context));
}

/** Returns the cache of a document, and creates it on first use. */
const diagnosticCacheOf = remembered((_: OpenDocument) => new DiagnosticCache());

/** Returns the current syntax errors plus the old diagnostics, which are moved to follow the edits made since. */
function withLastGoodDiagnostics(fresh: readonly Diagnostic[], lastGood: LastGoodState): Diagnostic[] {
  const moved = lastGood.diagnostics.flatMap((diagnostic) => {
    const range = isSyntaxDiagnostic(diagnostic)
      ? undefined
      : moveRangeThroughEdits(diagnostic.range, lastGood.changes);
    return range === undefined ? [] : [{ ...diagnostic, range }];
  });
  return [...fresh.filter(isSyntaxDiagnostic), ...moved];
}

/** Returns true for a YAML or JSON syntax diagnostic. These always come from the current text. */
function isSyntaxDiagnostic({ code }: Diagnostic): boolean {
  return /^(?:yaml|json)\//.test(String(code));
}

/** A cache of the diagnostic for each finding. Most findings keep their text and position after a keystroke. */
class DiagnosticCache {
  private readonly byFinding = new WeakMap<
    Finding,
    { readonly language: Language; readonly shown: Diagnostic }
  >();

  /** Returns the diagnostic of a finding at its current position. */
  of(finding: Finding, context: DiagnosticContext): Diagnostic {
    const { language, reading } = context;
    const cachedEntry = this.byFinding.get(finding);
    if (
      cachedEntry?.language === language &&
      isSameRange(cachedEntry.shown.range, toRange(finding.at, reading.lines))
    ) {
      return cachedEntry.shown;
    }
    const shown = toDiagnostic(finding, context);
    // A diagnostic also has the ranges of the finding's related places. A place in another block can move while the
    // finding stays, and the check above would miss that. So cache only if all places are in the finding's block.
    if (finding.related.every(({ at }) => at.block === finding.at.block))
      this.byFinding.set(finding, { language, shown });
    return shown;
  }
}

function isSameRange(one: Range, other: Range): boolean {
  return (
    one.start.line === other.start.line &&
    one.start.character === other.start.character &&
    one.end.line === other.end.line &&
    one.end.character === other.end.character
  );
}
