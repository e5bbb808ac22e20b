import type { Diagnostic, DiagnosticRelatedInformation } from 'vscode-languageserver';
import { type Finding, type Language, render, type Severity } from '#core/base';
import type { ClientFeatures } from '../client';
import { toRange } from '../convert';
import type { DocumentAnalysis } from '../documents/document';
import { DiagnosticSeverity, DiagnosticTag } from '../protocol-values';
import { rulePageUrlOf } from '../rule-page';

export interface DiagnosticContext {
  readonly reading: DocumentAnalysis;
  readonly client: ClientFeatures;
  readonly language: Language;
  /** Returns the URI of a path that a finding refers to, or undefined if the file is unknown. */
  readonly uriOf: (path: string) => string | undefined;
}

const severities: Readonly<Record<Severity, DiagnosticSeverity>> = {
  error: DiagnosticSeverity.Error,
  warning: DiagnosticSeverity.Warning,
  information: DiagnosticSeverity.Information,
  hint: DiagnosticSeverity.Hint,
};

const tags = { deprecated: DiagnosticTag.Deprecated, unnecessary: DiagnosticTag.Unnecessary } as const;

/** Converts a finding to an LSP diagnostic in the user's language. */
export function toDiagnostic(finding: Finding, context: DiagnosticContext): Diagnostic {
  const { client, language, reading } = context;
  const related = client.hasRelatedInformation ? relatedInformationOf(finding, context) : [];
  const rulePageUrl = rulePageUrlOf(finding.code, client);
  // Send only the titles of the fixes, so that a client can list them at once. The client gets a fix's edit from
  // `textDocument/codeAction`, which checks the edit first.
  const fixes = finding.fixes.map(({ title }) => ({ title: render(title, language) }));
  return {
    range: toRange(finding.at, reading.lines),
    severity: severities[finding.severity],
    code: finding.code,
    ...(rulePageUrl === undefined ? {} : { codeDescription: { href: rulePageUrl } }),
    source: 'regionwise',
    message: render(finding.message, language),
    ...(finding.tags === undefined ? {} : { tags: finding.tags.map((tag) => tags[tag]) }),
    ...(related.length === 0 ? {} : { relatedInformation: related }),
    ...(fixes.length === 0 ? {} : { data: { fixes } }),
  };
}

function relatedInformationOf(finding: Finding, context: DiagnosticContext): DiagnosticRelatedInformation[] {
  return finding.related.flatMap(({ at, message }) => {
    const uri = context.uriOf(at.block.path);
    const lines = context.reading.analysis.lines.get(at.block.path);
    if (uri === undefined || lines === undefined) return [];
    return [{ location: { uri, range: toRange(at, lines) }, message: render(message, context.language) }];
  });
}
