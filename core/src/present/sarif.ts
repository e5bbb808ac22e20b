import type { Severity } from '../base/findings/finding';
import type { Range } from '../base/text/tree/lines';
import type { CheckResult, FindingResult, FixResult } from '../model/results/results';

/** The description of a rule that SARIF needs. */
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

const levels: Readonly<Record<Severity, string>> = {
  error: 'error',
  warning: 'warning',
  information: 'note',
  hint: 'note',
};

/** Converts the findings to a SARIF 2.1.0 log, ready for `JSON.stringify`. */
export function sarif(result: CheckResult, tool: SarifTool): object {
  const indexes = new Map(tool.rules.map(({ code }, index) => [code, index]));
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
        artifacts: result.files.map(({ path }) => ({ location: artifact(path) })),
        results: result.files.flatMap(({ path, findings }) =>
          findings.map((finding) => resultOf(path, finding, indexes)),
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
    defaultConfiguration: { level: levels[severity] },
    ...(helpUri === undefined ? {} : { helpUri }),
  };
}

function resultOf(path: string, finding: FindingResult, indexes: ReadonlyMap<string, number>): object {
  const ruleIndex = indexes.get(finding.code);
  // SARIF does not allow a fix without edits.
  const fixes = finding.fixes.filter(({ edits }) => edits.length > 0);
  return {
    ruleId: finding.code,
    ...(ruleIndex === undefined ? {} : { ruleIndex }),
    level: levels[finding.severity],
    message: { text: finding.message },
    locations: [{ physicalLocation: physical(path, finding.range) }],
    ...(finding.related.length === 0
      ? {}
      : {
          relatedLocations: finding.related.map((related, id) => ({
            id,
            physicalLocation: physical(related.path, related.range),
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
      artifactLocation: artifact(path),
      replacements: edits
        .filter((edit) => edit.path === path)
        .map(({ range, newText }) => ({ deletedRegion: region(range), insertedContent: { text: newText } })),
    })),
  };
}

function physical(path: string, range: Range): object {
  return { artifactLocation: artifact(path), region: region(range) };
}

/** Converts a range to a SARIF region, which counts from 1. In both, the end column is exclusive. */
function region({ start, end }: Range): object {
  return {
    startLine: start.line + 1,
    startColumn: start.character + 1,
    endLine: end.line + 1,
    endColumn: end.character + 1,
  };
}

/** Returns a file's location as a relative reference, or as a `file:` URI for a Windows drive or share. */
function artifact(path: string): object {
  const drive = /^[a-z]:(?=\/)/i.exec(path)?.[0] ?? '';
  const encoded = path.slice(drive.length).split('/').map(encodeURIComponent).join('/');
  if (drive !== '') return { uri: `file:///${drive}${encoded}` };
  return { uri: path.startsWith('//') ? `file:${encoded}` : encoded };
}
