import type { Diagnostic, Range } from 'vscode-languageserver';
import { type Finding, type Language, remembered } from '#core/base';
import { toRange } from '../convert';
import { carry } from '../documents/carry';
import type { LastGood, OpenDocument, Reading } from '../documents/document';
import { languageOf, type Session } from '../session';
import { type DiagnosticContext, toDiagnostic } from './to-diagnostic';

export interface ShownDiagnostics {
  readonly diagnostics: readonly Diagnostic[];
  /** The time after which these diagnostics expire and must be recomputed, or undefined if they do not expire. */
  readonly againAfterMs: number | undefined;
}

/** The time for which earlier findings stay visible while the syntax is broken, as it often is during typing. */
const heldMs = 2000;

/**
 * Returns the current diagnostics of a document. While the syntax is broken, the new syntax errors are combined with
 * the last good diagnostics. Otherwise many marks would flicker with every quote that the user types.
 */
export function documentDiagnostics(session: Session, document: OpenDocument): ShownDiagnostics {
  const reading = session.documents.read(document);
  const fresh = freshDiagnostics(session, document, reading);
  const good = document.lastGood;
  if (good === undefined || !reading.broken) return { diagnostics: fresh, againAfterMs: undefined };
  const nowMs = session.host.nowMs();
  good.brokenAtMs ??= nowMs;
  const leftMs = good.brokenAtMs + heldMs - nowMs;
  if (leftMs <= 0) return { diagnostics: fresh, againAfterMs: undefined };
  return { diagnostics: held(fresh, good), againAfterMs: leftMs };
}

function freshDiagnostics(session: Session, document: OpenDocument, reading: Reading): readonly Diagnostic[] {
  reading.diagnostics ??= toDiagnostics(session, document, reading, reading.findings);
  return reading.diagnostics;
}

/** Converts findings of the document, or of a part of it, to LSP diagnostics. */
export function toDiagnostics(
  session: Session,
  document: OpenDocument,
  reading: Reading,
  findings: readonly Finding[],
): Diagnostic[] {
  const context: DiagnosticContext = {
    reading,
    client: session.client,
    language: languageOf(session, document.uri),
    uriOf: (path) => (path === document.path ? document.uri : session.documents.uriAt(path)),
  };
  const shown = shownOf(document);
  return findings.map((finding) => shown.of(finding, context));
}

const shownOf = remembered((_: OpenDocument) => new ShownFindings());

function held(fresh: readonly Diagnostic[], good: LastGood): Diagnostic[] {
  const carried = good.diagnostics.flatMap((diagnostic) => {
    const range = isSyntaxDiagnostic(diagnostic) ? undefined : carry(diagnostic.range, good.changes);
    return range === undefined ? [] : [{ ...diagnostic, range }];
  });
  return [...fresh.filter(isSyntaxDiagnostic), ...carried];
}

/** Returns true for a YAML or JSON syntax diagnostic. These always come from the current text. */
function isSyntaxDiagnostic({ code }: Diagnostic): boolean {
  return /^(?:yaml|json)\//.test(String(code));
}

/** A cache of the diagnostic for each finding. Most findings keep their text and position after a keystroke. */
class ShownFindings {
  private readonly known = new WeakMap<
    Finding,
    { readonly language: Language; readonly shown: Diagnostic }
  >();

  /** Returns the diagnostic of a finding at its current position. */
  of(finding: Finding, context: DiagnosticContext): Diagnostic {
    const { language, reading } = context;
    const before = this.known.get(finding);
    if (before?.language === language && isSame(before.shown.range, toRange(finding.at, reading.lines))) {
      return before.shown;
    }
    const shown = toDiagnostic(finding, context);
    // Cache only if all related places are in the finding's block. A block moves as a whole, but other blocks can
    // move alone.
    if (finding.related.every(({ at }) => at.block === finding.at.block))
      this.known.set(finding, { language, shown });
    return shown;
  }
}

function isSame(one: Range, other: Range): boolean {
  return (
    one.start.line === other.start.line &&
    one.start.character === other.start.character &&
    one.end.line === other.end.line &&
    one.end.character === other.end.character
  );
}
