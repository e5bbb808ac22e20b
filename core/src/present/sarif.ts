/** Converts the findings of the `check` command to SARIF, the format that code scanning services read. */

import type { Severity } from '../base/findings/finding';
import type { TextRange } from '../base/text/tree/lines';
import type { CheckResult, FindingResult, FixResult } from '../model/results/check-result';

/** What SARIF needs to know about one of Regionwise's rules. */
export interface SarifRule {
  readonly code: string;
  readonly severity: Severity;
  readonly title: string;
  readonly why: string;
  /** The URL of the rule's page, if it has one. */
  readonly helpUri?: string;
}

export interface SarifTool {
  readonly version: string;
  readonly informationUri: string;
  readonly rules: readonly SarifRule[];
}

const sarifLevels: Readonly<Record<Severity, string>> = {
  error: 'error',
  warning: 'warning',
  information: 'note',
  hint: 'note',
};

/** Converts the findings to a SARIF 2.1.0 log, ready for `JSON.stringify`. */
export function sarif(result: CheckResult, tool: SarifTool): object {
  const ruleIndexByCode = new Map(tool.rules.map(({ code }, index) => [code, index]));
  return {
    $schema: 'https://json.schemastore.org/sarif-2.1.0.json',
    version: '2.1.0',
    runs: [
      {
        tool: {
          driver: {
            name: 'Regionwise',
            version: tool.version,
            semanticVersion: tool.version,
            informationUri: tool.informationUri,
            rules: tool.rules.map(ruleOf),
          },
        },
        columnKind: 'utf16CodeUnits',
        artifacts: result.files.map(({ path }) => ({ location: artifactLocationOf(path) })),
        results: result.files.flatMap(({ path, findings }) =>
          findings.map((finding) => resultOf(path, finding, ruleIndexByCode)),
        ),
      },
    ],
  };
}

function ruleOf({ code, severity, title, why, helpUri }: SarifRule): object {
  return {
    id: code,
    shortDescription: { text: title },
    fullDescription: { text: why },
    help: { text: why },
    defaultConfiguration: { level: sarifLevels[severity] },
    ...(helpUri === undefined ? {} : { helpUri }),
  };
}

function resultOf(
  path: string,
  finding: FindingResult,
  ruleIndexByCode: ReadonlyMap<string, number>,
): object {
  const ruleIndex = ruleIndexByCode.get(finding.code);
  // SARIF does not allow a fix without edits.
  const fixes = finding.fixes.filter(({ edits }) => edits.length > 0);
  return {
    ruleId: finding.code,
    ...(ruleIndex === undefined ? {} : { ruleIndex }),
    level: sarifLevels[finding.severity],
    message: { text: finding.message },
    locations: [{ physicalLocation: physicalLocationOf(path, finding.range) }],
    ...(finding.related.length === 0
      ? {}
      : {
          relatedLocations: finding.related.map((related, id) => ({
            id,
            physicalLocation: physicalLocationOf(related.path, related.range),
            message: { text: related.message },
          })),
        }),
    ...(fixes.length === 0 ? {} : { fixes: fixes.map(fixOf) }),
    partialFingerprints: { 'regionwise/v1': finding.fingerprint },
  };
}

function fixOf({ title, edits }: FixResult): object {
  const paths = [...new Set(edits.map(({ path }) => path))];
  return {
    description: { text: title },
    artifactChanges: paths.map((path) => ({
      artifactLocation: artifactLocationOf(path),
      replacements: edits
        .filter((edit) => edit.path === path)
        .map(({ range, newText }) => ({
          deletedRegion: sarifRegionOf(range),
          insertedContent: { text: newText },
        })),
    })),
  };
}

function physicalLocationOf(path: string, range: TextRange): object {
  return { artifactLocation: artifactLocationOf(path), region: sarifRegionOf(range) };
}

/** Converts a range of text to SARIF's form, whose lines and columns count from 1. The end column stays exclusive. */
function sarifRegionOf({ start, end }: TextRange): object {
  return {
    startLine: start.line + 1,
    startColumn: start.character + 1,
    endLine: end.line + 1,
    endColumn: end.character + 1,
  };
}

/** Returns a file's location as a relative reference. A path on a Windows drive or network share becomes a `file:` URI. */
function artifactLocationOf(path: string): object {
  const drive = /^[a-z]:(?=\/)/i.exec(path)?.[0] ?? '';
  const encoded = path.slice(drive.length).split('/').map(encodeURIComponent).join('/');
  if (drive !== '') return { uri: `file:///${drive}${encoded}` };
  return { uri: path.startsWith('//') ? `file:${encoded}` : encoded };
}
